package io.phenixdb.sqltests.generator;

import java.util.List;

/** The graph over the first two tables, in terms of those tables. */
record Network(Grammar grammar, Draw draw) {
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

  /** Whether an end of an edge refers to a vertex. It is compared in the type of the key. */
  String refers(String edge, String end, String vertex) {
    String key = key();
    boolean padded =
        vertices().fields().stream()
            .anyMatch(field -> field.name().equals(key) && field.type() == Type.CHAR);
    return (padded ? "rtrim(%s.%s) = %s.%s" : "%s.%s = %s.%s").formatted(edge, end, vertex, key);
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
