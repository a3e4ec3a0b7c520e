package io.phenixdb.planner.statement.ddl.table;

import static java.util.Objects.requireNonNull;

import io.phenixdb.parser.ddl.TableConstraint;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.scope.KeyTypes;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.ForeignKeyDefinition;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.jspecify.annotations.Nullable;

/** Plans FOREIGN KEY constraints: finds the key that they refer to. */
public record ForeignKeyPlanner(DdlScope scope) {

  /** Adds a foreign key to a draft; a reference to the draft's own name refers to the draft. */
  void add(TableDraft draft, TableConstraint constraint) {
    TableConstraint.Reference reference = requireNonNull(constraint.reference);
    List<Integer> columns = CatalogNames.columns(draft.definition(), constraint.columns);
    TableDefinition referenced = referenced(draft, reference);
    List<Integer> targets = targets(constraint, reference.columns(), referenced);
    if (targets.size() != columns.size()) {
      throw StatementErrors.at(
          constraint,
          SqlState.INVALID_FOREIGN_KEY,
          "the foreign key has " + columns.size() + " columns and refers to " + targets.size());
    }
    requireNoGeneratedColumns(draft, constraint, columns);
    KeyDefinition key =
        keyOf(referenced, targets)
            .orElseThrow(() ->
                StatementErrors.at(
                    constraint,
                    SqlState.INVALID_FOREIGN_KEY,
                    "the referenced columns are no primary or unique key of table \""
                        + referenced.name().name()
                        + "\"; declare one there first"));
    List<Integer> ordered = new ArrayList<>();
    for (int target : key.columns()) {
      ordered.add(columns.get(targets.indexOf(target)));
    }
    String name = ConstraintPlanner.name(draft, constraint, draft.names(columns), "fkey");
    ForeignKeyDefinition declared =
        new ForeignKeyDefinition(
            name,
            ordered,
            referenced.id(),
            key.columns(),
            action(reference.onDelete()),
            action(reference.onUpdate()),
            constraint.timing.deferred(),
            constraint.timing.deferrable(),
            constraint.timing.notValid(),
            reference.matchFull(),
            setOnDelete(draft, constraint, ordered),
            false,
            false,
            null);
    requireSameTypes(draft, constraint, declared, referenced);
    draft.foreignKeys.add(CompanionKeys.withSortKeys(scope, draft, declared, referenced));
  }

  /** A generated column keeps its value, so an action that sets it fails with 23503. */
  private void requireNoGeneratedColumns(
      TableDraft draft, TableConstraint constraint, List<Integer> columns) {
    TableConstraint.Reference reference = requireNonNull(constraint.reference);
    Set<TableConstraint.ReferentialAction> setting =
        Set.of(
            TableConstraint.ReferentialAction.SET_NULL,
            TableConstraint.ReferentialAction.SET_DEFAULT);
    boolean sets =
        reference.onUpdate() == TableConstraint.ReferentialAction.CASCADE
            || setting.contains(reference.onUpdate())
            || setting.contains(reference.onDelete());
    if (sets && columns.stream().anyMatch(column -> draft.columns.get(column).isGenerated())) {
      throw StatementErrors.at(
          constraint,
          SqlState.SYNTAX_ERROR,
          "the action of a foreign key cannot set a generated column",
          "use NO ACTION or RESTRICT");
    }
  }

  private static @Nullable List<Integer> setOnDelete(
      TableDraft draft, TableConstraint constraint, List<Integer> columns) {
    List<String> names = requireNonNull(constraint.reference).setOnDelete();
    List<Integer> positions = new ArrayList<>();
    for (String name : names) {
      int position =
          columns.indexOf(
              CatalogNames.column(
                  draft.definition(), new SqlIdentifier(name, constraint.getParserPosition())));
      if (position < 0) {
        throw StatementErrors.at(
            constraint,
            SqlState.INVALID_COLUMN_REFERENCE,
            "column \"" + name + "\" of ON DELETE SET is not part of the foreign key");
      }
      positions.add(position);
    }
    return names.isEmpty() ? null : positions.stream().distinct().toList();
  }

  private TableDefinition referenced(TableDraft draft, TableConstraint.Reference reference) {
    return isNameOf(draft, reference) ? draft.definition() : scope.names().table(reference.table());
  }

  private boolean isNameOf(TableDraft draft, TableConstraint.Reference reference) {
    return CatalogNames.last(reference.table()).equals(draft.name.name())
        && (scope.names().created(reference.table()).equals(draft.name)
            || (reference.table().isSimple()
                && draft.name.schema().equals(scope.context().temporarySchema())));
  }

  private static List<Integer> targets(
      TableConstraint constraint, @Nullable SqlNodeList columns, TableDefinition referenced) {
    if (columns != null) {
      return CatalogNames.columns(referenced, columns);
    }
    KeyDefinition primaryKey = referenced.primaryKey();
    if (primaryKey == null) {
      throw StatementErrors.at(
          constraint,
          SqlState.UNDEFINED_OBJECT,
          "table \"" + referenced.name().name() + "\" has no primary key to refer to");
    }
    return primaryKey.columns();
  }

  static Optional<KeyDefinition> keyOf(TableDefinition table, List<Integer> columns) {
    return table.keys().stream()
        .filter(key -> new HashSet<>(key.columns()).equals(new HashSet<>(columns)))
        .findFirst();
  }

  /** Refuses a foreign key whose columns cannot be compared with those that it refers to. */
  public static void requireSameTypes(
      TableDraft draft, SqlNode constraint, ForeignKeyDefinition key, TableDefinition referenced) {
    List<Integer> columns = key.columns();
    for (int i = 0; i < columns.size(); i++) {
      DataType own = draft.columns.get(columns.get(i)).type();
      DataType other = referenced.columns().get(key.referencedColumns().get(i)).type();
      if (KeyTypes.isWidened(own, other)
          && key.onUpdate() == ForeignKeyDefinition.ReferentialAction.CASCADE) {
        throw StatementErrors.unsupported(
            constraint,
            "ON UPDATE CASCADE from %s to %s is not supported".formatted(other, own),
            "give both columns one type");
      }
      if (!KeyTypes.areComparable(own, other) && !KeyTypes.isWidened(own, other)) {
        throw StatementErrors.at(
            constraint,
            SqlState.DATATYPE_MISMATCH,
            "foreign key column \"%s\" is %s, the column that it refers to is %s"
                .formatted(draft.columns.get(columns.get(i)).name(), own, other));
      }
    }
  }

  private static ForeignKeyDefinition.ReferentialAction action(
      TableConstraint.ReferentialAction action) {
    return switch (action) {
      case NO_ACTION -> ForeignKeyDefinition.ReferentialAction.NO_ACTION;
      case RESTRICT -> ForeignKeyDefinition.ReferentialAction.RESTRICT;
      case CASCADE -> ForeignKeyDefinition.ReferentialAction.CASCADE;
      case SET_NULL -> ForeignKeyDefinition.ReferentialAction.SET_NULL;
      case SET_DEFAULT -> ForeignKeyDefinition.ReferentialAction.SET_DEFAULT;
    };
  }
}
