package io.phenixdb.executor.system;

import io.phenixdb.executor.system.SystemRows.Reading;
import io.phenixdb.executor.system.postgres.MentionedColumns;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CheckDefinition;
import io.phenixdb.storage.catalog.ForeignKeyDefinition;
import io.phenixdb.storage.catalog.ForeignKeyDefinition.ReferentialAction;
import io.phenixdb.storage.catalog.IndexConstraint;
import io.phenixdb.storage.catalog.IndexDefinition;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TypeDefinition;
import java.sql.DatabaseMetaData;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Rows about keys, foreign keys and checks, for information_schema and sys. */
final class ConstraintRows {
  private ConstraintRows() {}

  static void tableConstraints(Reading reading, RowSink sink) {
    for (TableDefinition table : reading.wanted(reading.catalog().tables())) {
      for (KeyDefinition key : constraints(reading, table)) {
        String kind = key.equals(primaryKey(reading, table)) ? "PRIMARY KEY" : "UNIQUE";
        addConstraint(reading, sink, table, key.name(), kind)
            .set(
                "nulls_distinct",
                !kind.equals("UNIQUE") ? null : key.nullsNotDistinct() ? "NO" : "YES")
            .add();
      }
      for (ForeignKeyDefinition key : table.foreignKeys()) {
        addConstraint(reading, sink, table, key.name(), "FOREIGN KEY").add();
      }
      for (CheckDefinition check : table.checks()) {
        addConstraint(reading, sink, table, check.name(), "CHECK").add();
      }
    }
  }

  /** The keys, the deferrable ones too, but not those over expressions or of some rows. */
  private static List<KeyDefinition> constraints(Reading reading, TableDefinition table) {
    Stream<KeyDefinition> deferrable =
        reading.catalog().indexesOf(table.id()).stream()
            .filter(index ->
                index.constraint() != null
                    && index.constraint().kind() != IndexConstraint.Kind.EXCLUDE)
            .map(index -> new KeyDefinition(index.name().name(), index.columns()));
    return Stream.concat(table.keys().stream(), deferrable)
        .filter(key ->
            key.columns().stream().noneMatch(column -> table.columns().get(column).isHidden()))
        .toList();
  }

  /** The primary key, deferrable or not; null without one. */
  private static @Nullable KeyDefinition primaryKey(Reading reading, TableDefinition table) {
    return table.primaryKey() != null
        ? table.primaryKey()
        : reading.catalog().indexesOf(table.id()).stream()
            .filter(IndexDefinition::isPrimaryKey)
            .map(index -> new KeyDefinition(index.name().name(), index.columns()))
            .findFirst()
            .orElse(null);
  }

  private static RowSink.Row addConstraint(
      Reading reading, RowSink sink, TableDefinition table, String name, String kind) {
    IndexDefinition index = reading.catalog().index(new QualifiedName(table.name().schema(), name));
    IndexConstraint own = index == null ? null : index.constraint();
    List<ForeignKeyDefinition> foreign =
        table.foreignKeys().stream().filter(key -> key.name().equals(name)).toList();
    boolean deferrable =
        own != null
            ? own.deferrable()
            : foreign.stream().anyMatch(ForeignKeyDefinition::deferrable);
    boolean deferred =
        own != null ? own.deferred() : foreign.stream().anyMatch(ForeignKeyDefinition::deferred);
    String schema = reading.schema(table.name().schema());
    return sink.row(
        reading.database(),
        schema,
        name,
        reading.database(),
        schema,
        table.name().name(),
        kind,
        deferrable ? "YES" : "NO",
        deferred ? "YES" : "NO",
        "YES");
  }

