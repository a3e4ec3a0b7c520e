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
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.calcite.rel.RelNode;
import org.jspecify.annotations.Nullable;

/**
 * Left-deep orders of a group of joins that has graph patterns. From a start, each step adds the
 * connected input that leaves the fewest rows. The cost is the sum of the rows after each step.
 */
final class Traversals {
  /** For so many destinations, a search between two vertices each beats one for all of them. */
  private static final double FEW_DESTINATIONS = 16;

  /** The cost of the risk that a search which knows one end starts at a vertex with many edges. */
  private static final double ONE_END_RISK = 50;

  /** So many of the cheapest inputs are tried as the start. */
  private static final int STARTS = 4;

  private final JoinGraph graph;
  private final double[] readCosts;
  private final PathFanout fanout;
  private final ElementScans scans;
  private final Map<Integer, PathInput> paths = new HashMap<>();

  Traversals(JoinGraph graph, PlanningContext context) {
    this.graph = graph;
    this.readCosts =
        IntStream.range(0, graph.size())
            .mapToObj(graph::input)
            .mapToDouble(new ReadCost(context)::of)
            .toArray();
    this.fanout = new PathFanout(context);
    this.scans = new ElementScans(context.catalog());
    for (int input = 0; input < graph.size(); input++) {
      if (PathSource.of(graph.input(input)) instanceof PathSource source) {
        paths.put(input, PathInput.of(source, input, graph));
      }
    }
  }

  /** The inputs at which an order can begin: all but paths and tables that have only edges. */
  List<Integer> starts() {
    return IntStream.range(0, graph.size()).filter(this::canStart).boxed().toList();
  }

  /** The orders from the most promising starts. */
  Stream<JoinTree> candidates() {
    return starts().stream()
        .sorted(Comparator.comparingDouble(start -> readCosts[start]))
        .limit(STARTS)
        .flatMap(start -> Stream.ofNullable(from(start)));
  }

  private boolean canStart(int input) {
    RelNode rows = graph.input(input);
    return !paths.containsKey(input) && (!scans.hasEdges(rows) || scans.hasVertices(rows));
  }

  /** Whether joining an input follows edges. A row that is found by its key is a vertex. */
  private boolean expands(JoinTree tree, int input) {
    return !canStart(input)
        || (scans.hasEdges(graph.input(input))
            && !connections(tree, input).isEmpty()
            && !new JoinCost(graph).findsByKey(tree.inputs(), input));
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

  /** Whether an order joins both ends of an edge before it, which an ordinary order would not. */
  boolean testsEdge(JoinTree order) {
    return order instanceof JoinTree.Pair pair
        && (testsEdge(pair.left())
            || (readCosts[pair.right().inputs().nextSetBit(0)] <= 1
                && connections(pair.left(), pair.right().inputs().nextSetBit(0)).isEmpty()));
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
                    .thenComparing(
                        input -> expands(tree, input) || rows(tree, input) > 2 * tree.rows())
                    .thenComparingDouble(input -> rows(tree, input)))
            .orElse(null);
    if (best == null || !expands(tree, best)) {
      return best;
    }
    Integer end =
        paths.get(best) instanceof PathInput path ? destination(tree, path) : farVertex(tree, best);
    return end == null ? best : end;
  }

  /**
   * The input with the vertex at the far end of an edge, if an index finds one row for it. With
   * both ends known, the edge is looked for at the end that has fewer.
   */
  private @Nullable Integer farVertex(JoinTree tree, int edges) {
    if (connections(tree, edges).isEmpty()) {
      return null;
    }
    return graph.edges().stream()
        .filter(edge -> edge.inputs().cardinality() == 2 && edge.inputs().get(edges))
        .flatMap(edge -> edge.inputs().stream().boxed())
        .filter(input -> !tree.inputs().get(input) && canStart(input) && readCosts[input] <= 1)
        .findFirst()
        .orElse(null);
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
            && (path.function().path().maxHops() == PathSearch.UNBOUNDED
                || readCosts[end]
                    <= Math.max(most, tree.rows() * fanout.of(path.function(), false)))
        ? end
        : null;
  }

  private JoinTree joined(JoinTree tree, int index) {
    BitSet inputs = (BitSet) tree.inputs().clone();
    inputs.set(index);
    double rows = rows(tree, index);
    double before =
        tree instanceof JoinTree.Input ? readCosts[tree.inputs().nextSetBit(0)] : tree.cost();
    return new JoinTree.Pair(tree, input(index), inputs, rows, before + work(tree, index) + rows);
  }

  /** The cost of joining an input, beyond the rows that result. */
  private double work(JoinTree tree, int index) {
    if (paths.get(index) instanceof PathInput path) {
      // From both ends, each side goes about half of the way.
      return path.hasBothEnds(tree.inputs())
          ? tree.rows() * 2 * Math.sqrt(fanout.of(path.function(), false))
          : ONE_END_RISK;
    }
    int connections = connections(tree, index).size();
    return connections == 0
        ? readCosts[index]
        : connections == 1 && expands(tree, index) ? ONE_END_RISK : 0;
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
          edge.inputs().stream().anyMatch(paths::containsKey)
              ? 1 / tableRows(index)
              : share(tree, index, edge);
    }
    return Math.max(1, rows);
  }

  private double share(JoinTree tree, int index, JoinGraph.Edge edge) {
    return tree instanceof JoinTree.Input start
            && expands(tree, index)
            && new KnownDegree(graph).share(start.index(), index) instanceof Double known
        ? Math.max(known, edge.share())
        : edge.share();
  }

  private double tableRows(int index) {
    return Math.max(
        1,
        AccessPath.of(graph.input(index)) instanceof AccessPath path
            ? path.optTable().getRowCount()
            : graph.rows(index));
  }
}
