package io.phenixdb.executor.operator.graph;

import static io.phenixdb.executor.operator.graph.AlgorithmRows.doubles;
import static io.phenixdb.executor.operator.graph.AlgorithmRows.integers;

import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.index.pgm.EdgeSource;
import io.phenixdb.storage.index.pgm.analytics.VertexScores;
import io.phenixdb.storage.index.pgm.local.ActivationSpread;
import io.phenixdb.storage.index.pgm.local.BoundedDistances;
import io.phenixdb.storage.index.pgm.local.NodeSimilarity;
import io.phenixdb.storage.index.pgm.local.PersonalizedPageRank;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** One run of an algorithm that starts from seeds and returns only the vertices that it reaches. */
record LocalAlgorithmRun(
    PhysicalPlan.GraphAlgorithm plan,
    AlgorithmArguments arguments,
    AlgorithmGraph graph,
    VertexRows keys) {
  private static final double DEFAULT_DECAY = 0.5;
  private static final double DEFAULT_THRESHOLD = 0.01;
  private static final int DEFAULT_HOPS = 4;
  private static final double DEFAULT_TOLERANCE = 1e-4;
  private static final int DEFAULT_TOP_K = 10;

  /** The results, or null if the algorithm runs on the whole graph. */
  @Nullable BatchCursor rows() {
    return switch (plan.function()) {
      case "SPREAD_ACTIVATION" -> activation();
      case "PERSONALIZED_PAGERANK" -> pageRank();
      case "NODE_SIMILARITY" -> similarity();
      case "BFS" -> arguments.has("MAX_HOPS") ? depths() : null;
      case "SSSP" -> arguments.has("MAX_DISTANCE") ? distances() : null;
      default -> null;
    };
  }

  private BatchCursor activation() {
    ActivationSpread.Options options =
        new ActivationSpread.Options(
            arguments.fraction("DECAY", DEFAULT_DECAY),
            arguments.amount("THRESHOLD", DEFAULT_THRESHOLD),
            maxHops(DEFAULT_HOPS));
    EdgeSource edges = graph.isWeighted() ? graph.edges() : graph.likelyEdges();
    ActivationSpread.Result result =
        ActivationSpread.compute(edges, arguments.seeds(graph), options, graph.guard());
    return rowsOf(result.vertices(), doubles(result.activations()), integers(result.hops()));
  }

  private int maxHops(int otherwise) {
    return (int) arguments.amount("MAX_HOPS", otherwise);
  }

  private BatchCursor pageRank() {
    VertexScores result =
        PersonalizedPageRank.compute(
            graph.edges(),
            arguments.seeds(graph),
            arguments.fraction("DAMPING", AlgorithmRun.DEFAULT_DAMPING),
            arguments.amount("TOLERANCE", DEFAULT_TOLERANCE),
            graph.guard());
    return rowsOf(result.vertices(), doubles(result.scores()));
  }

  private BatchCursor similarity() {
    NodeSimilarity.Options options =
        new NodeSimilarity.Options(
            arguments.choice("METRIC", NodeSimilarity.Metric.JACCARD),
            graph.isWeighted(),
            arguments.count("TOP_K", DEFAULT_TOP_K),
            graph.reader()::compareVertices);
    int[] seeds = arguments.has("SEEDS") ? arguments.seeds(graph).vertices() : graph.vertices();
    NodeSimilarity.Result result =
        new NodeSimilarity(graph.edges(), graph.reversedEdges(), options, graph.guard()).of(seeds);
    DataType identifier = plan.columns().get(plan.columns().size() - 2).type();
    return rowsOf(
        result.vertices(),
        keys.identifiers(row -> result.seeds()[row], identifier),
        doubles(result.similarities()));
  }

  private BatchCursor depths() {
    VertexScores result =
        BoundedDistances.depths(
            graph.edges(), arguments.source(graph), maxHops(Integer.MAX_VALUE), graph.guard());
    return rowsOf(
        result.vertices(),
        integers(Arrays.stream(result.scores()).mapToInt(depth -> (int) depth).toArray()));
  }

  private BatchCursor distances() {
    double bound = arguments.amount("MAX_DISTANCE", Double.POSITIVE_INFINITY);
    VertexScores result =
        BoundedDistances.weighted(graph.edges(), arguments.source(graph), bound, graph.guard());
    return rowsOf(result.vertices(), doubles(result.scores()));
  }

  private BatchCursor rowsOf(int[] vertices, AlgorithmRows.Results... results) {
    return new AlgorithmRows(keys, vertices, vertices.length, results);
  }
}
