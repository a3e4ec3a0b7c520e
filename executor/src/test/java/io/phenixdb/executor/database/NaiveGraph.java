package io.phenixdb.executor.database;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.DoubleBinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Graph algorithms by their definitions, over a list of edges. An oracle for tests. */
record NaiveGraph(List<String> vertices, List<Edge> edges) {

  record Edge(String source, String destination, double weight) {}

  /** The graph whose edges are those followed in a direction. A self loop is followed once. */
  NaiveGraph directed(String direction) {
    List<Edge> followed = new ArrayList<>();
    for (Edge edge : edges) {
      if (!direction.equals("IN")) {
        followed.add(edge);
      }
      if (direction.equals("IN")
          || (direction.equals("ANY") && !edge.source().equals(edge.destination()))) {
        followed.add(new Edge(edge.destination(), edge.source(), edge.weight()));
      }
    }
    return new NaiveGraph(vertices, followed);
  }

  private List<Edge> leaving(String vertex) {
    return edges.stream().filter(edge -> edge.source().equals(vertex)).toList();
  }

  /** Power iteration. A walk restarts at the given vertices, in proportion to their numbers. */
  Map<String, Double> pageRank(Map<String, Double> restarts, double damping) {
    double sum = restarts.values().stream().mapToDouble(Double::doubleValue).sum();
    Map<String, List<Edge>> leaving =
        vertices.stream().collect(Collectors.toMap(vertex -> vertex, this::leaving));
    Map<String, Double> ranks = new TreeMap<>();
    restarts.forEach((vertex, strength) -> ranks.put(vertex, strength / sum));
    for (int i = 0; i < 100; i++) {
      Map<String, Double> next = new HashMap<>();
      ranks.forEach((vertex, rank) -> {
        List<Edge> own = leaving.getOrDefault(vertex, List.of());
        double total = own.stream().mapToDouble(Edge::weight).sum();
        double restarting = total == 0 ? rank : rank * (1 - damping);
        restarts.forEach(
            (seed, strength) -> next.merge(seed, restarting * strength / sum, Double::sum));
        own.stream()
            .filter(edge -> edge.weight() > 0)
            .forEach(edge ->
                next.merge(
                    edge.destination(), rank * damping * edge.weight() / total, Double::sum));
      });
      ranks.clear();
      ranks.putAll(next);
    }
    return ranks;
  }

  /** Bellman and Ford's algorithm. */
  Map<String, Double> distances(String source, double bound) {
    Map<String, Double> distances = new TreeMap<>(Map.of(source, 0.0));
    for (int i = 0; i < vertices.size(); i++) {
      for (Edge edge : edges) {
        if (distances.get(edge.source()) instanceof Double before
            && before + edge.weight() <= bound) {
          distances.merge(edge.destination(), before + edge.weight(), Math::min);
        }
      }
    }
    return distances;
  }

  Map<String, Double> activations(Map<String, Double> seeds, double threshold, int hops) {
    Map<String, Double> activations = new TreeMap<>(seeds);
    Set<String> fired = new HashSet<>();
    for (int hop = 0; hop < hops; hop++) {
      for (Map.Entry<String, Double> vertex : Map.copyOf(activations).entrySet()) {
        if ((hop == 0 || vertex.getValue() >= threshold) && fired.add(vertex.getKey())) {
          List<Edge> own = leaving(vertex.getKey());
          double total = own.stream().mapToDouble(Edge::weight).sum();
          own.stream()
              .filter(edge -> edge.weight() > 0)
              .forEach(edge ->
                  activations.merge(
                      edge.destination(),
                      vertex.getValue() / 2 * edge.weight() / total,
                      Double::sum));
        }
      }
    }
    activations.values().removeIf(activation -> activation < threshold);
    return activations;
  }

  /** The similarities above 0 of a vertex to all others. */
  Map<String, Double> similarities(String seed, String metric, boolean weighted) {
    Map<String, Double> similarities = new TreeMap<>();
    double[] a = vector(seed, weighted);
    for (String other : vertices) {
      double[] b = vector(other, weighted);
      double minima = sum(a, b, Math::min);
      if (minima > 0 && !other.equals(seed)) {
        DoubleBinaryOperator product = (x, y) -> x * y;
        similarities.put(
            other,
            switch (metric) {
              case "JACCARD" -> minima / sum(a, b, Math::max);
              case "OVERLAP" -> minima / Math.min(Arrays.stream(a).sum(), Arrays.stream(b).sum());
              default -> sum(a, b, product) / Math.sqrt(sum(a, a, product) * sum(b, b, product));
            });
      }
    }
    return similarities;
  }

  private double[] vector(String vertex, boolean weighted) {
    double[] vector = new double[vertices.size()];
    for (Edge edge : leaving(vertex)) {
      int place = vertices.indexOf(edge.destination());
      vector[place] = weighted ? vector[place] + edge.weight() : 1;
    }
    return vector;
  }

  private static double sum(double[] a, double[] b, DoubleBinaryOperator term) {
    return IntStream.range(0, a.length).mapToDouble(i -> term.applyAsDouble(a[i], b[i])).sum();
  }
}
