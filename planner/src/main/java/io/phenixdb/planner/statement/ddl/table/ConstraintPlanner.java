package io.phenixdb.planner.statement.ddl.table;

import static java.util.Objects.requireNonNull;

import io.phenixdb.parser.CanonicalText;
import io.phenixdb.parser.ddl.TableConstraint;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.scope.Naming;
import io.phenixdb.planner.statement.ddl.scope.VarcharCasts;
import io.phenixdb.planner.syntax.Calls;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.CheckDefinition;
import io.phenixdb.storage.catalog.IndexDefinition;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.jspecify.annotations.Nullable;

/** Plans PRIMARY KEY, UNIQUE, CHECK and FOREIGN KEY constraints. */
public final class ConstraintPlanner {
  private final DdlScope scope;
  private final ForeignKeyPlanner foreignKeys;

  /** Plans with the catalog and the names of a statement. */
  public ConstraintPlanner(DdlScope scope) {
    this.scope = scope;
    this.foreignKeys = new ForeignKeyPlanner(scope);
  }

  /**
   * Adds the primary and unique keys among some constraints: foreign keys may refer to them. An
   * unnamed unique key that repeats another of them is left out.
   */
  public void addKeys(TableDraft draft, List<TableConstraint> constraints) {
    List<TableConstraint> keys = new ArrayList<>(constraints);
    for (int i = keys.size() - 1; i >= 0; i--) {
      TableConstraint key = keys.get(i);
      if (key.constraintKind() == TableConstraint.Kind.UNIQUE
          && key.name == null
          && keys.stream().filter(key::isSameKey).count() > 1) {
        keys.remove(i);
      }
    }
    for (TableConstraint constraint : keys) {
      switch (constraint.constraintKind()) {
        case PRIMARY_KEY, UNIQUE, EXCLUDE -> add(draft, constraint, null);
        case CHECK, FOREIGN_KEY -> {}
      }
    }
  }

  /**
   * Adds the checks and foreign keys among some constraints.
   *
   * @param column the column behind which they stand, or null
   */
  public void addConditions(
      TableDraft draft, List<TableConstraint> constraints, @Nullable String column) {
    for (TableConstraint constraint : constraints) {
      switch (constraint.constraintKind()) {
        case PRIMARY_KEY, UNIQUE, EXCLUDE -> {}
        case CHECK, FOREIGN_KEY -> add(draft, constraint, column);
      }
    }
  }

  /**
   * Adds one constraint.
   *
   * @param column the column behind which a CHECK stands, or null
   */
  public void add(TableDraft draft, TableConstraint constraint, @Nullable String column) {
    if (constraint.timing.deferrable()
        && constraint.constraintKind() == TableConstraint.Kind.CHECK) {
      throw StatementErrors.unsupported(
          constraint, "a CHECK constraint cannot be DEFERRABLE", null);
    }
    if (constraint.options.index() != null) {
      throw StatementErrors.unsupported(constraint, "USING INDEX is for ALTER TABLE", null);
    }
    switch (constraint.constraintKind()) {
      case PRIMARY_KEY -> addPrimaryKey(draft, constraint);
      case UNIQUE -> addUniqueKey(draft, constraint);
      case EXCLUDE -> new IndexConstraintPlanner(scope, draft, constraint).addExclusion();
      case CHECK -> addCheck(draft, constraint, column);
      case FOREIGN_KEY -> foreignKeys.add(draft, constraint);
    }
  }

  /** Refuses a second primary key. */
  public void requireNoPrimaryKey(TableDraft draft, SqlNode place) {
    boolean deferrable =
        Stream.concat(draft.newIndexes.stream(), scope.catalog().indexesOf(draft.id).stream())
            .anyMatch(IndexDefinition::isPrimaryKey);
    if (draft.primaryKey != null || deferrable) {
      throw StatementErrors.at(
          place,
          SqlState.INVALID_TABLE_DEFINITION,
          "table \"" + draft.name.name() + "\" cannot have two primary keys");
    }
  }

