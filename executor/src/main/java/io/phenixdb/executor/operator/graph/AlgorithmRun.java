package io.phenixdb.executor.operator.graph;

import static io.phenixdb.executor.operator.graph.AlgorithmRows.doubles;
import static io.phenixdb.executor.operator.graph.AlgorithmRows.integers;
import static io.phenixdb.executor.operator.graph.AlgorithmRows.longs;

import io.phenixdb.executor.value.Errors;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.batch.VectorColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.index.pgm.analytics.Centrality;
import io.phenixdb.storage.index.pgm.analytics.Clustering;
import io.phenixdb.storage.index.pgm.analytics.Components;
import io.phenixdb.storage.index.pgm.analytics.Cores;
import io.phenixdb.storage.index.pgm.analytics.Distances;
import io.phenixdb.storage.index.pgm.analytics.LabelPropagation;
import io.phenixdb.storage.index.pgm.analytics.Leiden;
import io.phenixdb.storage.index.pgm.analytics.Louvain;
import io.phenixdb.storage.index.pgm.analytics.Node2Vec;
import io.phenixdb.storage.index.pgm.analytics.PageRank;
import io.phenixdb.storage.index.pgm.analytics.WeightedPageRank;
import io.phenixdb.storage.index.pgm.dense.DenseGraph;
import java.util.Arrays;
import java.util.stream.IntStream;

/** One run of an algorithm that returns a row for each vertex of its subgraph. */
final class AlgorithmRun {
  static final double DEFAULT_DAMPING = 0.85;
  private static final int DEFAULT_ITERATIONS = 100;
  private static final int DEFAULT_PROPAGATIONS = 10;
  private static final int DEFAULT_LEIDEN_ITERATIONS = 10;
  private static final double DEFAULT_TOLERANCE = 1e-10;

  private final PhysicalPlan.GraphAlgorithm plan;
  private final AlgorithmArguments arguments;
  private final AlgorithmGraph graph;
  private final VertexRows rows;

  AlgorithmRun(
      PhysicalPlan.GraphAlgorithm plan,
      AlgorithmArguments arguments,
      AlgorithmGraph graph,
      VertexRows rows) {
    this.plan = plan;
    this.arguments = arguments;
    this.graph = graph;
    this.rows = rows;
  }

  BatchCursor rows() {
    DenseGraph dense = graph.dense();
    AlgorithmRows.Results result =
        switch (plan.function()) {
          case "PAGERANK" -> pageRank(dense);
          case "BFS" -> depths(Distances.depths(dense, source(dense)));
          case "SSSP" -> distances(Distances.weighted(dense, graph.weights(dense), source(dense)));
          case "WCC" -> members(dense, Components.weak(dense));
          case "SCC" -> members(dense, Components.strong(dense));
          case "CDLP" ->
              members(
                  dense,
                  LabelPropagation.labels(
                      dense, arguments.count("ITERATIONS", DEFAULT_PROPAGATIONS)));
          case "LCC" -> doubles(Clustering.coefficients(dense));
          case "TRIANGLES" -> longs(Clustering.triangles(dense));
          case "DEGREE" -> degrees(dense);
          case "BETWEENNESS" -> doubles(Centrality.betweenness(dense));
          case "CLOSENESS" -> doubles(Centrality.closeness(dense));
          case "KCORE" -> integers(Cores.numbers(dense));
          case "LOUVAIN" ->
              members(
                  dense,
                  Louvain.communities(
                      dense, graph.weights(dense), arguments.amount("RESOLUTION", 1)));
          case "LEIDEN" ->
              members(
                  dense,
                  Leiden.communities(
                      dense,
                      graph.weights(dense),
                      arguments.amount("RESOLUTION", 1),
                      arguments.count("ITERATIONS", DEFAULT_LEIDEN_ITERATIONS)));
          case "NODE2VEC" -> embeddings(dense);
          default ->
              throw Errors.notSupported(
                  "the graph algorithm " + plan.function() + " is not supported");
        };
    return new AlgorithmRows(rows, dense.vertices(), dense.vertexCount(), result);
  }

  private AlgorithmRows.Results pageRank(DenseGraph dense) {
    double damping = arguments.fraction("DAMPING", DEFAULT_DAMPING);
    int iterations = arguments.count("ITERATIONS", DEFAULT_ITERATIONS);
    // ITERATIONS without TOLERANCE asks for exactly that many.
    boolean exactly = arguments.has("ITERATIONS") && !arguments.has("TOLERANCE");
    double tolerance = exactly ? 0 : arguments.amount("TOLERANCE", DEFAULT_TOLERANCE);
    return doubles(
        graph.isWeighted()
            ? new WeightedPageRank(dense, graph.weights(dense), damping)
                .ranks(iterations, tolerance)
            : PageRank.compute(dense, damping, iterations, tolerance).scores());
  }

  private int source(DenseGraph dense) {
    int source = arguments.source(graph);
    return IntStream.range(0, dense.vertexCount())
        .filter(i -> dense.vertices()[i] == source)
        .findFirst()
        .orElseThrow();
  }

  private AlgorithmRows.Results embeddings(DenseGraph dense) {
    DataType type = plan.columns().getLast().type();
    Node2Vec.Options options =
        new Node2Vec.Options(
            type.precision(),
            arguments.count("WALKS", 10),
            arguments.count("LENGTH", 40),
            arguments.count("WINDOW", 5),
            arguments.number("P", 1),
            arguments.number("Q", 1),
            arguments.integer("SEED", 42));
    return AlgorithmRows.Results.of(
        new VectorColumn(type, Node2Vec.vectors(dense, options), null, dense.vertexCount()));
  }

  private static AlgorithmRows.Results degrees(DenseGraph dense) {
    return (from, count) -> {
      long[] degrees = new long[count];
      Arrays.setAll(degrees, i -> dense.outDegree(from + i));
      return new LongColumn(DataType.BIGINT, degrees, null, count);
    };
  }

  private static AlgorithmRows.Results depths(int[] depths) {
    return (from, count) -> {
      long[] values = new long[count];
      long[] nulls = new long[(count + 63) / 64];
      for (int i = 0; i < count; i++) {
        int depth = depths[from + i];
        values[i] = Math.max(0, depth);
        nulls[i >> 6] |= depth == Distances.UNREACHABLE ? 1L << i : 0;
      }
      return new LongColumn(DataType.INTEGER, values, nulls, count);
    };
  }

  private static AlgorithmRows.Results distances(double[] distances) {
    return (from, count) -> {
      double[] values = Arrays.copyOfRange(distances, from, from + count);
      long[] nulls = new long[(count + 63) / 64];
      for (int i = 0; i < count; i++) {
        if (values[i] == Double.POSITIVE_INFINITY) {
          values[i] = 0;
          nulls[i >> 6] |= 1L << i;
        }
      }
      return new DoubleColumn(DataType.DOUBLE, values, nulls, count);
    };
  }

  /** The identifiers of vertices that stand for others. */
  private AlgorithmRows.Results members(DenseGraph dense, int[] positions) {
    return rows.identifiers(
        row -> dense.vertices()[positions[row]], plan.columns().getLast().type());
  }
}