  static void keyColumnUsage(Reading reading, RowSink sink) {
    for (TableDefinition table : reading.wanted(reading.catalog().tables())) {
      for (KeyDefinition key : constraints(reading, table)) {
        addUsage(reading, sink, table, key.name(), key.columns(), null);
      }
      for (ForeignKeyDefinition key : table.foreignKeys()) {
        TableDefinition referenced = reading.catalog().table(key.referencedTableId());
        if (referenced != null) {
          KeyDefinition unique = uniqueKey(referenced, key);
          List<Integer> positions = new ArrayList<>();
          for (int ordinal : key.referencedColumns()) {
            positions.add(unique == null ? 0 : unique.columns().indexOf(ordinal) + 1);
          }
          addUsage(reading, sink, table, key.name(), key.columns(), positions);
        }
      }
    }
  }

  private static void addUsage(
      Reading reading,
      RowSink sink,
      TableDefinition table,
      String constraint,
      List<Integer> columns,
      @Nullable List<Integer> positionsInUnique) {
    for (int i = 0; i < columns.size(); i++) {
      sink.add(
          reading.database(),
          reading.schema(table.name().schema()),
          constraint,
          reading.database(),
          reading.schema(table.name().schema()),
          table.name().name(),
          table.columns().get(columns.get(i)).name(),
          i + 1,
          positionsInUnique == null ? null : positionsInUnique.get(i));
    }
  }

  static void referentialConstraints(Reading reading, RowSink sink) {
    for (TableDefinition table : reading.constraintOwners()) {
      for (ForeignKeyDefinition key : table.foreignKeys()) {
        TableDefinition referenced = reading.catalog().table(key.referencedTableId());
        if (referenced != null) {
          KeyDefinition unique = uniqueKey(referenced, key);
          sink.add(
              reading.database(),
              reading.schema(table.name().schema()),
              key.name(),
              reading.database(),
              reading.schema(referenced.name().schema()),
              unique == null ? null : unique.name(),
              key.matchFull() ? "FULL" : "NONE",
              words(key.onUpdate()),
              words(key.onDelete()));
        }
      }
    }
  }

  /** The columns that constraints are about: those referred to, for a foreign key. */
  static void columnUsage(Reading reading, RowSink sink) {
    for (TableDefinition table : reading.constraintOwners()) {
      for (KeyDefinition key : constraints(reading, table)) {
        key.columns().forEach(column -> used(reading, sink, table, column, key.name(), table));
      }
      for (ForeignKeyDefinition key : table.foreignKeys()) {
        TableDefinition referenced =
            Objects.requireNonNull(reading.catalog().table(key.referencedTableId()));
        key.referencedColumns()
            .forEach(column -> used(reading, sink, referenced, column, key.name(), table));
      }
      for (CheckDefinition check : table.checks()) {
        for (String column : MentionedColumns.of(check.sql(), table)) {
          used(reading, sink, table, table.columnOrdinal(column), check.name(), table);
        }
      }
    }
  }

  private static void used(
      Reading reading,
      RowSink sink,
      TableDefinition table,
      int column,
      String constraint,
      TableDefinition owner) {
    sink.add(
        reading.database(),
        reading.schema(table.name().schema()),
        table.name().name(),
        table.columns().get(column).name(),
        reading.database(),
        reading.schema(owner.name().schema()),
        constraint);
  }

  /** The tables that keys and foreign keys are about: those referred to. */
  static void tableUsage(Reading reading, RowSink sink) {
    for (TableDefinition table : reading.constraintOwners()) {
      String schema = reading.schema(table.name().schema());
      for (KeyDefinition key : constraints(reading, table)) {
        sink.add(
            reading.database(),
            schema,
            table.name().name(),
            reading.database(),
            schema,
            key.name());
      }
      for (ForeignKeyDefinition key : table.foreignKeys()) {
        TableDefinition referenced =
            Objects.requireNonNull(reading.catalog().table(key.referencedTableId()));
        sink.add(
            reading.database(),
            reading.schema(referenced.name().schema()),
            referenced.name().name(),
            reading.database(),
            schema,
            key.name());
      }
    }
  }

