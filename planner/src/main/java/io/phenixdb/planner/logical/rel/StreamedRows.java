package io.phenixdb.planner.logical.rel;

import io.phenixdb.planner.catalog.builtin.RegisteredFunction;
import io.phenixdb.planner.logical.operator.BuiltinOperator;
import io.phenixdb.planner.logical.operator.VolatileOperator;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Uncollect;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.sql.SqlOperator;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the rows of a Java table function. They may be endless, so a plan should not read more
 * of them than it needs. Stateless.
 */
public final class StreamedRows {
  private StreamedRows() {}

  /** The projection with the call if an operator returns such rows; else null. */
  public static @Nullable Project callOf(RelNode rel) {
    if (!(rel instanceof Uncollect rows)) {
      return null;
    }
    RelNode input = rows.getInput().stripped();
    return (input instanceof VolatileBarrier barrier ? barrier.getInput().stripped() : input)
                instanceof Project project
            && project.getProjects().size() == 1
            && project.getProjects().getFirst() instanceof RexCall call
            && isTableFunction(call.getOperator())
        ? project
        : null;
  }

  private static boolean isTableFunction(SqlOperator operator) {
    return operator instanceof VolatileOperator hiding
        ? isTableFunction(hiding.hidden())
        : operator instanceof BuiltinOperator call
            && call.function() instanceof RegisteredFunction function
            && function.kind() == RegisteredFunction.Kind.TABLE;
  }
}
