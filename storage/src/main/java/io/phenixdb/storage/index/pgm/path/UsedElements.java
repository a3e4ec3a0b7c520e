package io.phenixdb.storage.index.pgm.path;

import io.phenixdb.storage.index.pgm.GraphTopology;
import io.phenixdb.storage.index.pgm.path.PathSearch.Mode;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;

/** The elements of a growing path that its mode does not allow again. Confined to one thread. */
final class UsedElements {
  private final GraphTopology graph;
  private final Mode mode;
  private final int first;

  /** The steps, without the vertex for TRAIL and without the edge for other modes. */
  private final Set<PathStep> used = new HashSet<>();

  /** Whether a SIMPLE path has returned to its first vertex. */
  private boolean closed;

  UsedElements(GraphTopology graph, Mode mode, int source) {
    this.graph = graph;
    this.mode = mode;
    this.first = graph.base(source);
  }

  /** Whether a mode allows a whole path. */
  static boolean allows(GraphTopology graph, Mode mode, GraphPath path) {
    if (mode == Mode.WALK || hasDistinctIds(graph, mode, path)) {
      return true;
    }
    UsedElements used = new UsedElements(graph, mode, path.vertices()[0]);
    for (PathStep step : PathStep.all(path)) {
      if (!used.add(step)) {
        return false;
      }
    }
    return true;
  }

  /** A quick test that most paths pass. */
  private static boolean hasDistinctIds(GraphTopology graph, Mode mode, GraphPath path) {
    long[] ids = new long[path.length() + (mode == Mode.TRAIL ? 0 : 1)];
    Arrays.setAll(
        ids, i -> mode == Mode.TRAIL ? path.edgeRows()[i] : graph.base(path.vertices()[i]));
    Arrays.sort(ids);
    for (int i = 1; i < ids.length; i++) {
      if (ids[i] == ids[i - 1]) {
        return false;
      }
    }
    return true;
  }

  /** Whether the path may take a step, now or later. */
  boolean allows(PathStep step) {
    return switch (mode) {
      case WALK -> true;
      case TRAIL -> !used.contains(element(step));
      case ACYCLIC -> graph.base(step.vertex()) != first && !used.contains(element(step));
      case SIMPLE -> !closed && !used.contains(element(step));
    };
  }

  /** Extends the path; false if the mode does not allow the step. */
  boolean add(PathStep step) {
    if (!allows(step)) {
      return false;
    }
    used.add(element(step));
    closed = graph.base(step.vertex()) == first;
    return true;
  }

  private PathStep element(PathStep step) {
    return mode == Mode.TRAIL
        ? new PathStep(step.edgeTable(), step.edgeRow(), 0)
        : new PathStep(0, 0, graph.base(step.vertex()));
  }
}
