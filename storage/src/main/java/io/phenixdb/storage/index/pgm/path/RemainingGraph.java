package io.phenixdb.storage.index.pgm.path;

import io.phenixdb.storage.index.pgm.EdgeFilter;
import io.phenixdb.storage.index.pgm.Expansion;
import io.phenixdb.storage.index.pgm.GraphTopology;
import java.util.Arrays;
import java.util.Set;
import java.util.function.IntPredicate;

/**
 * The part of a graph in which a path can continue, seen forward or backward. The end of the path
 * is the extra vertex {@link #START}, because its edges are not those that a later visit to the
 * same vertex may take.
 */
record RemainingGraph(GraphTopology graph, boolean forward, Continuation path)
    implements ForwardingGraph {
  /** The end of the path so far. */
  static final int START = Integer.MAX_VALUE;

  /**
   * How a path may continue.
   *
   * @param last the vertex at which it ends so far
   * @param excluded the steps that it must not take next
   * @param isDeadEnd accepts the vertices that it may enter but not leave
   */
  record Continuation(int last, UsedElements used, Set<PathStep> excluded, IntPredicate isDeadEnd) {
    boolean allows(int from, PathStep step) {
      return used.allows(step) && !(from == START ? excluded.contains(step) : isDeadEnd.test(from));
    }
  }

  private int inGraph(int vertex) {
    return vertex == START ? path.last() : vertex;
  }

  @Override
  public boolean isVisible(int vertex) {
    return graph.isVisible(inGraph(vertex));
  }

  @Override
  public long expansionCost(int vertex, EdgeFilter filter, long most) {
    return graph.expansionCost(inGraph(vertex), filter, most);
  }

  @Override
  public long memoryBytes() {
    return graph.memoryBytes();
  }

  @Override
  public void expand(int[] vertices, int count, EdgeFilter filter, Expansion out) {
    Expansion found = new Expansion();
    graph.expand(
        Arrays.stream(vertices, 0, count).map(this::inGraph).toArray(), count, filter, found);
    for (int edge = 0; edge < found.count(); edge++) {
      int origin = found.origins()[edge];
      int near = vertices[origin];
      int far = found.neighbors()[edge];
      PathStep step =
          new PathStep(found.edgeTables()[edge], found.edgeRows()[edge], forward ? far : near);
      if (!forward && near == START) {
        continue;
      }
      if (path.allows(forward ? near : far, step)) {
        out.add(origin, far, step.edgeTable(), step.edgeRow());
      }
      if (!forward && far == path.last() && path.allows(START, step)) {
        out.add(origin, START, step.edgeTable(), step.edgeRow());
      }
    }
  }
}
