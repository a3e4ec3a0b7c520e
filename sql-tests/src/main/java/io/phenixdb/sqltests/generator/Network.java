package io.phenixdb.sqltests.generator;

import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/**
 * The graph over the first two tables, in terms of those tables.
 *
 * <p>A <em>doubled</em> graph has each of them as two element tables, the sides 0 and 1, so every
 * key occurs twice. An edge leads from its own side to the other. The property {@code id} is higher
 * on side 1, and thereby stays unique.
 */
record Network(Grammar grammar, Draw draw) {
  private static final int SIDE_OFFSET = 1000;

  /** An edge between two variables, as a pattern, as a DIRECTION and as a join condition. */
  record Hop(String arrow, String direction, String condition) {}

  Table vertices() {
    return grammar.schema().tables.get(0);
  }

  Table edges() {
    return grammar.schema().tables.get(1);
  }

  /** The column of the vertices that edges refer to. */
  static String key(Table edges) {
    return edges.fields().stream()
        .filter(field -> field.name().equals("r0"))
        .findFirst()
        .orElseThrow()
        .link()
        .substring(3);
  }

  String key() {
    return key(edges());
  }

  boolean isDoubled() {
    return grammar.schema().hasDoubledGraph;
  }

  /** The CREATE statement, with the edges of a table or view. */
  String definition(String edgeRows) {
    String key = key();
    // A query that may teach a graph runs by a second plan, which must give the same answer.
    boolean learns = edgeRows.equals(edges().name()) && edges().fields().size() % 2 == 0;
    String options = learns ? " WITH (PROBABILITY LEARNED)" : "";
    if (!isDoubled()) {
      return "CREATE PROPERTY GRAPH net VERTEX TABLES (t0 KEY (%s)) EDGE TABLES (%s %s)"
          .formatted(key, edgeRows, ends("t0", "t0") + options);
    }
    IntFunction<String> vertices =
        side ->
            "t0 AS side%s KEY (%s) LABEL node %s"
                .formatted(side, key, properties(vertices(), side));
    IntFunction<String> edges =
        side ->
            "%s AS from%s %s LABEL link %s"
                .formatted(
                    edgeRows,
                    side,
                    ends("side" + side, "side" + (1 - side)),
                    properties(edges(), side) + options);
    return "CREATE PROPERTY GRAPH net VERTEX TABLES (%s, %s) EDGE TABLES (%s, %s)"
        .formatted(vertices.apply(0), vertices.apply(1), edges.apply(0), edges.apply(1));
  }

  private String ends(String source, String destination) {
    return "KEY (id) SOURCE KEY (r0) REFERENCES %s (%s) DESTINATION KEY (r1) REFERENCES %s (%s)"
        .formatted(source, key(), destination, key());
  }

  private static String properties(Table table, int side) {
    return "PROPERTIES (" + columns(table, side) + ")";
  }

  private static String columns(Table table, int side) {
    return table.fields().stream()
            .skip(1)
            .map(field -> ", " + field.name())
            .collect(Collectors.joining("", "id + " + side * SIDE_OFFSET + " AS id", ""))
        + (table.has(Table.Trait.POLICY) ? ", secret" : "");
  }

  /** A table or subquery with the properties of all vertices. */
  String vertexRows() {
    return isDoubled() ? bothSides(vertices(), ", " + key() + " AS " + keyColumn()) : "t0";
  }

  /** A table or subquery with the properties of all edges. */
  String edgeRows() {
    return isDoubled() ? bothSides(edges(), "") : "t1";
  }

  private static String bothSides(Table table, String more) {
    IntFunction<String> rows =
        side ->
            "SELECT %s, %s AS side%s FROM %s"
                .formatted(columns(table, side), side, more, table.name());
    return "(" + rows.apply(0) + " UNION ALL " + rows.apply(1) + ")";
  }

  /** The column of {@link #vertexRows} that has the key. */
  String keyColumn() {
    return isDoubled() ? "vertex_key" : key();
  }

  /** The side of an element, if it has one, as the end of a select list. */
  String side(String element) {
    return isDoubled() ? ", " + element + ".side" : "";
  }

  /** Whether a row of an algorithm belongs to a vertex. */
  String describes(String result, String vertex) {
    return "%s.%s = %s.%s".formatted(vertex, keyColumn(), result, key())
        + (isDoubled() ? " AND %s.vertex_table = 'side' || %s.side".formatted(result, vertex) : "");
  }

  /** Whether an end of an edge refers to a vertex. It is compared in the type of the key. */
  String refers(String edge, String end, String vertex) {
    String key = key();
    boolean padded =
        vertices().fields().stream()
            .anyMatch(field -> field.name().equals(key) && field.type() == Type.CHAR);
    String sameKey =
        (padded ? "rtrim(%s.%s) = %s.%s" : "%s.%s = %s.%s")
            .formatted(edge, end, vertex, keyColumn());
    return isDoubled()
        ? "(%s AND %s.side %s %s.side)"
            .formatted(sameKey, edge, end.equals("r0") ? "=" : "<>", vertex)
        : sameKey;
  }

  String touches(String edge, String vertex) {
    return refers(edge, "r0", vertex) + " OR " + refers(edge, "r1", vertex);
  }

  Hop hop(String from, String edge, String to) {
    String forward = "(" + refers(edge, "r0", from) + " AND " + refers(edge, "r1", to) + ")";
    String backward = "(" + refers(edge, "r1", from) + " AND " + refers(edge, "r0", to) + ")";
    return switch (draw.number(0, 3)) {
      case 0 -> new Hop("<-[{}]-", "IN", backward);
      case 1 -> new Hop("-[{}]-", "ANY", "(" + forward + " OR " + backward + ")");
      default -> new Hop("-[{}]->", "OUT", forward);
    };
  }

  /** A condition, or TRUE. */
  Sql condition(int percent, List<Column> columns, Scope scope) {
    Scope own = new Scope(columns, scope.outer(), List.of(), false);
    return !draw.chance(percent)
        ? Sql.TRUE
        : !scope.outer().isEmpty() && draw.chance(50)
            ? grammar.conditions().link(columns, scope.outer(), false)
            : grammar.conditions().of(own, 1);
  }
}
