package io.phenixdb.sqltests.generator;

import java.util.List;

/**
 * Draws calls of the graph algorithms that have exact results, on a filtered subgraph and with a
 * lateral source. Each has an equivalent in standard SQL for the oracles.
 */
record Algorithms(Network net, Draw draw) {
  private static final List<Type> THREE_INTEGERS = List.of(Type.INT, Type.INT, Type.INT);

  /**
   * A part of the graph.
   *
   * @param arguments of an algorithm
   * @param vertices a subquery for the ids and keys of its vertices
   * @param steps a subquery for its edges, from the id s to the id d, with the edge's id e
   */
  private record Subgraph(Sql arguments, Sql vertices, Sql steps) {}

  Relation of(Scope scope) {
    Network.Hop hop = net.hop("vx", "ve", "vy");
    Subgraph graph = subgraph(hop, scope);
    boolean directed = !hop.direction().equals("ANY");
    return switch (draw.number(0, 5)) {
      case 0 -> directed ? degrees(graph) : components(graph);
      case 1 -> similarities(graph);
      case 2, 3 -> distances(graph, "BFS({}, MAX_HOPS => {})", "depth", "1");
      default ->
          distances(
              graph,
              "SSSP({}, WEIGHT => ABS(e.id) % 3, MAX_DISTANCE => {})",
              "distance",
              "ABS(h.e) % 3");
    };
  }

  private Subgraph subgraph(Network.Hop hop, Scope scope) {
    Sql onVertex = net.condition(30, net.vertices().columns("v"), scope);
    Sql onEdge = net.condition(30, net.edges().columns("e"), scope);
    Sql vertices = Sql.of("(SELECT v.id AS n, v.{} FROM t0 AS v WHERE {})", net.key(), onVertex);
    return new Subgraph(
        Sql.of(
            "GRAPH => 'net', DIRECTION => '{}'{}{}",
            hop.direction(),
            argument("VERTEX_WHERE", onVertex),
            argument("EDGE_WHERE", onEdge)),
        vertices,
        Sql.of(
            "(SELECT vx.n AS s, vy.n AS d, ve.id AS e FROM {} AS vx JOIN (SELECT e.id, e.r0, e.r1"
                + " FROM t1 AS e WHERE {}) AS ve ON {} JOIN {} AS vy ON {})",
            vertices,
            onEdge,
            net.touches("ve", "vx"),
            vertices,
            hop.condition()));
  }

  private static Sql argument(String name, Sql condition) {
    return condition.equals(Sql.TRUE) ? Sql.NOTHING : Sql.of(", {} => ({})", name, condition);
  }

  /** The rows r of a call, each with its vertex vb. */
  private Sql results(Sql call) {
    return Sql.of("TABLE({}) AS r, t0 AS vb WHERE vb.{} = r.{}", call, net.key(), net.key());
  }

  /** A query over the rows of a call, for each of a few vertices va. */
  private Sql fromEachSource(Subgraph graph, String value, Sql call) {
    return Sql.of(
        "SELECT va.n AS c0, vb.id AS c1, CAST({} AS INT) AS c2 FROM {} AS va, {}",
        value,
        sources(graph),
        results(call));
  }

  private static Sql sources(Subgraph graph) {
    return Sql.of("(SELECT * FROM {} AS va WHERE va.n < 5)", graph.vertices());
  }

  private Relation degrees(Subgraph graph) {
    Sql own =
        Sql.of(
            "SELECT vb.id AS c0, CAST(r.degree AS BIGINT) AS c1 FROM {}",
            results(Sql.of("DEGREE({})", graph.arguments())));
    Sql plain =
        Sql.of(
            "SELECT vb.n AS c0, count(h.e) AS c1 FROM {} AS vb LEFT JOIN {} AS h ON h.s = vb.n GROUP BY vb.n",
            graph.vertices(),
            graph.steps());
    return new Relation(own.meaning(plain), List.of(Type.INT, Type.BIGINT));
  }

  private Relation distances(Subgraph graph, String call, String column, String weight) {
    int most = draw.number(0, 3);
    Sql arguments = Sql.of("{}, SOURCE => va.{}", graph.arguments(), net.key());
    Sql own = fromEachSource(graph, "r." + column, Sql.of(call, arguments, most));
    Sql plain =
        Sql.of(
            "WITH RECURSIVE walk (s, d, cost) AS (SELECT va.n, va.n, 0 FROM {} AS va"
                + " UNION SELECT w.s, h.d, w.cost + {} FROM walk AS w JOIN {} AS h ON h.s = w.d WHERE w.cost + {} <= {})"
                + " SELECT s AS c0, d AS c1, min(cost) AS c2 FROM walk GROUP BY s, d",
            sources(graph),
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
            "NODE_SIMILARITY({}, SEEDS => ARRAY[va.{}], TOP_K => 100000)",
            graph.arguments(),
            net.key());
    Sql own = fromEachSource(graph, "FLOOR(r.similarity * 840 + 0.0001)", call);
    Sql plain =
        Sql.of(
            "WITH sets AS (SELECT s, d, count(*) OVER (PARTITION BY s) AS size FROM {} AS h GROUP BY s, d)"
                + " SELECT a.s AS c0, b.s AS c1, CAST(840 * count(*) / (a.size + b.size - count(*)) AS INT) AS c2"
                + " FROM {} AS va JOIN sets AS a ON a.s = va.n JOIN sets AS b ON b.d = a.d AND b.s <> a.s"
                + " GROUP BY a.s, b.s, a.size, b.size",
            graph.steps(),
            sources(graph));
    return new Relation(own.meaning(plain), THREE_INTEGERS);
  }

  /** The size of the component of a few vertices. The steps must go in both directions. */
  private Relation components(Subgraph graph) {
    Sql own =
        Sql.of(
            "SELECT * FROM (SELECT vb.id AS c0, count(*) OVER (PARTITION BY r.component) AS c1 FROM {}) AS sizes WHERE c0 < 5",
            results(Sql.of("WCC({})", graph.arguments())));
    Sql plain =
        Sql.of(
            "WITH RECURSIVE walk (s, d) AS (SELECT va.n, va.n FROM {} AS va"
                + " UNION SELECT w.s, h.d FROM walk AS w JOIN {} AS h ON h.s = w.d)"
                + " SELECT s AS c0, count(*) AS c1 FROM walk GROUP BY s",
            sources(graph),
            graph.steps());
    return new Relation(own.meaning(plain), List.of(Type.INT, Type.BIGINT));
  }
}
