package io.phenixdb.planner.optimizer.joinorder;

import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.optimizer.adapter.pgm.PathFanout;
import io.phenixdb.planner.optimizer.adapter.pgm.PathSource;
import io.phenixdb.planner.optimizer.adapter.segment.AccessPath;
import io.phenixdb.storage.index.pgm.path.PathSearch;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.calcite.rel.RelNode;
import org.jspecify.annotations.Nullable;

/**
 * Left-deep orders of a group of joins that has graph patterns. From a start, each step adds the
 * connected input that leaves the fewest rows. The cost is the sum of the rows after each step.
 */
final class Traversals {
  /** For so many destinations, a search between two vertices each beats one for all of them. */
  private static final double FEW_DESTINATIONS = 16;

  private final JoinGraph graph;
  private final PathFanout fanout;
  private final Predicate<RelNode> isEdgeTable;
  private final Map<Integer, PathInput> paths = new HashMap<>();

  Traversals(JoinGraph graph, PlanningContext context, Predicate<RelNode> isEdgeTable) {
    this.graph = graph;
    this.fanout = new PathFanout(context);
    this.isEdgeTable = isEdgeTable;
    for (int input = 0; input < graph.size(); input++) {
      if (PathSource.of(graph.input(input)) instanceof PathSource source) {
        paths.put(input, PathInput.of(source, input, graph));
      }
    }
  }

  /** The inputs at which an order can begin: all but edges and paths. */
  List<Integer> starts() {
    return IntStream.range(0, graph.size()).filter(input -> !expands(input)).boxed().toList();
  }

  private boolean expands(int input) {
    return paths.containsKey(input) || isEdgeTable.test(graph.input(input));
  }

  /** The order that begins at an input; null if it leaves a path without an end to start from. */
  @Nullable JoinTree from(int start) {
    JoinTree tree = input(start);
    while (tree.inputs().cardinality() < graph.size()) {
      if (!(next(tree) instanceof Integer next)) {
        return null;
      }
      tree = joined(tree, next);
    }
    return tree;
  }

  private JoinTree input(int index) {
    BitSet inputs = new BitSet();
    inputs.set(index);
    return new JoinTree.Input(index, inputs, graph.rows(index));
  }

  private @Nullable Integer next(JoinTree tree) {
    List<Integer> open =
        IntStream.range(0, graph.size())
            .filter(input -> !tree.inputs().get(input))
            .filter(input ->
                !(paths.get(input) instanceof PathInput path) || path.canStart(tree.inputs()))
            .boxed()
            .toList();
    // The vertex at the far end of an edge comes at once, because the two are read together.
    Integer best =
        open.stream()
            .min(
                Comparator.<Integer, Boolean>comparing(input -> connections(tree, input).isEmpty())
                    .thenComparing(input -> expands(input) || rows(tree, input) > 2 * tree.rows())
                    .thenComparingDouble(input -> rows(tree, input)))
            .orElse(null);
    return best != null
            && paths.get(best) instanceof PathInput path
            && destination(tree, path) instanceof Integer end
        ? end
        : best;
  }

  /**
   * The input that gives the other end of a path, if it has so few rows that it should come first.
   */
  private @Nullable Integer destination(JoinTree tree, PathInput path) {
    double most =
        path.function().path().selector() == PathSearch.Selector.ALL ? 1 : FEW_DESTINATIONS;
    return path.otherEnd(tree.inputs()) instanceof Integer end
            && !paths.containsKey(end)
            && graph.rows(end) <= most
        ? end
        : null;
  }

  private JoinTree joined(JoinTree tree, int index) {
    BitSet inputs = (BitSet) tree.inputs().clone();
    inputs.set(index);
    double rows = rows(tree, index);
    double before = tree instanceof JoinTree.Input ? tree.rows() : tree.cost();
    return new JoinTree.Pair(tree, input(index), inputs, rows, before + rows);
  }

  /** The conditions that joining an input completes. */
  private List<JoinGraph.Edge> connections(JoinTree tree, int index) {
    return graph.edges().stream()
        .filter(edge ->
            edge.inputs().get(index)
                && edge.inputs().stream()
                    .allMatch(input -> input == index || tree.inputs().get(input)))
        .toList();
  }

  private double rows(JoinTree tree, int index) {
    if (paths.get(index) instanceof PathInput path) {
      return tree.rows() * fanout.of(path.function(), path.hasBothEnds(tree.inputs()));
    }
    double rows = tree.rows() * graph.rows(index);
    for (JoinGraph.Edge edge : connections(tree, index)) {
      // Nothing is known of the columns of paths, but each names one row of a vertex table.
      rows *=
          edge.inputs().stream().anyMatch(paths::containsKey) ? 1 / tableRows(index) : edge.share();
    }
    return Math.max(1, rows);
  }

  private double tableRows(int index) {
    return Math.max(
        1,
        AccessPath.of(graph.input(index)) instanceof AccessPath path
            ? path.optTable().getRowCount()
            : graph.rows(index));
  }
}
