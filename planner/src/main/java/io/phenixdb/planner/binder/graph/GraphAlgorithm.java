package io.phenixdb.planner.binder.graph;

import io.phenixdb.planner.rewrite.graph.GraphAlgorithmFunction.Column;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.column.type.VectorElement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The graph algorithms that can be called in FROM: their arguments and result columns. */
enum GraphAlgorithm {
  PAGERANK(
      Map.of(
          "DAMPING",
          Argument.FRACTION,
          "ITERATIONS",
          Argument.COUNT,
          "TOLERANCE",
          Argument.AMOUNT,
          "WEIGHT",
          Argument.WEIGHT),
      Result.of("score", DataType.DOUBLE)),
  PERSONALIZED_PAGERANK(
      Map.of(
          "SEEDS", Argument.KEYS,
          "STRENGTHS", Argument.AMOUNTS,
          "WEIGHT", Argument.WEIGHT,
          "DAMPING", Argument.FRACTION,
          "TOLERANCE", Argument.AMOUNT),
      Result.of("score", DataType.DOUBLE)),
  BFS(
      Map.of("SOURCE", Argument.KEY, "MAX_HOPS", Argument.COUNT),
      Result.orNull("depth", DataType.INTEGER)),
  SSSP(
      Map.of("SOURCE", Argument.KEY, "WEIGHT", Argument.WEIGHT, "MAX_DISTANCE", Argument.AMOUNT),
      Result.orNull("distance", DataType.DOUBLE)),
  WCC(Map.of(), Result.vertex("component")),
  SCC(Map.of(), Result.vertex("component")),
  CDLP(Map.of("ITERATIONS", Argument.COUNT), Result.vertex("label")),
  LCC(Map.of(), Result.of("coefficient", DataType.DOUBLE)),
  TRIANGLES(Map.of(), Result.of("triangles", DataType.BIGINT)),
  DEGREE(Map.of(), Result.of("degree", DataType.BIGINT)),
  BETWEENNESS(Map.of(), Result.of("centrality", DataType.DOUBLE)),
  CLOSENESS(Map.of(), Result.of("centrality", DataType.DOUBLE)),
  KCORE(Map.of(), Result.of("core", DataType.INTEGER)),
  LOUVAIN(
      Map.of("WEIGHT", Argument.WEIGHT, "RESOLUTION", Argument.AMOUNT), Result.vertex("community")),
  LEIDEN(
      Map.of(
          "WEIGHT", Argument.WEIGHT, "RESOLUTION", Argument.AMOUNT, "ITERATIONS", Argument.COUNT),
      Result.vertex("community")),
  NODE_SIMILARITY(
      Map.of(
          "SEEDS", Argument.KEYS,
          "METRIC", Argument.METRIC,
          "TOP_K", Argument.COUNT,
          "WEIGHT", Argument.WEIGHT),
      Result.vertex("seed"),
      Result.of("similarity", DataType.DOUBLE)),
  NODE2VEC(
      Map.of(
          "DIMENSIONS", Argument.DIMENSION,
          "WALKS", Argument.COUNT,
          "LENGTH", Argument.COUNT,
          "WINDOW", Argument.COUNT,
          "P", Argument.AMOUNT,
          "Q", Argument.AMOUNT,
          "SEED", Argument.COUNT),
      Result.of("embedding", DataType.vector(64, VectorElement.FLOAT32))),
  SPREAD_ACTIVATION(
      Map.of(
          "SEEDS", Argument.KEYS,
          "STRENGTHS", Argument.AMOUNTS,
          "WEIGHT", Argument.WEIGHT,
          "DECAY", Argument.FRACTION,
          "THRESHOLD", Argument.AMOUNT,
          "MAX_HOPS", Argument.COUNT),
      Result.of("activation", DataType.DOUBLE),
      Result.of("hops", DataType.INTEGER));

  /** What an argument must be. */
  enum Argument {
    /** A number from 0 to 1. */
    FRACTION,
    /** A number of at least 0. */
    AMOUNT,
    /** An array of numbers of at least 0. */
    AMOUNTS,
    /** A whole number of at least 0. */
    COUNT,
    /** The dimension of the result: a literal. */
    DIMENSION,
    /** The key or the identifier of a vertex. */
    KEY,
    /** An array of them. */
    KEYS,
    /** A vertex label, or an array of them. */
    VERTEX_LABELS,
    /** An edge label, or an array of them. */
    EDGE_LABELS,
    /** OUT, IN or ANY. */
    DIRECTION,
    /** JACCARD, OVERLAP or COSINE. */
    METRIC,
    /** A condition on the vertex v or on the edge e. */
    CONDITION,
    /** The name of a numeric edge property, or an expression over the edge e. */
    WEIGHT
  }

  /**
   * A result column.
   *
   * @param type null for the identifier of a vertex
   */
  private record Result(String name, @Nullable DataType type, boolean nullable) {
    static Result of(String name, DataType type) {
      return new Result(name, type, false);
    }

    static Result orNull(String name, DataType type) {
      return new Result(name, type, true);
    }

    static Result vertex(String name) {
      return new Result(name, null, false);
    }
  }

  private final Map<String, Argument> arguments;
  private final List<Result> results;

  GraphAlgorithm(Map<String, Argument> own, Result... results) {
    Map<String, Argument> all = new TreeMap<>(own);
    all.put("VERTEX", Argument.VERTEX_LABELS);
    all.put("EDGE", Argument.EDGE_LABELS);
    all.put("VERTEX_WHERE", Argument.CONDITION);
    all.put("EDGE_WHERE", Argument.CONDITION);
    all.put("DIRECTION", Argument.DIRECTION);
    this.arguments = all;
    this.results = List.of(results);
  }

  /** The algorithm of a name, or null. */
  static @Nullable GraphAlgorithm named(String name) {
    String upper = name.toUpperCase(Locale.ROOT);
    for (GraphAlgorithm algorithm : values()) {
      if (algorithm.name().equals(upper)) {
        return algorithm;
      }
    }
    return null;
  }

  /** What each argument but GRAPH must be, by upper-case name. */
  Map<String, Argument> arguments() {
    return arguments;
  }

  /** The argument that cannot be left out, with an example, or null. */
  @Nullable String required() {
    if (arguments.containsKey("SOURCE")) {
      return "SOURCE => key";
    }
    return arguments.containsKey("SEEDS") && this != NODE_SIMILARITY
        ? "SEEDS => ARRAY[key, ...]"
        : null;
  }

  /** How many columns stand behind those of the vertex's key. */
  int resultCount() {
    return results.size();
  }

  /**
   * The columns behind those of the vertex's key.
   *
   * @param dimension of vectors, or null for the usual one
   */
  List<Column> results(DataType vertexKey, @Nullable Integer dimension) {
    List<Column> columns = new ArrayList<>();
    for (Result result : results) {
      DataType type = result.type() == null ? vertexKey : result.type();
      if (dimension != null && type.kind() == TypeKind.VECTOR) {
        type = DataType.vector(dimension, VectorElement.FLOAT32);
      }
      columns.add(new Column(result.name(), type, result.nullable()));
    }
    return columns;
  }
}
