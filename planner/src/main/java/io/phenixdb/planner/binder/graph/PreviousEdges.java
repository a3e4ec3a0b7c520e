package io.phenixdb.planner.binder.graph;

import static java.util.Objects.requireNonNull;

import io.phenixdb.planner.rewrite.graph.ElementKind;
import io.phenixdb.planner.syntax.Calls;
import io.phenixdb.planner.syntax.error.StatementErrors;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.util.SqlShuttle;
import org.jspecify.annotations.Nullable;

/**
 * Replaces {@code PREV(e.property)} in the conditions of a repeated part by a property of a hidden
 * variable, which stands for the edge {@code e} of the previous repetition. Used for one part.
 */
final class PreviousEdges extends SqlShuttle {
  private static final String FUNCTION = "PREV";

  private final PatternReader reader;
  private final PathShape.Part part;
  private final Set<SqlIdentifier> free = Collections.newSetFromMap(new IdentityHashMap<>());

  PreviousEdges(PatternReader reader, PathShape.Part part) {
    this.reader = reader;
    this.part = part;
  }

  /** Whether a condition reads a previous edge. */
  static boolean areIn(SqlNode condition) {
    return Calls.anyIn(condition, PreviousEdges::isPrevious);
  }

  static boolean isPrevious(SqlCall call) {
    return call.getOperator().getName().equalsIgnoreCase(FUNCTION)
        && call.operandCount() == 1
        && call.operand(0) instanceof SqlIdentifier name
        && name.names.size() == 2;
  }

  SqlNode replaced(SqlNode condition) {
    if (!areIn(condition)) {
      return condition;
    }
    free.addAll(PatternGroups.freeNames(condition));
    return requireNonNull(condition.accept(this));
  }

  @Override
  public @Nullable SqlNode visit(SqlCall call) {
    if (!isPrevious(call)) {
      return super.visit(call);
    }
    SqlIdentifier property = call.operand(0);
    if (!free.contains(property)
        || !(reader.known(property.names.getFirst()) instanceof ElementVariable edge)) {
      return call;
    }
    if (!edge.group || edge.kind != ElementKind.EDGE || !part.elements().contains(edge)) {
      throw StatementErrors.unsupported(
          call,
          "PREV can read only an edge of the quantified part that it stands in",
          "the previous vertex is the one before the edge: ((x)-[e]->(y) WHERE x.p < y.p)+");
    }
    return property.setName(0, reader.previous(edge).name);
  }
}
