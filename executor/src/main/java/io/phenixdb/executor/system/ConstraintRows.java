package io.phenixdb.executor.system;

import io.phenixdb.executor.system.SystemRows.Reading;
import io.phenixdb.executor.system.postgres.CatalogObjects;
import io.phenixdb.executor.system.postgres.InformationSchemaTexts;
import io.phenixdb.executor.system.postgres.MentionedColumns;
import io.phenixdb.executor.system.postgres.TableConstraint;
import io.phenixdb.executor.system.postgres.TableIndex;
import io.phenixdb.storage.catalog.CheckDefinition;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.ForeignKeyDefinition;
import io.phenixdb.storage.catalog.ForeignKeyDefinition.ReferentialAction;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.SchemaMember;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TypeDefinition;
import java.sql.DatabaseMetaData;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Rows about keys, foreign keys and checks, for information_schema and sys. */
final class ConstraintRows {
  private ConstraintRows() {}

  /** The constraints of a table, without exclusion constraints and triggers. */
  private static List<TableConstraint> constraints(Reading reading, TableDefinition table) {
    CatalogObjects objects = reading.shown().get();
    return objects.constraintsOf(table.id()).stream()
        .filter(each -> each.kind() != TableConstraint.EXCLUSION && each.trigger() == null)
        .filter(each ->
            each.columns().stream().noneMatch(at -> at < 0 || table.columns().get(at).isHidden()))
        .sorted(Comparator.comparing(each -> "pufc".indexOf(each.kind())))
        .toList();
  }

  private static String yesOrNo(boolean value) {
    return value ? "YES" : "NO";
  }

  static void tableConstraints(Reading reading, RowSink sink) {
    for (TableDefinition table : reading.tables()) {
      String schema = reading.schema(table.name().schema());
      for (TableConstraint constraint : constraints(reading, table)) {
        sink.add(
            reading.database(),
            schema,
            constraint.name(),
            reading.database(),
            schema,
            table.name().name(),
            switch (constraint.kind()) {
              case TableConstraint.PRIMARY_KEY -> "PRIMARY KEY";
              case TableConstraint.UNIQUE -> "UNIQUE";
              case TableConstraint.FOREIGN_KEY -> "FOREIGN KEY";
              default -> "CHECK";
            },
            yesOrNo(constraint.isDeferrable()),
            yesOrNo(constraint.isDeferred()),
            "YES",
            constraint.kind() == TableConstraint.UNIQUE
                    && constraint.index() instanceof TableIndex index
                ? yesOrNo(!index.nullsNotDistinct())
                : null);
      }
    }
  }

  static void keyColumnUsage(Reading reading, RowSink sink) {
    for (TableDefinition table : reading.tables()) {
      String schema = reading.schema(table.name().schema());
      for (TableConstraint key : constraints(reading, table)) {
        for (int i = 0; i < key.columns().size(); i++) {
          sink.add(
              reading.database(),
              schema,
              key.name(),
              reading.database(),
              schema,
              table.name().name(),
              table.columns().get(key.columns().get(i)).name(),
              i + 1,
              positionInReferencedKey(key, i));
        }
      }
    }
  }

  private static @Nullable Integer positionInReferencedKey(TableConstraint key, int position) {
    if (key.foreign() == null) {
      return null;
    }
    return key.index() == null
        ? 0
        : 1
            + key.index().keys().stream()
                .map(ColumnDefinition::name)
                .toList()
                .indexOf(referencedColumns(key).get(position));
  }

  private static List<String> referencedColumns(TableConstraint key) {
    List<ColumnDefinition> all = Objects.requireNonNull(key.referenced()).columns();
    return Objects.requireNonNull(key.foreign()).referencedColumns().stream()
        .map(at -> all.get(at).name())
        .toList();
  }

  private static @Nullable String referencedKey(TableConstraint key) {
    return key.index() == null ? null : key.index().name().name();
  }