  static void checkConstraints(Reading reading, RowSink sink) {
    for (TableDefinition table : reading.constraintOwners()) {
      for (CheckDefinition check : table.checks()) {
        sink.add(
            reading.database(), reading.schema(table.name().schema()), check.name(), check.sql());
      }
    }
    for (TypeDefinition type : reading.catalog().types().values()) {
      for (CheckDefinition check : type.checks()) {
        sink.add(
            reading.database(), reading.schema(type.name().schema()), check.name(), check.sql());
      }
    }
  }

  static void domainConstraints(Reading reading, RowSink sink) {
    for (TypeDefinition type : reading.catalog().types().values()) {
      for (CheckDefinition check : type.checks()) {
        sink.add(
            reading.database(),
            reading.schema(type.name().schema()),
            check.name(),
            reading.database(),
            reading.schema(type.name().schema()),
            type.name().name(),
            "NO",
            "NO");
      }
    }
  }

  static void primaryKeys(Reading reading, RowSink sink) {
    for (TableDefinition table : reading.wanted(reading.catalog().tables())) {
      KeyDefinition key = primaryKey(reading, table);
      if (key != null) {
        for (int i = 0; i < key.columns().size(); i++) {
          sink.add(
              table.name().schema(),
              table.name().name(),
              table.columns().get(key.columns().get(i)).name(),
              i + 1,
              key.name());
        }
      }
    }
  }

  static void foreignKeys(Reading reading, RowSink sink) {
    Catalog catalog = reading.catalog();
    Collection<TableDefinition> children =
        reading.keys().containsKey("pk_table_name")
            ? reading.wanted(catalog.tables(), "pk_schema_name", "pk_table_name").stream()
                .flatMap(parent -> catalog.childrenOf(parent.id()).stream())
                .distinct()
                .toList()
            : reading.wanted(catalog.tables(), "fk_schema_name", "fk_table_name");
    for (TableDefinition table : children) {
      for (ForeignKeyDefinition key : table.foreignKeys()) {
        TableDefinition referenced = reading.catalog().table(key.referencedTableId());
        if (referenced != null) {
          addForeignKey(sink, table, key, referenced);
        }
      }
    }
  }

  private static void addForeignKey(
      RowSink sink, TableDefinition table, ForeignKeyDefinition key, TableDefinition referenced) {
    KeyDefinition unique = uniqueKey(referenced, key);
    for (int i = 0; i < key.columns().size(); i++) {
      sink.add(
          referenced.name().schema(),
          referenced.name().name(),
          referenced.columns().get(key.referencedColumns().get(i)).name(),
          table.name().schema(),
          table.name().name(),
          table.columns().get(key.columns().get(i)).name(),
          i + 1,
          rule(key.onUpdate()),
          rule(key.onDelete()),
          key.name(),
          unique == null ? null : unique.name(),
          key.deferred()
              ? DatabaseMetaData.importedKeyInitiallyDeferred
              : key.deferrable()
                  ? DatabaseMetaData.importedKeyInitiallyImmediate
                  : DatabaseMetaData.importedKeyNotDeferrable);
    }
  }

  private static String words(@Nullable ReferentialAction action) {
    return action == null ? "NO ACTION" : action.name().replace('_', ' ');
  }

  private static int rule(@Nullable ReferentialAction action) {
    return switch (action) {
      case null -> DatabaseMetaData.importedKeyNoAction;
      case NO_ACTION -> DatabaseMetaData.importedKeyNoAction;
      case CASCADE -> DatabaseMetaData.importedKeyCascade;
      case SET_NULL -> DatabaseMetaData.importedKeySetNull;
      case SET_DEFAULT -> DatabaseMetaData.importedKeySetDefault;
      case RESTRICT -> DatabaseMetaData.importedKeyRestrict;
    };
  }

  /** The key of the referenced table that a foreign key points at, in whatever order. */
  private static @Nullable KeyDefinition uniqueKey(
      TableDefinition referenced, ForeignKeyDefinition key) {
    for (KeyDefinition candidate : referenced.keys()) {
      if (new HashSet<>(candidate.columns()).equals(new HashSet<>(key.referencedColumns()))) {
        return candidate;
      }
    }
    return null;
  }
}
