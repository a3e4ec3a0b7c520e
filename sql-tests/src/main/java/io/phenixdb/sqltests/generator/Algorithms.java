package io.phenixdb.sqltests.generator;

import java.util.List;

/**
 * Draws calls of the graph algorithms that have exact results, on a filtered subgraph and with a
 * lateral source. Each has an equivalent in standard SQL for the oracles.
 */
record Algorithms(Network net, Draw draw) {
  private static final List<Type> THREE_INTEGERS = List.of(Type.INT, Type.INT, Type.INT);

  Relation of(Scope scope) {
    Subgraph graph = Subgraph.draw(net, scope);
    return switch (draw.number(0, 8)) {
      case 0, 6 -> graph.directed() ? degrees(graph) : components(graph);
      case 1 -> similarities(graph);
      case 2, 3 -> distances(graph, "BFS({}, MAX_HOPS => {})", "depth", "1");
      case 7 -> new PageRanks(graph, draw).whole();
      case 8 -> new PageRanks(graph, draw).personalized();
      default ->
          distances(
              graph,
              "SSSP({}, WEIGHT => ABS(e.id) % 3, MAX_DISTANCE => {})",
              "distance",
              "ABS(h.e) % 3");
    };
  }

  private Relation degrees(Subgraph graph) {
    Sql own =
        Sql.of(
            "SELECT vb.id AS c0, CAST(r.degree AS BIGINT) AS c1 FROM {}",
            graph.results(Sql.of("DEGREE({})", graph.arguments())));
    Sql plain =
        Sql.of(
            "SELECT vb.n AS c0, count(h.e) AS c1 FROM {} AS vb LEFT JOIN {} AS h ON h.s = vb.n GROUP BY vb.n",
            graph.vertices(),
            graph.steps());
    return new Relation(own.meaning(plain), List.of(Type.INT, Type.BIGINT));
  }

  private Relation distances(Subgraph graph, String call, String column, String weight) {
    int most = draw.number(0, 3);
    Sql arguments = Sql.of("{}, SOURCE => {}", graph.arguments(), graph.source());
    Sql own = graph.fromEachSource("r." + column, Sql.of(call, arguments, most));
    Sql plain =
        Sql.of(
            "WITH RECURSIVE walk (s, d, cost) AS (SELECT va.n, va.n, 0 FROM {} AS va"
                + " UNION SELECT w.s, h.d, w.cost + {} FROM walk AS w JOIN {} AS h ON h.s = w.d WHERE w.cost + {} <= {})"
                + " SELECT s AS c0, d AS c1, min(cost) AS c2 FROM walk GROUP BY s, d",
            graph.sources(),
            weight,
            graph.steps(),
            weight,
            most);
    return new Relation(own.meaning(plain), THREE_INTEGERS);
  }

  /** Jaccard's coefficient, scaled so that small fractions are integers. */
  private Relation similarities(Subgraph graph) {
    Sql call =
        Sql.of(
            "NODE_SIMILARITY({}, SEEDS => ARRAY[{}], TOP_K => 100000)",
            graph.arguments(),
            graph.source());
    Sql own = graph.fromEachSource("FLOOR(r.similarity * 840 + 0.0001)", call);
    Sql plain =
        Sql.of(
            "WITH sets AS (SELECT s, d, count(*) OVER (PARTITION BY s) AS size FROM {} AS h GROUP BY s, d)"
                + " SELECT a.s AS c0, b.s AS c1, CAST(840 * count(*) / (a.size + b.size - count(*)) AS INT) AS c2"
                + " FROM {} AS va JOIN sets AS a ON a.s = va.n JOIN sets AS b ON b.d = a.d AND b.s <> a.s"
                + " GROUP BY a.s, b.s, a.size, b.size",
            graph.steps(),
            graph.sources());
    return new Relation(own.meaning(plain), THREE_INTEGERS);
  }

  /**
   * The size of the component of a few vertices. The steps must go in both directions. At a tiny
   * resolution, every edge joins two communities, which are therefore the components.
   */
  private Relation components(Subgraph graph) {
    String name = draw.of("WCC", "SCC", "LEIDEN", "LEIDEN", "LOUVAIN");
    boolean communities = name.startsWith("L");
    Sql call =
        Sql.of("{}({}{})", name, graph.arguments(), communities ? ", RESOLUTION => 1e-9" : "");
    Sql own =
        Sql.of(
            "SELECT * FROM (SELECT vb.id AS c0, count(*) OVER (PARTITION BY r.{}) AS c1 FROM {}) AS sizes WHERE c0 < 5",
            communities ? "community" : "component",
            graph.results(call));
    Sql plain =
        Sql.of(
            "WITH RECURSIVE walk (s, d) AS (SELECT va.n, va.n FROM {} AS va"
                + " UNION SELECT w.s, h.d FROM walk AS w JOIN {} AS h ON h.s = w.d)"
                + " SELECT s AS c0, count(*) AS c1 FROM walk GROUP BY s",
            graph.sources(),
            graph.steps());
    return new Relation(own.meaning(plain), List.of(Type.INT, Type.BIGINT));
  }
}
