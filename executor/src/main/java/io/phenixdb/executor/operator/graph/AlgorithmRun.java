package io.phenixdb.executor.operator.graph;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.batch.VectorColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.read.GraphReader;
import io.phenixdb.storage.index.pgm.SearchGuard;
import io.phenixdb.storage.index.pgm.Seeds;
import io.phenixdb.storage.index.pgm.SpreadActivation;
import io.phenixdb.storage.index.pgm.analytics.Centrality;
import io.phenixdb.storage.index.pgm.analytics.Clustering;
import io.phenixdb.storage.index.pgm.analytics.Components;
import io.phenixdb.storage.index.pgm.analytics.Cores;
import io.phenixdb.storage.index.pgm.analytics.Distances;
import io.phenixdb.storage.index.pgm.analytics.LabelPropagation;
import io.phenixdb.storage.index.pgm.analytics.Louvain;
import io.phenixdb.storage.index.pgm.analytics.Node2Vec;
import io.phenixdb.storage.index.pgm.analytics.PageRank;
import io.phenixdb.storage.index.pgm.dense.DenseActivationSpread;
import io.phenixdb.storage.index.pgm.dense.DenseGraph;
import java.util.Arrays;

/** One run of a graph algorithm: arguments to rows. */
final class AlgorithmRun {
  private static final double DEFAULT_DAMPING = 0.85;
  private static final long DEFAULT_ITERATIONS = 100;
  private static final long DEFAULT_PROPAGATIONS = 10;
  private static final long MAX_ITERATIONS = 1_000_000;
  private static final double DEFAULT_TOLERANCE = 1e-10;
  private static final double DEFAULT_DECAY = 0.5;
  private static final double DEFAULT_THRESHOLD = 0.01;
  private static final long DEFAULT_HOPS = 4;

  private final PhysicalPlan.GraphAlgorithm plan;
  private final AlgorithmArguments arguments;
  private final ExecutionContext context;
  private final GraphReader graph;
  private final VertexRows rows;
  private final SearchGuard guard;

  AlgorithmRun(
      PhysicalPlan.GraphAlgorithm plan,
      AlgorithmArguments arguments,
      ExecutionContext context,
      SearchGuard guard) {
    this.plan = plan;
    this.arguments = arguments;
    this.context = context;
    this.graph = context.transaction().read(plan.graph());
    this.rows = new VertexRows(plan, graph, context);
    this.guard = guard;
  }

  BatchCursor rows() {
    if (plan.function().equals("SPREAD_ACTIVATION")) {
      return spreadActivation();
    }
    boolean weighted = arguments.has("WEIGHT");
    DenseGraph dense = graph.dense(arguments.edges(), arguments.vertexTables(), weighted, guard);
    AlgorithmRows.Results result =
        switch (plan.function()) {
          case "PAGERANK" -> pageRank(dense);
          case "BFS" -> depths(Distances.depths(dense, source(dense)));
          case "SSSP" -> distances(Distances.weighted(dense, weights(dense), source(dense)));
          case "WCC" -> members(dense, Components.weak(dense));
          case "SCC" -> members(dense, Components.strong(dense));
          case "CDLP" ->
              members(dense, LabelPropagation.labels(dense, iterations(DEFAULT_PROPAGATIONS)));
          case "LCC" -> doubles(Clustering.coefficients(dense));
          case "TRIANGLES" -> longs(Clustering.triangles(dense));
          case "DEGREE" -> degrees(dense);
          case "BETWEENNESS" -> doubles(Centrality.betweenness(dense));
          case "CLOSENESS" -> doubles(Centrality.closeness(dense));
          case "KCORE" -> integers(Cores.numbers(dense));
          case "LOUVAIN" ->
              members(
                  dense,
                  Louvain.communities(dense, weights(dense), arguments.number("RESOLUTION", 1)));
          case "NODE2VEC" -> embeddings(dense);
          default ->
              throw Errors.notSupported(
                  "the graph algorithm " + plan.function() + " is not supported");
        };
    return new AlgorithmRows(rows, dense.vertices(), dense.vertexCount(), result);
  }

  private AlgorithmRows.Results pageRank(DenseGraph dense) {
    double damping = arguments.number("DAMPING", DEFAULT_DAMPING);
    if (!(damping >= 0 && damping <= 1)) {
      throw Errors.invalidArgument("DAMPING is " + damping + ", it must be between 0 and 1");
    }
    // Iterations alone are made as defined; otherwise the ranks that they approach are wanted.
    boolean exactly = arguments.has("ITERATIONS") && !arguments.has("TOLERANCE");
    double tolerance = exactly ? 0 : arguments.number("TOLERANCE", DEFAULT_TOLERANCE);
    return doubles(
        PageRank.compute(dense, damping, iterations(DEFAULT_ITERATIONS), tolerance).scores());
  }

  private int iterations(long otherwise) {
    return count("ITERATIONS", otherwise);
  }

