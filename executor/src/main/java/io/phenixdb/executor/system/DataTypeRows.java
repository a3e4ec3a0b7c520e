package io.phenixdb.executor.system;

import io.phenixdb.executor.system.SystemRows.Reading;
import io.phenixdb.planner.catalog.system.SystemTableDefinitions;
import io.phenixdb.storage.catalog.Collation;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.SchemaMember;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.column.type.RowType;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;

/** Rows of information_schema about composite types, array elements and collations. */
final class DataTypeRows {
  private DataTypeRows() {}

  static List<TypeDefinition> composites(Reading reading) {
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

  /** The elements of the array columns of tables, and of the array attributes of types. */
  static void elementTypes(Reading reading, RowSink sink) {
    for (TableDefinition table : reading.tables("object_schema", "object_name")) {
      int position = 0;
      for (ColumnDefinition column : table.visibleColumns()) {
        position++;
        if (column.type().component() != null) {
          element(
              reading,
              sink,
              table,
              position,
              TypeWords.of(TypeWords.element(column.type()), reading)
                  .declaredAs(column.declaredType()));
        }
      }
    }
    for (TypeDefinition type : composites(reading)) {
      int position = 0;
      for (RowType.Field field : Objects.requireNonNull(type.type().row()).fields()) {
        position++;
        if (field.type().component() != null) {
          element(
              reading,
              sink,
              type,
              position,
              TypeWords.of(TypeWords.element(field.type()), reading));
        }
      }
    }
  }

  private static void element(
      Reading reading, RowSink sink, SchemaMember owner, int position, TypeWords element) {
    RowSink.Row row =
        sink.row(
            reading.database(),
            reading.schema(owner.name().schema()),
            owner.name().name(),
            owner instanceof TypeDefinition ? "USER-DEFINED TYPE" : "TABLE",
            Integer.toString(position));
    element.describe(row, "udt", reading).set("dtd_identifier", "a" + position).add();
  }

  static void collations(Reading reading, RowSink sink) {
    collations(reading, sink, row -> row.set("pad_attribute", "NO PAD"));
  }

  static void collationCharacterSets(Reading reading, RowSink sink) {
    collations(reading, sink, row -> row.set("character_set_name", "UTF8"));
  }

  private static void collations(Reading reading, RowSink sink, UnaryOperator<RowSink.Row> rest) {
    for (String name : List.of("default", "C", "POSIX")) {
      rest.apply(sink.row(reading.database(), SystemTableDefinitions.PG_CATALOG, name)).add();
    }
    for (Collation collation : reading.catalog().collations().values()) {
      rest.apply(
              sink.row(
                  reading.database(),
                  reading.schema(collation.name().schema()),
                  collation.name().name()))
          .add();
    }
  }

  /** The {@code dtd_identifier} of each column, attribute, domain, parameter and result. */
  static void descriptors(Reading reading, RowSink sink, KeptViewColumns viewColumns) {
    for (TableDefinition table : reading.tables("object_schema", "object_name")) {
      descriptors(reading, sink, table.name(), "TABLE", 1, table.visibleColumns().size());
    }
    for (ViewDefinition view : reading.views("object_schema", "object_name")) {
      descriptors(
          reading, sink, view.name(), "TABLE", 1, viewColumns.of(view, reading.execution()).size());
    }
    for (TypeDefinition type : reading.catalog().types().values()) {
      if (type.isDomain()) {
        descriptors(reading, sink, type.name(), "DOMAIN", 1, 1);
      } else if (type.type().row() instanceof RowType row) {
        descriptors(reading, sink, type.name(), "USER-DEFINED TYPE", 1, row.fields().size());
      }
    }
    for (FunctionDefinition function : reading.catalog().functions()) {
      QualifiedName name =
          new QualifiedName(function.name().schema(), RoutineRows.specificName(function, reading));
      sink.add(
          reading.database(),
          reading.schema(name.schema()),
          name.name(),
          "ROUTINE",
          function.traits().procedure() ? null : "0");
      descriptors(
          reading,
          sink,
          name,
          "ROUTINE",
          1,
          function.parameters().size() + function.columns().size());
    }
  }

  private static void descriptors(
      Reading reading, RowSink sink, QualifiedName name, String kind, int first, int last) {
    for (int i = first; i <= last; i++) {
      sink.add(
          reading.database(),
          reading.schema(name.schema()),
          name.name(),
          kind,
          Integer.toString(i));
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
