package io.phenixdb.sqltests.generator;

/**
 * The part of the graph on which an algorithm runs.
 *
 * @param arguments of an algorithm
 * @param vertices a subquery for the ids n and the keys of its vertices
 * @param steps a subquery for its edges, from the id s to the id d, with the edge's id e
 * @param onVertex the condition on the vertex v
 */
record Subgraph(
    Network net, boolean directed, Sql arguments, Sql vertices, Sql steps, Sql onVertex) {
  static Subgraph draw(Network net, Scope scope) {
    Network.Hop hop = net.hop("vx", "ve", "vy");
    Sql onVertex = net.condition(30, net.vertices().columns("v"), scope);
    Sql onEdge = net.condition(30, net.edges().columns("e"), scope);
    Sql vertices =
        Sql.of(
            "(SELECT v.id AS n, v.{}{} FROM {} AS v WHERE {})",
            net.keyColumn(),
            net.side("v"),
            net.vertexRows(),
            onVertex);
    return new Subgraph(
        net,
        !hop.direction().equals("ANY"),
        Sql.of(
            "GRAPH => 'net', DIRECTION => '{}'{}{}",
            hop.direction(),
            argument("VERTEX_WHERE", onVertex),
            argument("EDGE_WHERE", onEdge)),
        vertices,
        Sql.of(
            "(SELECT vx.n AS s, vy.n AS d, ve.id AS e FROM {} AS vx JOIN (SELECT e.id, e.r0, e.r1{}"
                + " FROM {} AS e WHERE {}) AS ve ON {} JOIN {} AS vy ON {})",
            vertices,
            net.side("e"),
            net.edgeRows(),
            onEdge,
            net.touches("ve", "vx"),
            vertices,
            hop.condition()),
        onVertex);
  }

  private static Sql argument(String name, Sql condition) {
    return condition.equals(Sql.TRUE) ? Sql.NOTHING : Sql.of(", {} => ({})", name, condition);
  }

  /** The rows r of a call, each with its vertex vb. */
  Sql results(Sql call) {
    return Sql.of(
        "TABLE({}) AS r, {} AS vb WHERE {}", call, net.vertexRows(), net.describes("r", "vb"));
  }

  /** A subquery for a few of the vertices. */
  Sql sources() {
    return Sql.of("(SELECT * FROM {} AS va WHERE va.n < 5)", vertices);
  }

  /** What names a source in a call: its key, or with two vertex tables its identifier. */
  String source() {
    return "va." + net.keyColumn();
  }

  /** A query over the rows of a call for each {@link #source}. */
  Sql fromEachSource(String value, Sql call) {
    Sql identified =
        Sql.of(
            "GRAPH_TABLE (net MATCH (v WHERE v.id < 5 AND {}) COLUMNS (v.id AS n, VERTEX_ID(v) AS {}))",
            onVertex,
            net.keyColumn());
    return Sql.of(
        "SELECT va.n AS c0, vb.id AS c1, CAST({} AS INT) AS c2 FROM {} AS va, {}",
        value,
        net.isDoubled() ? identified : sources(),
        results(call));
  }
}
