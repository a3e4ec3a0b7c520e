package io.phenixdb.planner.statement.dml;

import io.phenixdb.planner.catalog.context.GeneratedKeys;
import io.phenixdb.planner.plan.command.PlannedStatement.Modification;
import io.phenixdb.planner.plan.command.PlannedStatement.Query;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.PlanColumn;
import io.phenixdb.planner.statement.query.StatementScope;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.IdentityKind;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The output of a modification: RETURNING, or the generated keys that a client asked for.
 *
 * @param expressions as {@link ModifyPlan.OfTable#returning}
 * @param reader null, or the query that computes the clause from the rows of {@code expressions}
 */
record ReturningClause(
    List<Expression> expressions, List<ResultColumn> columns, @Nullable Reader reader) {
  /** Neither. */
  static final ReturningClause NOTHING = new ReturningClause(List.of(), List.of(), null);

  /** A query over a working table. */
  record Reader(String workingTable, Query query) {}

  /**
   * The whole statement.
   *
   * <pre>{@code
   * INSERT INTO t VALUES (1) RETURNING (SELECT COUNT(*) FROM u WHERE u.a = t.a)
   *
   * WithModifications
   *   Insert t                                                  part t$0
   *   SELECT (SELECT COUNT(*) FROM u WHERE u.a = t.a) FROM t$0 AS t
   * }</pre>
   */
  Modification modification(ModifyPlan plan, TargetTable target, StatementScope scope) {
    if (target.isAuthorized()) {
      scope.authorize(plan);
    }
    if (reader == null) {
      return new Modification(plan, columns, scope.parameters());
    }
    PhysicalPlan query = reader.query().plan();
    return new Modification(
        new ModifyPlan.WithModifications(
            List.of(new PhysicalPlan.NamedQuery(reader.workingTable(), plan)),
            query,
            query.columns(),
            query.notes(),
            Set.of(reader.workingTable())),
        reader.query().columns(),
        scope.parameters());
  }

  /** The generated keys of a table, if the client wants them. */
  static ReturningClause ofKeys(GeneratedKeys keys, TableDefinition table) {
    if (!keys.wanted()) {
      return NOTHING;
    }
    List<Expression> expressions = new ArrayList<>();
    List<ResultColumn> columns = new ArrayList<>();
    for (int ordinal : ordinals(keys, table)) {
      ColumnDefinition column = table.columns().get(ordinal);
      expressions.add(new Expression.Column(ordinal, column.type()));
      columns.add(
          new ResultColumn(
              column.name(),
              column.type(),
              column.nullable(),
              table.name().schema(),
              table.name().name(),
              column.name(),
              column.identity() != IdentityKind.NONE));
    }
    return new ReturningClause(expressions, columns, null);
  }

  private static List<Integer> ordinals(GeneratedKeys keys, TableDefinition table) {
    if (!keys.columns().isEmpty()) {
      List<Integer> named = new ArrayList<>();
      for (String name : keys.columns()) {
        int ordinal = table.columnOrdinal(name);
        if (ordinal < 0) {
          ordinal = table.columnOrdinal(name.toLowerCase(Locale.ROOT));
        }
        if (ordinal < 0) {
          throw new DatabaseException(
              SqlState.UNDEFINED_COLUMN,
              "table " + table.name().name() + " has no column " + name + " to return");
        }
        named.add(ordinal);
      }
      return named;
    }
    Set<Integer> generated = new TreeSet<>();
    for (int i = 0; i < table.columns().size(); i++) {
      if (table.columns().get(i).identity() != IdentityKind.NONE) {
        generated.add(i);
      }
    }
    if (generated.isEmpty() && table.primaryKey() != null) {
      generated.addAll(table.primaryKey().columns());
    }
    return List.copyOf(generated);
  }

  List<PlanColumn> planColumns() {
    List<PlanColumn> plan = new ArrayList<>();
    for (ResultColumn column : columns) {
      plan.add(new PlanColumn(column.label(), column.type(), column.nullable()));
    }
    return plan;
  }
}
