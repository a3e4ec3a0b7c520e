package io.phenixdb.planner.statement.dml;

import static java.util.Objects.requireNonNull;

import io.phenixdb.parser.CanonicalText;
import io.phenixdb.parser.dml.ConflictClause;
import io.phenixdb.parser.tree.Selects;
import io.phenixdb.planner.binder.expression.ExpressionBinder;
import io.phenixdb.planner.binder.query.BoundModification.Assignments;
import io.phenixdb.planner.binder.query.ModificationBinder;
import io.phenixdb.planner.binder.query.ModificationBinder.Upsert;
import io.phenixdb.planner.binder.scope.BoundQuery;
import io.phenixdb.planner.catalog.builtin.LogicOperator;
import io.phenixdb.planner.logical.lookup.BuiltInCalls;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.planner.plan.physical.Operands;
import io.phenixdb.planner.plan.physical.RepeatedParts;
import io.phenixdb.planner.rewrite.time.PartitionConditions;
import io.phenixdb.planner.security.access.AccessCheck;
import io.phenixdb.planner.security.policy.RowConditions;
import io.phenixdb.planner.statement.ddl.table.InheritedIndexes;
import io.phenixdb.planner.statement.query.StatementScope;
import io.phenixdb.planner.syntax.Calls;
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
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/**
 * Plans ON CONFLICT: which key it is about, and the new row over the existing and the proposed one.
 */
record ConflictPlanner(StatementScope scope, TargetTable target) {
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
    return update(key, clause);
  }

  private ModifyPlan.OnConflict update(int key, ConflictClause clause) {
    StatementScope.Part part = scope.part();
    Upsert upsert =
        part.bindForRow(
            (queries, names) -> new ModificationBinder(queries, target, names).upsert(clause));
    Assignments set = upsert.assignments();
    List<RexInputRef> columns = new ArrayList<>(upsert.rows());
    List<DataType> types = new ArrayList<>();
    Stream.of(target, target)
        .forEach(row -> row.definition().columns().forEach(column -> types.add(column.type())));
    List<Expression> shared = new ArrayList<>(over(part, columns, types, set.shared().keySet()));
    Expression where =
        over(part, columns, types, Stream.ofNullable(upsert.where()).toList()).stream()
            .findFirst()
            .orElse(null);
    columns.addAll(set.shared().values());
    shared.forEach(value -> types.add(value.type()));
    List<Expression> values = new ArrayList<>(over(part, columns, types, set.values().values()));
    set.defaults().forEach(ordinal -> values.add(target.defaultValue(ordinal, scope)));

    GeneratedColumns generated = target.generated(scope);
    List<Integer> ordinals = set.ordinals();
    Set<Integer> affected = generated.affectedBy(ordinals);
    List<Expression> row = new ArrayList<>();
    target
        .definition()
        .columns()
        .forEach(column -> row.add(new Expression.Column(row.size(), column.type())));
    for (int i = 0; i < values.size(); i++) {
      Expression value = values.get(i);
      if (!affected.isEmpty()
          && (!RepeatedParts.isRepeatable(value) || Operands.hasSubquery(value))) {
        shared.add(value); // A generated column must be computed from the value that is stored.
        value = new Expression.Column(2 * row.size() + shared.size() - 1, value.type());
      }
      row.set(ordinals.get(i), value);
    }
    List<Integer> assigned =
        Stream.concat(ordinals.stream(), affected.stream()).distinct().toList();
    return new ModifyPlan.OnConflict(
        key, generated.computed(row, affected), assigned, where, reachable(), shared);
  }

  /** Plans values over a row of some columns. */
  private List<Expression> over(
      StatementScope.Part part,
      List<RexInputRef> columns,
      List<DataType> types,
      Collection<RexNode> values) {
    if (values.isEmpty()) {
      return List.of();
    }
    ExpressionBinder binder = part.expressions();
    String table = scope.workingTable("excluded");
    part.declare(table, types);

    RelNode projection =
        binder
            .algebra()
            .project(binder.algebra().workingTable(table, columns), List.copyOf(values), null);
    return requireNonNull(part.scalars(BoundQuery.of(projection), true)).expressions();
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
    SqlIdentifier constraint = clause.constraint;
    if (constraint != null) {
      for (int i = 0; i < keys.size(); i++) {
        if (keys.get(i).name().equals(constraint.getSimple())
            || constraint.getSimple().equals(nameInPartition(keys.get(i)))) {
          return i;
        }
      }
      throw StatementErrors.at(
          constraint,
          SqlState.UNDEFINED_OBJECT,
          "table %s has no unique constraint %s"
              .formatted(target.definition().name().name(), constraint.getSimple()));
    }
    if (clause.columns == null) {
      return -1;
    }
    List<SqlNode> conditions =
        clause.indexCondition instanceof SqlNode condition
            ? implied(condition).toList()
            : target.partition() instanceof ViewDefinition partition
                ? List.of(new PartitionConditions(target.definition()).syntax(partition.id()))
                : List.of();
    if (scope.context().resolution().variables() != null) {
      // As in PostgreSQL these are expressions, in which a variable of a routine is ambiguous.
      var unused = scope.columns(Selects.of(clause.columns, target.shown(), null));
    }
    // An unknown column is reported even if the table has no key.
    clause.columns.forEach(column -> {
      if (column instanceof SqlIdentifier name) {
        var unused = target.ordinal(name);
      }
    });
    for (int i = 0; i < keys.size(); i++) {
      if (isInferred(keys.get(i), clause.columns, conditions)) {
        return i;
      }
    }
    throw StatementErrors.at(
        clause.columns,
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

  /** The name that the catalog gives a key in the partition that the statement names, or null. */
  private @Nullable String nameInPartition(KeyDefinition key) {
    TableDefinition table = target.definition();
    return target.partition() == null
        ? null
        : InheritedIndexes.name(
            target.name().name(),
            InheritedIndexes.words(key.columns().stream().map(table.columns()::get).toList(), null),
            key.equals(table.primaryKey()) ? "pkey" : "key",
            _ -> false);
  }
}
