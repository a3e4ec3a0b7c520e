package io.phenixdb.sqltests.generator;

import java.util.ArrayList;
import java.util.List;

/**
 * Draws graph patterns over the first two tables. Each has an equivalent in standard SQL for the
 * oracles, so that they do not share the expansion of patterns with the engine.
 */
record Patterns(Grammar grammar, Draw draw) {
  /** An edge between two variables, as a pattern and as the condition of a join. */
  private record Hop(String arrow, String condition) {}

  private Table vertices() {
    return grammar.schema().tables.get(0);
  }

  private Table edges() {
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

  Relation of(Scope scope) {
    return switch (draw.number(0, 14)) {
      case 0 ->
          vertices().has(Table.Trait.POLICY) || edges().has(Table.Trait.POLICY)
              ? fixed(scope)
              : degrees();
      case 1, 2, 3, 4, 5, 6 -> fixed(scope);
      default -> quantified(scope);
    };
  }

  /** Whether an end of an edge refers to a vertex. It is compared in the type of the key. */
  private String refers(String edge, String end, String vertex) {
    String key = key(edges());
    boolean padded =
        vertices().fields().stream()
            .anyMatch(field -> field.name().equals(key) && field.type() == Type.CHAR);
    return (padded ? "rtrim(%s.%s) = %s.%s" : "%s.%s = %s.%s").formatted(edge, end, vertex, key);
  }

  private String touches(String edge, String vertex) {
    return refers(edge, "r0", vertex) + " OR " + refers(edge, "r1", vertex);
  }

  private Hop hop(String from, String edge, String to) {
    String forward = "(" + refers(edge, "r0", from) + " AND " + refers(edge, "r1", to) + ")";
    String backward = "(" + refers(edge, "r1", from) + " AND " + refers(edge, "r0", to) + ")";
    return switch (draw.number(0, 3)) {
      case 0 -> new Hop("<-[{}]-", backward);
      case 1 -> new Hop("-[{}]-", "(" + forward + " OR " + backward + ")");
      default -> new Hop("-[{}]->", forward);
    };
  }

  private static Sql where(Sql condition) {
    return condition.equals(Sql.TRUE) ? Sql.NOTHING : Sql.of(" WHERE {}", condition);
  }

  /** A condition, or TRUE. */
  private Sql condition(int percent, List<Column> columns, Scope scope) {
    Scope own = new Scope(columns, scope.outer(), List.of(), false);
    return !draw.chance(percent)
        ? Sql.TRUE
        : !scope.outer().isEmpty() && draw.chance(50)
            ? grammar.conditions().link(columns, scope.outer(), false)
            : grammar.conditions().of(own, 1);
  }

  /** A chain of up to three edges, which may end at its start. */
  private Relation fixed(Scope scope) {
    String start = draw.alias("v");
    List<Column> columns = new ArrayList<>(vertices().columns(start));
    boolean counted = draw.chance(25);
    Sql first = condition(counted ? 25 : 50, columns, scope);
    List<Sql> pattern = new ArrayList<>(List.of(Sql.of("({}{})", start, where(first))));
    List<Sql> joins = new ArrayList<>(List.of(Sql.of("t0 AS {}", start)));
    int length = draw.number(1, 3);
    boolean cycle = draw.chance(35);
    boolean showsEdges = !cycle && draw.chance(60);
    String from = start;
    String lastEdge = "";
    for (int i = 1; i <= length; i++) {
      boolean closes = cycle && i == length;
      String edge = draw.alias("e");
      String to = closes ? start : draw.alias("v");
      Hop hop = hop(from, edge, to);
      Sql onEdge = condition(15, edges().columns(edge), scope);
      Sql arrow = Sql.of(hop.arrow(), Sql.of("{}{}", edge, where(onEdge)));
      pattern.add(Sql.of("{}({})", arrow, to));
      joins.add(
          Sql.of(
              " JOIN t1 AS {} ON ({}) AND {}",
              edge,
              closes ? hop.condition() : touches(edge, from),
              onEdge));
      if (!closes) {
        joins.add(Sql.of(" JOIN t0 AS {} ON {}", to, hop.condition()));
        columns.addAll(vertices().columns(to));
      }
      columns.addAll(showsEdges ? edges().columns(edge) : List.of());
      from = to;
      lastEdge = edge;
    }
    List<Column> outputs =
        draw.some(
            draw.chance(50)
                ? columns
                : columns.stream()
                    .filter(each -> each.link().equals("t0." + key(edges())))
                    .toList(),
            1,
            3);
    Sql items = Relation.items(outputs.stream().map(Column::sql).toList());
    boolean same = draw.chance(50);
    Sql identity = Sql.of("{}({}, {})", same ? "SAME" : "ALL_DIFFERENT", start, from);
    Sql equality = Sql.of("{}.id {} {}.id", start, same ? "=" : "<>", from);
    if (draw.chance(50)) {
      identity = Sql.of("{} IS {} OF {}", start, same ? "SOURCE" : "DESTINATION", lastEdge);
      equality = Sql.of(refers(lastEdge, same ? "r0" : "r1", start));
    }
    Sql last =
        !cycle && draw.chance(15) ? identity.meaning(equality) : condition(25, columns, scope);
    Sql own =
        Sql.of(
            "SELECT * FROM GRAPH_TABLE (net MATCH {}{} COLUMNS ({}))",
            Sql.joined("", pattern),
            where(last),
            items);
    Sql plain =
        Sql.of("SELECT {} FROM {} WHERE {} AND {}", items, Sql.joined("", joins), first, last);
    return counted
        ? new Relation(
            Sql.of("SELECT count(*) AS c0 FROM ({}) AS matches", own.meaning(plain)),
            List.of(Type.BIGINT))
        : new Relation(own.meaning(plain), outputs.stream().map(Column::type).toList());
  }

  /** A repeated edge. Its equivalent enumerates walks by a recursive query. */
  private Relation quantified(Scope scope) {
    Hop hop = hop("vx", "ve", "vy");
    int least = draw.number(0, 2);
    int most = draw.number(Math.max(1, least), 3);
    String selector = draw.of("", "", "", "ANY SHORTEST", "ALL SHORTEST");
    String mode = draw.of("", "", "TRAIL", "ACYCLIC");
    Sql start = condition(70, vertices().columns("va"), scope);
    Sql end = condition(25, vertices().columns("vb"), scope);
    List<Column> ends = Scope.concat(vertices().columns("vx"), vertices().columns("vy"));
    Sql onEdge = condition(25, edges().columns("ve"), scope);
    Sql onStep =
        draw.chance(30)
            ? grammar.conditions().link(vertices().columns("vx"), vertices().columns("vy"), false)
            : condition(25, ends, Scope.EMPTY);
    Sql arrow = Sql.of(hop.arrow(), Sql.of("ve{}", where(onEdge)));
    Sql path =
        Sql.of(
            "route = {} {} (va{}){}{}(vb{})",
            selector,
            mode,
            where(start),
            onStep.equals(Sql.TRUE) ? arrow : Sql.of("((vx){}(vy) WHERE {})", arrow, onStep),
            "{" + least + "," + most + "}",
            where(end));
    Sql walks =
        Sql.of(
            "WITH RECURSIVE walk (s, d, n, es, vs) AS (SELECT va.id, va.id, 0, ARRAY[-99], ARRAY[va.id] FROM t0 AS va WHERE {}"
                + " UNION ALL SELECT w.s, h.d, w.n + 1, w.es || h.e, w.vs || h.d FROM walk AS w JOIN"
                + " (SELECT vx.id AS s, ve.id AS e, vy.id AS d FROM t0 AS vx JOIN t1 AS ve ON {} JOIN t0 AS vy ON {} WHERE {} AND {}) AS h"
                + " ON h.s = w.d WHERE w.n < {}{})",
            start,
            touches("ve", "vx"),
            hop.condition(),
            onEdge,
            onStep,
            most,
            mode.isEmpty()
                ? ""
                : mode.equals("TRAIL") ? " AND h.e <> ALL (w.es)" : " AND h.d <> ALL (w.vs)");
    Sql found =
        Sql.of(
            "({} SELECT * FROM (SELECT w.*, min(w.n) OVER (PARTITION BY w.s, w.d) AS shortest"
                + " FROM walk AS w JOIN t0 AS vb ON vb.id = w.d WHERE w.n >= {} AND {}) AS paths{}) AS found",
            walks,
            least,
            end,
            selector.isEmpty() ? "" : " WHERE n = shortest");
    Output output = output(selector.startsWith("ANY"));
    Sql own = Sql.of("SELECT * FROM GRAPH_TABLE (net MATCH {} {})", path, output.clauses());
    return new Relation(
        own.meaning(Sql.of(output.query(), found)), List.of(Type.INT, Type.INT, Type.INT));
  }

  /**
   * Three integer columns of paths.
   *
   * @param clauses from ONE ROW PER or COLUMNS on
   * @param query the same over walks with the ends s and d, the length n, and the arrays vs and es;
   *     es begins with -99
   */
  private record Output(String clauses, String query) {}

  /** Any of several shortest paths may be chosen, so only their ends and length are known. */
  private Output output(boolean anyPath) {
    String ends = "COLUMNS (va.id AS c0, vb.id AS c1, %s AS c2)";
    String plain = "SELECT s AS c0, d AS c1, %s AS c2 FROM {}";
    return switch (anyPath ? 0 : draw.number(0, 9)) {
      case 1, 2 ->
          new Output(
              ends.formatted("(array_agg(ve.id ORDER BY ve.id DESC) FILTER (WHERE ve.id <> 2))[1]"),
              plain.formatted(
                  "(SELECT max(id) FROM unnest(es) AS u (id) WHERE id NOT IN (2, -99))"));
      case 3 ->
          new Output(
              ends.formatted("CAST(route #>> '{vertices,1,properties,id}' AS INT)"),
              plain.formatted("vs[2]"));
      case 4 ->
          new Output(
              "ONE ROW PER VERTEX (vi) COLUMNS (va.id AS c0, vi.id AS c1, CAST(ELEMENT_NUMBER(vi) AS INT) AS c2)",
              "SELECT s AS c0, u.v AS c1, CAST(2 * u.i - 1 AS INT) AS c2 FROM {}, unnest(vs) WITH ORDINALITY AS u (v, i)");
      case 5 ->
          new Output(
              "ONE ROW PER STEP (vi, ei, vj) COLUMNS (vi.id AS c0, ei.id AS c1, vj.id AS c2)",
              "SELECT vs[i] AS c0, es[i + 1] AS c1, vs[i + 1] AS c2 FROM {}, generate_series(1, GREATEST(n, 1)) AS g (i)");
      default ->
          new Output(
              ends.formatted("CAST(PATH_LENGTH(route) AS INT)"),
              plain.formatted("n").replace("SELECT", anyPath ? "SELECT DISTINCT" : "SELECT"));
    };
  }

  private Relation degrees() {
    String key = key(edges());
    Sql own =
        Sql.of(
            "SELECT v.id AS c0, CAST(d.degree AS BIGINT) AS c1 FROM TABLE(DEGREE(GRAPH => 'net', DIRECTION => 'OUT')) AS d"
                + " JOIN t0 AS v ON v.{} = d.{}",
            key,
            key);
    Sql plain =
        Sql.of(
            "SELECT v.id AS c0, (SELECT count(*) FROM t1 AS e JOIN t0 AS d ON {} WHERE {}) AS c1 FROM t0 AS v",
            refers("e", "r1", "d"),
            refers("e", "r0", "v"));
    return new Relation(own.meaning(plain), List.of(Type.INT, Type.BIGINT));
  }
}
