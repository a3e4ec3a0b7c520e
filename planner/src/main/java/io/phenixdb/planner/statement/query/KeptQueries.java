package io.phenixdb.planner.statement.query;

import io.phenixdb.planner.plan.command.PlannedStatement.Query;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.syntax.ChangingQueries;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWithItem;

/**
 * Plans a query whose WITH names {@linkplain ChangingQueries changing queries}: these are computed
 * first, and their rows kept as working tables.
 */
final class KeptQueries {
  private final StatementScope scope;
  private final List<PhysicalPlan.NamedQuery> kept = new ArrayList<>();

  private KeptQueries(StatementScope scope) {
    this.scope = scope;
  }

  /**
   * The plan of any query.
   *
   * @param planning plans what follows such a WITH, or the whole of another query
   */
  static Query plan(SqlNode query, StatementScope scope, Function<SqlNode, Query> planning) {
    WithClause with = WithClause.of(query);
    return with != null && with.items().stream().anyMatch(KeptQueries::isChanging)
        ? new KeptQueries(scope).plan(with, planning)
        : planning.apply(query);
  }

  private static boolean isChanging(SqlNode item) {
    return ChangingQueries.isOne(((SqlWithItem) item).query);
  }

  private Query plan(WithClause with, Function<SqlNode, Query> planning) {
    SqlNodeList outer = scope.named();
    try {
      for (SqlNode item : with.items()) {
        scope.addNamed(isChanging(item) ? kept((SqlWithItem) item) : (SqlWithItem) item);
      }
      Query last = plan(with.body(), scope, planning);
      return new Query(
          new PhysicalPlan.WithQueries(kept, last.plan()), last.columns(), last.parameters());
    } finally {
      scope.setNamed(outer);
    }
  }

  private SqlWithItem kept(SqlWithItem item) {
    Query rows = scope.rowsOf(item);
    String name = scope.workingTable(item);
    kept.add(new PhysicalPlan.NamedQuery(name, rows.plan()));
    return scope.reading(item, name, rows.columns());
  }
}
