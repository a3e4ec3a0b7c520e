package io.phenixdb.planner.binder.graph;

import io.phenixdb.planner.plan.physical.PathOutput;
import io.phenixdb.planner.rewrite.graph.PathExpandFunction;
import java.util.ArrayList;
import java.util.List;

/**
 * The path properties that a statement's expressions need of a link; collected while they are read.
 */
final class PathDemands {
  private final List<PathOutput> outputs = new ArrayList<>();

  /** Asks for an output; the name of its column. */
  String column(PathOutput output) {
    int index = outputs.indexOf(output);
    if (index < 0) {
      index = outputs.size();
      outputs.add(output);
    }
    return PathExpandFunction.output(index);
  }

  List<PathOutput> outputs() {
    return outputs;
  }
}
