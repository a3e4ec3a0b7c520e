package io.phenixdb.planner.statement.dml;

import io.phenixdb.parser.CanonicalText;
import io.phenixdb.parser.dml.Assignment;
import io.phenixdb.parser.dml.ConflictClause;
import io.phenixdb.parser.dml.RowAssignment;
import io.phenixdb.planner.catalog.builtin.LogicOperator;
import io.phenixdb.planner.logical.lookup.BuiltInCalls;
import io.phenixdb.planner.logical.table.HiddenColumns;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.planner.plan.physical.ColumnPositions;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.planner.plan.physical.Operands;
import io.phenixdb.planner.plan.physical.RepeatedParts;
import io.phenixdb.planner.rewrite.time.PartitionConditions;
import io.phenixdb.planner.security.access.AccessCheck;
import io.phenixdb.planner.security.policy.RowConditions;
import io.phenixdb.planner.statement.query.StatementScope;
import io.phenixdb.planner.syntax.Assigned;
import io.phenixdb.planner.syntax.Calls;
import io.phenixdb.planner.syntax.SelectBuilder;
import io.phenixdb.planner.syntax.Selects;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.PartialIndexKeys;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.catalog.access.Privilege;
import io.phenixdb.storage.catalog.access.RowPolicy.Command;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.calcite.sql.JoinType;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlWithItem;
import org.jspecify.annotations.Nullable;

/**
 * Plans ON CONFLICT: which key it is about, and the new row over the existing and the proposed one.
 */
record ConflictPlanner(StatementScope scope, TargetTable target) {
  private static final String EXCLUDED = "excluded";
  private static final int HIDDEN_COLUMNS = HiddenColumns.PSEUDO_COLUMNS.size();

  ModifyPlan.OnConflict plan(ConflictClause clause) {
    int key = strictest(key(clause));
    if (target.partition() instanceof ViewDefinition partition) {
      AccessCheck access = new AccessCheck(scope.context());
      access.require(Privilege.SELECT, partition);
      access.require(clause.isDoNothing() ? Privilege.INSERT : Privilege.UPDATE, partition);
    }
    if (key < 0
        && scope.context().catalog().indexesOf(target.definition().id()).stream()
            .anyMatch(index -> index.constraint() != null)) {
      throw StatementErrors.unsupported(
          clause,
          "ON CONFLICT does not support exclusion constraints and deferrable keys",
          "name the columns of another key");
    }
    if (clause.isDoNothing()) {
      return new ModifyPlan.OnConflict(key, null, List.of(), null, null, List.of());
    }
    if (key < 0) {
      throw StatementErrors.at(
          clause,
          SqlState.SYNTAX_ERROR,
          "ON CONFLICT DO UPDATE needs the columns of a key, as in ON CONFLICT (id)");
    }
    List<SqlNode> items = new ArrayList<>();
    List<Integer> ordinals = new ArrayList<>();
    Map<Integer, Expression> defaults = new HashMap<>();
    List<SqlNode> values =
        clause.assignments().stream().map(node -> ((Assignment) node).value()).toList();
    for (SqlNode node : clause.assignments()) {
      Assignment assignment = (Assignment) node;
      int ordinal = target.ordinal(assignment.column());
      ColumnDefinition column = target.definition().columns().get(ordinal);
      ordinals.add(ordinal);
      if (assignment.value().getKind() == SqlKind.DEFAULT) {
        items.add(Trees.nullOf(column.type()));
        if (!column.isGenerated()) {
          defaults.put(ordinal, target.defaultValue(ordinal, scope));
        }
      } else {
        target.requireWritable(ordinal, node);
        items.add(
            RowAssignment.partOf(values, items.size()) instanceof RowAssignment.Part part
                ? part.index() == 0 ? AssignedRows.rowOf(part) : Trees.truth(true)
                : Assigned.to(column.type(), assignment.value()));
      }
    }
    SqlNode where = clause.where();
    if (where != null) {
      items.add(where);
    }
    List<Expression> planned = overBothRows(items);
    GeneratedColumns generated = target.generated(scope);
    Set<Integer> affected = generated.affectedBy(ordinals);
    List<Expression> row = new ArrayList<>();
    target
        .definition()
        .columns()
        .forEach(column -> row.add(new Expression.Column(row.size(), column.type())));
    List<Expression> shared = new ArrayList<>();
    for (int i = 0; i < values.size(); i++) {
      Expression value = defaults.getOrDefault(ordinals.get(i), planned.get(i));
      if (RowAssignment.partOf(values, i) instanceof RowAssignment.Part part) {
        value =
            field(part.index() == 0 ? share(value, shared) : last(shared), part, ordinals.get(i));
      } else if (!affected.isEmpty()
          && (!RepeatedParts.isRepeatable(value) || Operands.hasSubquery(value))) {
        value = share(value, shared); // A generated column must be computed from the stored value.
      }
      row.set(ordinals.get(i), value);
    }
    return new ModifyPlan.OnConflict(
        key,
        generated.computed(row, affected),
        Stream.concat(ordinals.stream(), affected.stream()).distinct().toList(),
        where == null ? null : planned.getLast(),
        reachable(),
        shared);
  }

