package io.phenixdb.storage.index.pgm.path;

import io.phenixdb.storage.index.pgm.EdgeFilter;
import io.phenixdb.storage.index.pgm.GraphTopology;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How a path gets from one state of an automaton to another.
 *
 * @param graph has the edges that satisfy their own conditions
 * @param leaving conditions on the vertex before the edge
 * @param entering conditions on the vertex after it
 * @param test accepts the edge by the elements around it, which have passed their own conditions;
 *     null for any
 * @param remembered what a path remembers after the edge: places of {@link VisitedEdges}
 */
public record PatternTransition(
    int from,
    int to,
    GraphTopology graph,
    EdgeFilter edges,
    List<VertexCondition> leaving,
    List<VertexCondition> entering,
    @Nullable EdgeTest test,
    List<Integer> remembered) {
  public PatternTransition {
    leaving = List.copyOf(leaving);
    entering = List.copyOf(entering);
    remembered = List.copyOf(remembered);
  }

  /** Whether a path remembers at most its first vertex here, if it has done so before. */
  boolean remembersOnlyStart() {
    return remembered.stream()
        .allMatch(place -> place >= 0 || (from == 0 && place == VisitedEdges.LEFT));
  }
}
