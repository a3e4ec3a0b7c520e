package io.phenixdb.storage.index.pgm.matching;

import io.phenixdb.storage.index.pgm.dense.EdgeLists;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How a vertex of a pattern is bound to vertices of the graph, once others are bound. Immutable.
 *
 * @param vertex of the pattern
 * @param lists for each edge to a vertex bound before; none for the first vertex
 */
record BindingStep(int vertex, Neighbors[] lists) {

  /**
   * The neighbours of a vertex bound before.
   *
   * @param depth when it was bound
   * @param edges by that vertex, ascending
   */
  record Neighbors(int depth, EdgeLists edges, boolean withLoops) {}

  /**
   * The steps in a good order.
   *
   * @param edges of the pattern, all of them connected
   * @param weights by vertex of the pattern and of the graph: 0 where it must not be bound; null
   *     for all
   */
  static BindingStep[] of(List<MatchedPattern.Edge> edges, long[] @Nullable [] weights) {
    List<Integer> order = new BindingOrder(edges, weights).best();
    BindingStep[] steps = new BindingStep[order.size()];
    for (int depth = 0; depth < steps.length; depth++) {
      int vertex = order.get(depth);
      List<Neighbors> lists = new ArrayList<>();
      for (MatchedPattern.Edge edge : edges) {
        int bound = edge.touches(vertex) ? order.indexOf(edge.opposite(vertex)) : depth;
        if (bound < depth) {
          lists.add(new Neighbors(bound, edge.from(order.get(bound)), edge.withLoops()));
        }
      }
      steps[depth] = new BindingStep(vertex, lists.toArray(Neighbors[]::new));
    }
    return steps;
  }
}