  static void referentialConstraints(Reading reading, RowSink sink) {
    for (TableDefinition table : reading.constraintOwners()) {
      for (TableConstraint constraint : constraints(reading, table)) {
        if (constraint.foreign() instanceof ForeignKeyDefinition key
            && constraint.referenced() instanceof TableDefinition referenced) {
          sink.add(
              reading.database(),
              reading.schema(table.name().schema()),
              key.name(),
              reading.database(),
              reading.schema(referenced.name().schema()),
              referencedKey(constraint),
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
      for (TableConstraint constraint : constraints(reading, table)) {
        QualifiedName used = Objects.requireNonNullElse(constraint.referenced(), table).name();
        List<String> columns =
            constraint.foreign() != null
                ? referencedColumns(constraint)
                : constraint.condition() instanceof String sql
                    ? MentionedColumns.of(sql, table)
                    : constraint.columns().stream()
                        .map(at -> table.columns().get(at).name())
                        .toList();
        for (String column : columns) {
          sink.add(
              reading.database(),
              reading.schema(used.schema()),
              used.name(),
              column,
              reading.database(),
              reading.schema(table.name().schema()),
              constraint.name());
        }
      }
    }
  }

  /** The tables that keys and foreign keys are about: those referred to. */
  static void tableUsage(Reading reading, RowSink sink) {
    for (TableDefinition table : reading.constraintOwners()) {
      for (TableConstraint key : constraints(reading, table)) {
        if (key.kind() != TableConstraint.CHECK) {
          QualifiedName used = Objects.requireNonNullElse(key.referenced(), table).name();
          sink.add(
              reading.database(),
              reading.schema(used.schema()),
              used.name(),
              reading.database(),
              reading.schema(table.name().schema()),
              key.name());
        }
      }
    }
  }

  /** A check that several tables of a schema inherit is listed once. */
  static void checkConstraints(Reading reading, RowSink sink) {
    Set<List<String>> listed = new HashSet<>();
    BiConsumer<SchemaMember, CheckDefinition> add =
        (owner, check) -> {
          String schema = reading.schema(owner.name().schema());
          if (listed.add(List.of(schema, check.name(), check.sql()))) {
            sink.add(
                reading.database(),
                schema,
                check.name(),
                "(" + InformationSchemaTexts.expression(check.sql()) + ")");
          }
        };
    reading
        .constraintOwners()
        .forEach(table -> table.checks().forEach(check -> add.accept(table, check)));
    reading
        .catalog()
        .types()
        .values()
        .forEach(type -> type.checks().forEach(check -> add.accept(type, check)));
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
    for (TableDefinition table : reading.tables()) {
      for (TableConstraint key : constraints(reading, table)) {
        for (int i = 0;
            key.kind() == TableConstraint.PRIMARY_KEY && i < key.columns().size();
            i++) {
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
    List<TableDefinition> children =
        reading.keys().containsKey("pk_table_name")
            ? reading.tables("pk_schema_name", "pk_table_name").stream()
                .flatMap(reading::referring)
                .distinct()
                .toList()
            : reading.tables("fk_schema_name", "fk_table_name");
    for (TableDefinition table : children) {
      for (TableConstraint constraint : reading.shown().get().constraintsOf(table.id())) {
        if (constraint.foreign() instanceof ForeignKeyDefinition key) {
          addForeignKey(sink, table, constraint, key);
        }
      }
    }
  }

  private static void addForeignKey(
      RowSink sink, TableDefinition table, TableConstraint constraint, ForeignKeyDefinition key) {
    QualifiedName referenced = Objects.requireNonNull(constraint.referenced()).name();
    for (int i = 0; i < key.columns().size(); i++) {
      sink.add(
          referenced.schema(),
          referenced.name(),
          referencedColumns(constraint).get(i),
          table.name().schema(),
          table.name().name(),
          table.columns().get(key.columns().get(i)).name(),
          i + 1,
          rule(key.onUpdate()),
          rule(key.onDelete()),
          key.name(),
          referencedKey(constraint),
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
}
