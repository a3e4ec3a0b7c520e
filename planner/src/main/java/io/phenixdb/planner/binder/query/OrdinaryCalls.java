package io.phenixdb.planner.binder.query;

import io.phenixdb.parser.error.ParseError;
import io.phenixdb.planner.binder.expression.AggregateSyntax;
import io.phenixdb.planner.binder.graph.AlgorithmBinder;
import io.phenixdb.planner.syntax.stored.StoredSql;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlUnresolvedFunction;

/** Tells the names whose calls are looked up among the functions. Stateless. */
public final class OrdinaryCalls {
  private OrdinaryCalls() {}

  /** Whether a plain identifier is no keyword, built-in aggregate or graph algorithm. */
  public static boolean areWrittenWith(String name) {
    try {
      return StoredSql.expression(name + "(1)") instanceof SqlCall call
          && call.getOperator() instanceof SqlUnresolvedFunction
          && !AggregateSyntax.isAggregate(call)
          && !AlgorithmBinder.isAlgorithm(call);
    } catch (ParseError keyword) {
      return false;
    }
  }
}
