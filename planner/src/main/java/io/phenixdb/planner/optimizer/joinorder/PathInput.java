package io.phenixdb.planner.optimizer.joinorder;

import io.phenixdb.planner.optimizer.adapter.pgm.PathSource;
import io.phenixdb.planner.plan.physical.PathAutomaton;
import io.phenixdb.planner.rewrite.graph.PathExpandFunction;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.Nullable;

/**
 * The paths of a quantified pattern in a group of joins, and the inputs that their search needs.
 *
 * @param start those that give the key of the first vertex; null if none do
 * @param end the same for the last vertex
 * @param given the same for the values that conditions inside the paths read
 */
record PathInput(
    PathExpandFunction function,
    @Nullable BitSet start,
    @Nullable BitSet end,
    @Nullable BitSet given) {

  static PathInput of(PathSource source, int index, JoinGraph graph) {
    PathExpandFunction function = source.function();
    int starts = function.columns().source().size();
    int ends = function.columns().destination().size();
    int firstGiven = starts + ends + 1 + function.path().outputs().size();
    Map<Integer, BitSet> givers = givers(source, index, graph);
    return new PathInput(
        function,
        all(givers, 0, starts),
        all(givers, starts, ends),
        all(givers, firstGiven, function.columns().given().size()));
  }

  /** By column of the function, the other inputs that the first equality with it reads. */
  private static Map<Integer, BitSet> givers(PathSource source, int index, JoinGraph graph) {
    Map<Integer, BitSet> givers = new HashMap<>();
    for (JoinGraph.Condition condition : graph.conditions()) {
      if (condition.condition() instanceof RexCall equality && equality.isA(SqlKind.EQUALS)) {
        for (int side = 0; side < 2; side++) {
          BitSet others = graph.inputsOf(equality.getOperands().get(1 - side));
          if (equality.getOperands().get(side) instanceof RexInputRef field
              && graph.inputOfField(field.getIndex()) == index
              && source.output().get(field.getIndex() - graph.offset(index))
                  instanceof RexInputRef column
              && !others.isEmpty()
              && !others.get(index)) {
            givers.putIfAbsent(column.getIndex(), others);
          }
        }
      }
    }
    return givers;
  }

  private static @Nullable BitSet all(Map<Integer, BitSet> givers, int first, int count) {
    BitSet inputs = new BitSet();
    for (int column = first; column < first + count; column++) {
      if (!(givers.get(column) instanceof BitSet own)) {
        return null;
      }
      inputs.or(own);
    }
    return inputs;
  }

  private static boolean isThere(@Nullable BitSet needed, BitSet joined) {
    return needed != null && needed.stream().allMatch(joined::get);
  }

  /** Whether a search can begin once some inputs are joined. */
  boolean canStart(BitSet joined) {
    PathAutomaton automaton = function.path().automaton();
    return isThere(given, joined)
        && ((isThere(start, joined) && (automaton == null || automaton.forward() != null))
            || (isThere(end, joined) && (automaton == null || automaton.backward() != null)));
  }

  boolean hasBothEnds(BitSet joined) {
    return isThere(start, joined) && isThere(end, joined);
  }

  /** The single input that is missing for both ends, or null. */
  @Nullable Integer otherEnd(BitSet joined) {
    BitSet other = isThere(start, joined) ? end : start;
    return other != null && other.cardinality() == 1 && !isThere(other, joined)
        ? Integer.valueOf(other.nextSetBit(0))
        : null;
  }
}