  /** Adds a value to those that are computed once, and returns the column that holds it. */
  private Expression share(Expression value, List<Expression> shared) {
    shared.add(value);
    return last(shared);
  }

  private Expression last(List<Expression> shared) {
    return new Expression.Column(
        2 * target.columnCount() + shared.size() - 1, shared.getLast().type());
  }

  /** The value that a column gets from the row of {@code SET (a, b) = (SELECT ...)}. */
  private Expression field(Expression row, RowAssignment.Part part, int ordinal) {
    SqlWithItem item = Trees.withItem("$set");
    List<ResultColumn> columns =
        List.of(new ResultColumn("$row", row.type(), true, "", "", "", false));
    SqlNode from = Trees.as(scope.reading(item, scope.workingTable(item), columns).query, "$set");
    SqlNode value =
        ChangePlanner.assigned(target, ordinal, AssignedRows.field(Trees.name("$row"), part));
    return ColumnPositions.replaced(
        scope.scalars(List.of(value), from).expressions().getFirst(), _ -> row);
  }

  /**
   * What an existing row must satisfy to be updated: the row policies, and the bound of a
   * partition.
   */
  private @Nullable Expression reachable() {
    List<Expression> all = new ArrayList<>();
    if (target.policies(scope) instanceof RowConditions policies) {
      all.add(
          scope.policyCondition(
              policies.reachable(Set.of(Command.SELECT, Command.UPDATE)), target.definition()));
    }
    if (target.partition() instanceof ViewDefinition partition) {
      all.add(new PartitionChecks(target.definition(), scope).within(partition).condition());
    }
    return all.stream()
        .reduce((a, b) -> new Expression.Call(LogicOperator.AND, List.of(a, b), DataType.BOOLEAN))
        .orElse(null);
  }

  /**
   * Expressions over the table's columns of the existing row, and then those of the proposed one.
   */
  private List<Expression> overBothRows(List<SqlNode> items) {
    int width = target.columnCount();
    ViewRows view = target.view();
    // A table may be called excluded itself, as long as no name is ambiguous.
    boolean unread =
        target.alias().equals(EXCLUDED)
            && Calls.names(Trees.list(items)).stream()
                .noneMatch(name -> name.names.contains(EXCLUDED));
    String alias = unread ? "$" + EXCLUDED : EXCLUDED;
    SqlNode proposed =
        view == null ? StatementScope.source(target.name(), alias) : Trees.as(view.shown(), alias);
    List<Expression> planned =
        scope
            .scalars(items, SelectBuilder.joined(target.shown(), JoinType.CROSS, proposed, null))
            .expressions();
    if (view == null) {
      return ColumnPositions.moved(
          planned, index -> index < width ? index : index - HIDDEN_COLUMNS);
    }
    List<Expression> shown =
        new ArrayList<>(scope.scalars(List.of(SqlIdentifier.STAR), target.shown()).expressions());
    shown.addAll(ColumnPositions.moved(shown, index -> index + width));
    return planned.stream()
        .map(each ->
            ColumnPositions.replaced(
                each, column -> ScalarList.cast(shown.get(column.index()), column.type())))
        .toList();
  }

