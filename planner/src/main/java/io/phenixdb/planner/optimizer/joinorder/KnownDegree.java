package io.phenixdb.planner.optimizer.joinorder;

import io.phenixdb.planner.optimizer.adapter.segment.AccessPath;
import io.phenixdb.planner.optimizer.estimate.ColumnOrigins;
import io.phenixdb.planner.optimizer.selectivity.ConditionShare;
import io.phenixdb.planner.optimizer.selectivity.KnownColumn;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the edges of a vertex that a constant names. The statistics of the edge table know the
 * vertices with the most edges.
 */
record KnownDegree(JoinGraph graph) {
  /** The share of the rows of an edge input that join a vertex input; null if it is not known. */
  @Nullable Double share(int vertices, int edges) {
    if (!(AccessPath.of(graph.input(vertices)) instanceof AccessPath vertex)) {
      return null;
    }
    for (JoinGraph.Condition condition : graph.conditions()) {
      for (int side = 0; side < 2; side++) {
        if (condition.condition() instanceof RexCall call
            && call.isA(SqlKind.EQUALS)
            && call.getOperands().get(side) instanceof RexInputRef key
            && graph.inputOfField(key.getIndex()) == vertices
            && call.getOperands().get(1 - side) instanceof RexInputRef end
            && graph.inputOfField(end.getIndex()) == edges
            && ColumnOrigins.of(graph.input(edges), end.getIndex() - graph.offset(edges))
                instanceof KnownColumn column
            && column.statistics() != null
            && constant(vertex, key.getIndex() - graph.offset(vertices)) instanceof RexNode value) {
          return new ConditionShare(graph.builder(), _ -> column)
              .of(graph.builder().makeCall(SqlStdOperatorTable.EQUALS, end, value));
        }
      }
    }
    return null;
  }

  /** The constant that the filter of a table equates with one of its output columns, or null. */
  private static @Nullable RexNode constant(AccessPath path, int output) {
    int field = path.field(path.columns().get(output));
    for (RexNode conjunct : path.conjuncts()) {
      for (int side = 0; side < 2; side++) {
        if (conjunct instanceof RexCall call
            && call.isA(SqlKind.EQUALS)
            && call.getOperands().get(side) instanceof RexInputRef column
            && column.getIndex() == field
            && RexUtil.isConstant(call.getOperands().get(1 - side))) {
          return call.getOperands().get(1 - side);
        }
      }
    }
    return null;
  }
}
