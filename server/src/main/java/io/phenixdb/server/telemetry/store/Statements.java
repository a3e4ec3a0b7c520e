package io.phenixdb.server.telemetry.store;

import static java.util.stream.Collectors.joining;

import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** The texts of all statements. Every name in them is quoted, and values are never part of them. */
final class Statements {
  private Statements() {}

  static String createTable(QualifiedName table, TableShape shape, List<TableShape.Column> more) {
    // People read the first columns of a result, so the time comes first and the hash last.
    Stream<TableShape.Column> first =
        shape.holdsPoints() ? Stream.of(TableShape.TIME) : shape.key().stream();
    Stream<TableShape.Column> sent = more.stream().filter(column -> !shape.key().contains(column));
    String columns =
        Stream.of(first, shape.others().stream(), sent, shape.key().stream())
            .flatMap(some -> some)
            .distinct()
            .map(Statements::definition)
            .collect(joining(", "));
    return "CREATE TABLE %s (%s, PRIMARY KEY %s)"
        .formatted(name(table), columns, list(shape.key().stream().map(TableShape.Column::name)));
  }

  static String addColumns(QualifiedName table, List<TableShape.Column> columns) {
    return columns.stream()
        .map(column -> "ADD COLUMN IF NOT EXISTS " + definition(column))
        .collect(joining(", ", "ALTER TABLE " + name(table) + " ", ""));
  }

  /** A statement that is only prepared, which needs the privilege to insert. */
  static String emptyInsert(QualifiedName table) {
    return "INSERT INTO " + name(table) + " DEFAULT VALUES";
  }

  static String copy(QualifiedName table, List<ColumnValues> columns) {
    return "COPY %s %s FROM STDIN (FORMAT binary)".formatted(name(table), names(columns));
  }

  /** Inserts a row unless its key exists. */
  static String insertNew(QualifiedName table, List<ColumnValues> columns, List<String> key) {
    return insert(table, columns) + " ON CONFLICT " + list(key.stream()) + " DO NOTHING";
  }

  /** Inserts a row, or gives the stored row those of its values that differ. */
  static String upsert(QualifiedName table, List<ColumnValues> columns, List<String> key) {
    List<ColumnValues> others =
        columns.stream().filter(column -> !key.contains(column.name())).toList();
    String conflict = insert(table, columns) + " ON CONFLICT " + list(key.stream());
    if (others.isEmpty()) {
      return insertNew(table, columns, key);
    }
    String assignments =
        others.stream()
            .map(column -> Identifiers.quoted(column.name()))
            .map(name -> name + " = COALESCE(excluded." + name + ", kept." + name + ")")
            .collect(joining(", "));
    String changes = others.stream().map(Statements::differs).collect(joining(" OR "));
    return conflict + " DO UPDATE SET " + assignments + " WHERE " + changes;
  }

  /** Some types have no equality, so their texts are compared. */
  private static String differs(ColumnValues column) {
    TypeKind kind = column.type().kind();
    String name = Identifiers.quoted(column.name());
    String value = kind == TypeKind.JSON || kind == TypeKind.EXTENDED ? name + "::text" : name;
    return "(excluded.%s IS NOT NULL AND excluded.%s IS DISTINCT FROM kept.%s)"
        .formatted(name, value, value);
  }

  static String insert(QualifiedName table, List<ColumnValues> columns) {
    return "INSERT INTO %s AS kept %s VALUES (%s)"
        .formatted(
            name(table),
            names(columns),
            String.join(", ", Collections.nCopies(columns.size(), "?")));
  }

  private static String definition(TableShape.Column column) {
    return Identifiers.quoted(column.name()) + " " + column.kind().sqlType();
  }

  private static String name(QualifiedName table) {
    return Identifiers.quoted(table.schema()) + "." + Identifiers.quoted(table.name());
  }

  private static String names(List<ColumnValues> columns) {
    return list(columns.stream().map(ColumnValues::name));
  }

  private static String list(Stream<String> names) {
    return names.map(Identifiers::quoted).collect(joining(", ", "(", ")"));
  }
}