  private void addPrimaryKey(TableDraft draft, TableConstraint constraint) {
    requireNoPrimaryKey(draft, constraint);
    if (constraint.timing.deferrable()) {
      new IndexConstraintPlanner(scope, draft, constraint).addKey();
      return;
    }
    List<Integer> columns =
        ValidTimePlanner.withStart(draft, constraint, keyColumns(draft, constraint.columns));
    draft.primaryKey = new KeyDefinition(name(draft, constraint, List.of(), "pkey"), columns);
    draft.requireValues(columns);
    ValidTimePlanner.forbidOverlaps(draft, constraint, draft.primaryKey);
  }

  private void addUniqueKey(TableDraft draft, TableConstraint constraint) {
    if (constraint.timing.deferrable()) {
      new IndexConstraintPlanner(scope, draft, constraint).addKey();
      return;
    }
    List<Integer> columns =
        ValidTimePlanner.withStart(draft, constraint, keyColumns(draft, constraint.columns));
    draft.uniqueKeys.add(
        new KeyDefinition(
            name(draft, constraint, draft.names(columns), "key"),
            columns,
            constraint.options.nullsNotDistinct(),
            false));
    ValidTimePlanner.forbidOverlaps(draft, constraint, draft.uniqueKeys.getLast());
  }

  /** The ordinals of key columns, each of a type that has equality. */
  static List<Integer> keyColumns(TableDraft draft, SqlNodeList names) {
    List<Integer> columns = CatalogNames.columns(draft.definition(), names);
    for (int i = 0; i < columns.size(); i++) {
      requireEquality(names.get(i), draft.columns.get(columns.get(i)).type());
    }
    return columns;
  }

  /** Refuses a type without equality in a key or an index (42804). */
  static void requireEquality(SqlNode place, DataType type) {
    DataType element = type;
    while (element.component() != null) {
      element = element.component();
    }

    if (element.kind() == TypeKind.VECTOR || element.equals(DataType.JSON)) {
      throw StatementErrors.at(
          place,
          SqlState.DATATYPE_MISMATCH,
          "a column of type " + type + " cannot be part of a key or index");
    }
  }

  private void addCheck(TableDraft draft, TableConstraint constraint, @Nullable String column) {
    SqlNode condition = requireNonNull(constraint.condition);
    List<String> columns =
        Calls.names(condition).stream().map(CatalogNames::last).distinct().toList();
    TableDefinition table = draft.definition();
    SqlNode bare = DdlScope.overOneRow(condition, draft.name.name(), "a CHECK constraint");
    // Before binding, which may rewrite the tree.
    String text = CanonicalText.of(VarcharCasts.marked(bare));
    Expression planned = scope.queries().expression(bare, table, draft.name.name());
    GenerationPlanner.refuseSystemColumns(condition, table, planned, "a CHECK constraint");
    DataType type = planned.type();
    if (type.kind() != TypeKind.BOOLEAN && type.kind() != TypeKind.NULL) {
      throw StatementErrors.at(
          condition,
          SqlState.DATATYPE_MISMATCH,
          "a CHECK condition must be BOOLEAN, this one is " + type);
    }
    if (constraint.timing.noInherit() && draft.partitioning != null) {
      throw StatementErrors.at(
          condition,
          SqlState.INVALID_TABLE_DEFINITION,
          "a check of a partitioned table holds for its partitions: it cannot be NO INHERIT");
    }
    List<String> named =
        column != null ? List.of(column) : columns.size() == 1 ? columns : List.of();
    draft.checks.add(
        new CheckDefinition(
            name(draft, constraint, named, "check"), text, false, constraint.timing.noInherit()));
  }

  /** The constraint's own name, refused when taken (42710), or one made for it. */
  static String name(
      TableDraft draft, TableConstraint constraint, List<String> parts, String suffix) {
    SqlIdentifier own = constraint.name;
    if (own == null) {
      return Naming.free(Naming.joined(draft.name.name(), parts, suffix), draft::isConstraint);
    }
    String name = CatalogNames.last(own);
    if (draft.isConstraint(name)) {
      throw StatementErrors.at(
          own,
          SqlState.DUPLICATE_OBJECT,
          "constraint \"" + name + "\" of table \"" + draft.name.name() + "\" already exists");
    }
    return name;
  }
}
