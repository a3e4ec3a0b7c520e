package io.phenixdb.planner.statement.dml;

import io.phenixdb.parser.dml.DeleteStatement;
import io.phenixdb.parser.dml.InsertStatement;
import io.phenixdb.parser.dml.MergeStatement;
import io.phenixdb.parser.dml.RowLock;
import io.phenixdb.parser.dml.UpdateStatement;
import io.phenixdb.parser.dml.WithStatement;
import io.phenixdb.planner.logical.lookup.RelationNames;
import io.phenixdb.planner.plan.command.PlannedStatement.Modification;
import io.phenixdb.planner.plan.command.PlannedStatement.Query;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.RepeatedParts;
import io.phenixdb.planner.statement.query.StatementScope;
import io.phenixdb.planner.syntax.Calls;
import io.phenixdb.planner.syntax.ChangingQueries;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWithItem;
import org.jspecify.annotations.Nullable;

/**
 * Plans a top-level WITH that modifies rows, or precedes a modification.
 *
 * <p>Each item sees those before it. A modification among them becomes a part of the plan, and its
 * item a query of what it returns; so does a query that locks rows or is volatile:
 *
 * <pre>{@code
 * WITH gone AS (DELETE FROM t RETURNING *) INSERT INTO u SELECT * FROM gone
 *
 * WithModifications
 *   Delete t                                        part gone$0
 *   Insert u <- WITH gone AS (SELECT * FROM gone$0) SELECT * FROM gone
 * }</pre>
 */
final class WithPlanner {
  private final StatementScope scope;
  private final List<PhysicalPlan.NamedQuery> parts = new ArrayList<>();

  WithPlanner(StatementScope scope) {
    this.scope = scope;
  }

  Modification plan(WithStatement statement) {
    List<SqlWithItem> waiting = new ArrayList<>(statement.items());
    while (!waiting.isEmpty()) {
      SqlWithItem next =
          waiting.stream()
              .filter(item -> !readsAnother(item, waiting))
              .findFirst()
              .orElse(waiting.getFirst());
      waiting.remove(next);
      scope.addNamed(named(next));
    }
    SqlNode body = statement.body;
    Modification last = ModificationPlanner.plan(body, scope);
    if (last != null && parts.isEmpty()) {
      return last;
    }
    if (last != null) {
      return all(
          unnested(last.plan()),
          last.columns(),
          last.plan() instanceof ModifyPlan.WithModifications own ? own.counted() : Set.of());
    }
    Query query = scope.query(body);
    return all(query.plan(), query.columns(), Set.of());
  }

  /** With RECURSIVE, an item also sees those after it. */
  private static boolean readsAnother(SqlWithItem item, List<SqlWithItem> others) {
    return item.recursive.booleanValue()
        && RelationNames.in(item.query).stream()
            .anyMatch(name ->
                !name.names.equals(item.name.names)
                    && others.stream().anyMatch(other -> other.name.names.equals(name.names)));
  }

  private Modification all(PhysicalPlan last, List<ResultColumn> columns, Set<String> counted) {
    return new Modification(
        new ModifyPlan.WithModifications(parts, last, last.columns(), last.notes(), counted),
        columns,
        scope.parameters());
  }

  /** The item as it is, or one that reads the rows of a part. */
  private SqlWithItem named(SqlWithItem item) {
    if (WithStatement.isModification(item.query)) {
      Modification planned = Objects.requireNonNull(ModificationPlanner.plan(item.query, scope));
      // Without RETURNING there are the generated keys at most, and these are for the client.
      return part(
          item,
          unnested(planned.plan()),
          returning(item.query) == null ? List.of() : planned.columns());
    }
    if (Calls.anyIn(item.query, RowLock.class::isInstance)) {
      return locked(item, scope.rowsOf(item));
    }
    // The clauses of a modification are planned one by one, and must all see the same rows.
    if ((ChangingQueries.isOne(item.query) || scope.mayBeVolatile(item.query))
        && scope.rowsOf(item) instanceof Query rows
        && !RepeatedParts.isRepeatable(rows.plan())) {
      return part(item, rows.plan(), rows.columns());
    }
    return item;
  }

  /** Takes over the parts of a statement that has some by itself; returns its last one. */
  private PhysicalPlan unnested(PhysicalPlan plan) {
    if (!(plan instanceof ModifyPlan.WithModifications all)) {
      return plan;
    }
    parts.addAll(all.parts());
    return all.last();
  }

  private SqlWithItem locked(SqlWithItem item, Query rows) {
    String name = scope.workingTable(item);
    parts.add(new PhysicalPlan.NamedQuery(name, rows.plan()));
    return scope.reading(
        item,
        name,
        rows.columns(),
        new StatementScope.Filling(item.query, rows.plan().notes().estimatedRows()));
  }

  private SqlWithItem part(SqlWithItem item, PhysicalPlan plan, List<ResultColumn> columns) {
    String name = scope.workingTable(item);
    parts.add(new PhysicalPlan.NamedQuery(name, plan));
    return scope.readingPart(item, name, columns);
  }

  static @Nullable SqlNodeList returning(SqlNode modification) {
    return switch (modification) {
      case InsertStatement insert -> insert.returning();
      case UpdateStatement update -> update.returning();
      case DeleteStatement delete -> delete.returning();
      case MergeStatement merge -> merge.clauses.returning();
      default -> null;
    };
  }
}