  private int source(DenseGraph dense) {
    int source = arguments.source(graph);
    for (int i = 0; i < dense.vertexCount(); i++) {
      if (dense.vertices()[i] == source) {
        return i;
      }
    }
    throw Errors.invalidArgument("SOURCE is no vertex of a label of VERTEX");
  }

  private double[] weights(DenseGraph dense) {
    String property = arguments.text("WEIGHT");
    if (property != null) {
      return new EdgeWeights(plan.graph(), context.statistics(plan), context).of(dense, property);
    }
    double[] ones = new double[dense.edgeCount()];
    Arrays.fill(ones, 1);
    return ones;
  }

  private double[] likelihoods(DenseGraph dense) {
    double[] weights = weights(dense);
    if (Arrays.stream(weights).anyMatch(weight -> weight < 0 || Double.isInfinite(weight))) {
      throw Errors.invalidArgument("WEIGHT of SPREAD_ACTIVATION must be finite and not negative");
    }
    return weights;
  }

  /** The seeds by their places in the graph, whose vertices are in any order. */
  private static Seeds places(DenseGraph dense, Seeds seeds) {
    int[] places = new int[seeds.vertices().length];
    Arrays.fill(places, -1);
    for (int i = 0; i < dense.vertexCount(); i++) {
      int seed = Arrays.binarySearch(seeds.vertices(), dense.vertices()[i]);
      if (seed >= 0) {
        places[seed] = i;
      }
    }
    return seeds.renumbered(vertex -> places[Arrays.binarySearch(seeds.vertices(), vertex)]);
  }

  private AlgorithmRows.Results embeddings(DenseGraph dense) {
    DataType type = plan.columns().getLast().type();
    Node2Vec.Options options =
        new Node2Vec.Options(
            type.precision(),
            count("WALKS", 10),
            count("LENGTH", 40),
            count("WINDOW", 5),
            arguments.number("P", 1),
            arguments.number("Q", 1),
            arguments.integer("SEED", 42));
    return AlgorithmRows.Results.of(
        new VectorColumn(type, Node2Vec.vectors(dense, options), null, dense.vertexCount()));
  }

  private int count(String name, long otherwise) {
    long count = arguments.integer(name, otherwise);
    if (count < 1 || count > MAX_ITERATIONS) {
      throw Errors.invalidArgument(
          name + " is " + count + ", it must be between 1 and " + MAX_ITERATIONS);
    }
    return (int) count;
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

  private static AlgorithmRows.Results doubles(double[] values) {
    return (from, count) ->
        new DoubleColumn(
            DataType.DOUBLE, Arrays.copyOfRange(values, from, from + count), null, count);
  }

  private static AlgorithmRows.Results longs(long[] values) {
    return (from, count) ->
        new LongColumn(
            DataType.BIGINT, Arrays.copyOfRange(values, from, from + count), null, count);
  }

  private static AlgorithmRows.Results integers(int[] values) {
    return (from, count) -> {
      long[] part = new long[count];
      Arrays.setAll(part, i -> values[from + i]);
      return new LongColumn(DataType.INTEGER, part, null, count);
    };
  }

  /** The keys of vertices that stand for others. */
  private AlgorithmRows.Results members(DenseGraph dense, int[] positions) {
    return (from, count) -> {
      int[] vertices = new int[count];
      Arrays.setAll(vertices, i -> dense.vertices()[positions[from + i]]);
      return rows.keys(vertices, plan.columns().getLast().type());
    };
  }

  private BatchCursor spreadActivation() {
    double decay = arguments.number("DECAY", DEFAULT_DECAY);
    double threshold = arguments.number("THRESHOLD", DEFAULT_THRESHOLD);
    long hops = arguments.integer("MAX_HOPS", DEFAULT_HOPS);
    if (!(decay >= 0 && decay <= 1) || !(threshold >= 0) || hops < 0) {
      throw Errors.invalidArgument(
          "DECAY is "
              + decay
              + ", THRESHOLD "
              + threshold
              + ", MAX_HOPS "
              + hops
              + ": the decay must be between 0 and 1, the others must not be negative");
    }
    Seeds seeds = arguments.seeds(graph);
    int maxHops = (int) Math.min(hops, Integer.MAX_VALUE);
    SpreadActivation.Result result;
    if (arguments.has("WEIGHT")) {
      DenseGraph dense = graph.dense(arguments.edges(), arguments.vertexTables(), true, guard);
      result =
          DenseActivationSpread.compute(
              dense, likelihoods(dense), places(dense, seeds), decay, threshold, maxHops);
    } else {
      SpreadActivation.Request request =
          new SpreadActivation.Request(
              seeds, decay, threshold, maxHops, context.statementStart().toEpochMilli());
      result = graph.spreadActivation(arguments.edges(), request, guard);
    }
    int count = result.count();
    return new AlgorithmRows(
        rows, result.vertices(), count, doubles(result.activations()), integers(result.hops()));
  }
}