  /** The position of a key's companion, which finds all of its conflicts, or else of the key. */
  private int strictest(int key) {
    List<KeyDefinition> keys = target.definition().keys();
    return key < 0
        ? key
        : IntStream.range(0, keys.size())
            .filter(i -> keys.get(i).companion() && keys.get(i).name().equals(keys.get(key).name()))
            .findFirst()
            .orElse(key);
  }

  private int key(ConflictClause clause) {
    List<KeyDefinition> keys = target.definition().keys();
    SqlIdentifier constraint = clause.constraint();
    if (constraint != null) {
      for (int i = 0; i < keys.size(); i++) {
        if (keys.get(i).name().equals(constraint.getSimple())) {
          return i;
        }
      }
      throw StatementErrors.at(
          constraint,
          SqlState.UNDEFINED_OBJECT,
          "table %s has no unique constraint %s"
              .formatted(target.definition().name().name(), constraint.getSimple()));
    }
    if (clause.columns() == null) {
      return -1;
    }
    List<SqlNode> conditions =
        clause.indexCondition() instanceof SqlNode condition
            ? implied(condition).toList()
            : target.partition() instanceof ViewDefinition partition
                ? List.of(new PartitionConditions(target.definition()).syntax(partition.id()))
                : List.of();
    if (scope.context().resolution().variables() != null) {
      // As in PostgreSQL these are expressions, in which a variable of a routine is ambiguous.
      var unused = scope.columns(Selects.of(clause.columns(), target.shown(), null));
    }
    // An unknown column is reported even if the table has no key.
    clause
        .columns()
        .forEach(column -> {
          if (column instanceof SqlIdentifier name) {
            var unused = target.ordinal(name);
          }
        });
    for (int i = 0; i < keys.size(); i++) {
      if (isInferred(keys.get(i), clause.columns(), conditions)) {
        return i;
      }
    }
    throw StatementErrors.at(
        clause.columns(),
        SqlState.INVALID_COLUMN_REFERENCE,
        "there is no primary key or unique constraint on exactly the columns of ON CONFLICT");
  }

  /** Whether a key is over exactly some columns, and its predicate is among some conditions. */
  private boolean isInferred(KeyDefinition key, List<SqlNode> columns, List<SqlNode> conditions) {
    Set<Integer> named = new HashSet<>();
    for (SqlNode column : columns) {
      named.add(
          column instanceof SqlIdentifier name
              ? target.ordinal(name)
              : kept(key, column, ColumnDefinition.INDEX_EXPRESSION));
    }
    if (!key.columns().containsAll(named)) {
      return false;
    }
    conditions.forEach(each -> named.add(kept(key, each, ColumnDefinition.INDEX_CONDITION)));
    return named.containsAll(key.columns());
  }

  /** The ordinal of the hidden column of a key that keeps an expression, or -1. */
  private int kept(KeyDefinition key, SqlNode expression, String prefix) {
    TableDefinition table = target.definition();
    SqlNode bare = Calls.unqualified(expression, table.name().name());
    String sql = CanonicalText.of(BuiltInCalls.qualifiedIfHidden(bare, scope.context()));
    for (int ordinal : key.columns()) {
      if (Stream.of(
              table.columns().get(ordinal),
              PartialIndexKeys.asWritten(table, key.columns(), ordinal))
          .anyMatch(column ->
              column.name().startsWith(prefix)
                  && column.generationSql() instanceof String kept
                  && scope.areEquivalent(sql, kept, table))) {
        return ordinal;
      }
    }
    return -1;
  }

  /** A condition and its conjuncts. */
  private static Stream<SqlNode> implied(SqlNode condition) {
    return Stream.concat(
        Stream.of(condition),
        condition instanceof SqlCall and && and.getKind() == SqlKind.AND
            ? and.getOperandList().stream().flatMap(ConflictPlanner::implied)
            : Stream.empty());
  }
}
