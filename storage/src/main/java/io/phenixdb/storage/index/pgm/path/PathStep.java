package io.phenixdb.storage.index.pgm.path;

import java.util.ArrayList;
import java.util.List;

/** An edge of a path, and the vertex that it leads to. */
record PathStep(int edgeTable, long edgeRow, int vertex) {
  /** The steps of a path. */
  static List<PathStep> all(GraphPath path) {
    List<PathStep> steps = new ArrayList<>(path.length());
    for (int i = 0; i < path.length(); i++) {
      steps.add(new PathStep(path.edgeTables()[i], path.edgeRows()[i], path.vertices()[i + 1]));
    }
    return steps;
  }
}
