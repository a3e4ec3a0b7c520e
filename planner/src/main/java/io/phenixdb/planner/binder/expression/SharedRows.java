package io.phenixdb.planner.binder.expression;

import io.phenixdb.planner.logical.convention.NestedQueries;
import io.phenixdb.planner.syntax.error.StatementErrors;
import java.util.function.Supplier;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.RepeatUnion;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.schema.TransientTable;
import org.jspecify.annotations.Nullable;

/**
 * Handles a query that a plan holds in several places, or runs out of turn. If it is volatile, it
 * must still run once and in its order. Stateless.
 */
public final class SharedRows {
  private SharedRows() {}

  /**
   * Has a volatile query computed before the statement's result.
   *
   * @param name for the working table
   * @param what the query is, for the error
   * @return gives an operator that reads its rows; null for a query that may be repeated
   * @throws io.phenixdb.storage.error.DatabaseException 0A000 if it cannot be computed ahead
   */
  public static @Nullable Supplier<RelNode> of(
      RelNode query, String name, String what, ExpressionBinder binder) {
    if (binder.relations().isDescribing() || !isVolatile(query)) {
      return null;
    }
    if (!binder.algebra().isCorrelated(query)
        && !readsRecursion(query)
        && binder.relations().computeOnce(name, query) instanceof Supplier<RelNode> rows) {
      return rows;
    }
    throw StatementErrors.unsupported(
        null,
        what
            + " cannot call a volatile function where it runs for an outer row or outside of a query",
        "declare the function STABLE if it changes nothing, or call it in a separate item of FROM");
  }

  /** Whether a query or one of its subqueries has a volatile call. */
  public static boolean isVolatile(RelNode query) {
    return NestedQueries.anyCall(query, call -> !call.getOperator().isDeterministic());
  }

  /** The other working tables of a statement have a dollar sign in their names. */
  private static boolean readsRecursion(RelNode rel) {
    return (rel instanceof TableScan scan
            && scan.getTable().unwrap(TransientTable.class) != null
            && !scan.getTable().getQualifiedName().getLast().contains("$"))
        || rel.getInputs().stream()
            .filter(_ -> !(rel instanceof RepeatUnion))
            .anyMatch(SharedRows::readsRecursion);
  }
}
