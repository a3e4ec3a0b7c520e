package io.phenixdb.executor.system;

import io.phenixdb.executor.system.SystemRows.Reading;
import io.phenixdb.planner.catalog.system.SystemTableDefinitions;
import io.phenixdb.storage.catalog.Collation;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.column.type.RowType;
import java.util.List;
import java.util.Objects;

/** Rows of information_schema about composite types, array elements and collations. */
final class DataTypeRows {
  private DataTypeRows() {}

  private static List<TypeDefinition> composites(Reading reading) {
    return reading.catalog().types().values().stream()
        .filter(type -> !type.isDomain() && type.type().row() != null)
        .toList();
  }

  static void userTypes(Reading reading, RowSink sink) {
    for (TypeDefinition type : composites(reading)) {
      sink.row(
              reading.database(),
              reading.schema(type.name().schema()),
              type.name().name(),
              "STRUCTURED",
              "YES")
          .add();
    }
  }

  static void attributes(Reading reading, RowSink sink) {
    for (TypeDefinition type : composites(reading)) {
      int position = 0;
      for (RowType.Field field : Objects.requireNonNull(type.type().row()).fields()) {
        RowSink.Row row =
            sink.row(
                reading.database(),
                reading.schema(type.name().schema()),
                type.name().name(),
                field.name(),
                ++position,
                null,
                "YES");
        TypeWords.of(field.type(), reading)
            .describe(row, "attribute_udt", reading)
            .set("dtd_identifier", Integer.toString(position))
            .add();
      }
    }
  }

  /** The elements of the array columns of tables. */
  static void elementTypes(Reading reading, RowSink sink) {
    for (TableDefinition table : reading.tables("object_schema", "object_name")) {
      int position = 0;
      for (ColumnDefinition column : table.visibleColumns()) {
        position++;
        if (column.type().component() != null) {
          RowSink.Row row =
              sink.row(
                  reading.database(),
                  reading.schema(table.name().schema()),
                  table.name().name(),
                  "TABLE",
                  Integer.toString(position));
          TypeWords.of(TypeWords.element(column.type()), reading)
              .declaredAs(column.declaredType())
              .describe(row, "udt", reading)
              .set("dtd_identifier", "a" + position)
              .add();
        }
      }
    }
  }

  static void collations(Reading reading, RowSink sink) {
    for (String name : List.of("default", "C", "POSIX")) {
      sink.add(reading.database(), SystemTableDefinitions.PG_CATALOG, name, "NO PAD");
    }
    for (Collation collation : reading.catalog().collations().values()) {
      sink.add(
          reading.database(),
          reading.schema(collation.name().schema()),
          collation.name().name(),
          "NO PAD");
    }
  }

  static void characterSets(Reading reading, RowSink sink) {
    sink.add(
        null,
        null,
        "UTF8",
        "UCS",
        "UTF8",
        reading.database(),
        SystemTableDefinitions.PG_CATALOG,
        "C");
  }
}
