package io.phenixdb.sqltests.generator;

import java.util.ArrayList;
import java.util.List;

/**
 * Draws graph patterns over the first two tables. Each has an equivalent in standard SQL for the
 * oracles, so that they do not share the expansion of patterns with the engine.
 */
record Patterns(Grammar grammar, Draw draw, Network net) {
  Patterns(Grammar grammar, Draw draw) {
    this(grammar, draw, new Network(grammar, draw));
  }

  Relation of(Scope scope) {
    return switch (draw.number(0, 17)) {
      case 0, 7, 8, 9 -> new Algorithms(net, draw).of(withoutHiddenNames(scope));
      case 1, 2, 3, 4, 5, 6 -> fixed(scope);
      default -> quantified(withoutHiddenNames(scope));
    };
  }

  /** Algorithms and quantified patterns all have the same variables, so an inner one hides them. */
  private static Scope withoutHiddenNames(Scope scope) {
    List<Column> visible =
        scope.outer().stream()
            .filter(each ->
                !(each.sql() instanceof Sql.Text name
                    && name.template().matches("(v[a-z]?|e)\\..*")))
            .toList();
    return new Scope(scope.own(), visible, scope.named(), scope.mayFail());
  }

  private static Sql where(Sql condition) {
    return condition.equals(Sql.TRUE) ? Sql.NOTHING : Sql.of(" WHERE {}", condition);
  }

  /** A chain of up to three edges, which may end at its start. */
  private Relation fixed(Scope scope) {
    String start = draw.alias("v");
    List<Column> columns = new ArrayList<>(net.vertices().columns(start));
    boolean counted = draw.chance(25);
    Sql first = net.condition(counted ? 25 : 50, columns, scope);
    List<Sql> pattern = new ArrayList<>(List.of(Sql.of("({}{})", start, where(first))));
    List<Sql> joins = new ArrayList<>(List.of(Sql.of("{} AS {}", net.vertexRows(), start)));
    int length = draw.number(1, 3);
    boolean cycle = draw.chance(35);
    boolean showsEdges = !cycle && draw.chance(60);
    String from = start;
    String lastEdge = "";
    for (int i = 1; i <= length; i++) {
      boolean closes = cycle && i == length;
      String edge = draw.alias("e");
      String to = closes ? start : draw.alias("v");
      Network.Hop hop = net.hop(from, edge, to);
      Sql onEdge = net.condition(15, net.edges().columns(edge), scope);
      Sql arrow = Sql.of(hop.arrow(), Sql.of("{}{}", edge, where(onEdge)));
      pattern.add(Sql.of("{}({})", arrow, to));
      joins.add(
          Sql.of(
              " JOIN {} AS {} ON ({}) AND {}",
              net.edgeRows(),
              edge,
              closes ? hop.condition() : net.touches(edge, from),
              onEdge));
      if (!closes) {
        joins.add(Sql.of(" JOIN {} AS {} ON {}", net.vertexRows(), to, hop.condition()));
        columns.addAll(net.vertices().columns(to));
      }
      columns.addAll(showsEdges ? net.edges().columns(edge) : List.of());
      from = to;
      lastEdge = edge;
    }
    List<Column> outputs =
        draw.some(
            draw.chance(50)
                ? columns
                : columns.stream().filter(each -> each.link().equals("t0." + net.key())).toList(),
            1,
            3);
    Sql items = Relation.items(outputs.stream().map(Column::sql).toList());
    boolean same = draw.chance(50);
    Sql identity = Sql.of("{}({}, {})", same ? "SAME" : "ALL_DIFFERENT", start, from);
    Sql equality = Sql.of("{}.id {} {}.id", start, same ? "=" : "<>", from);
    if (draw.chance(50)) {
      identity = Sql.of("{} IS {} OF {}", start, same ? "SOURCE" : "DESTINATION", lastEdge);
      equality = Sql.of(net.refers(lastEdge, same ? "r0" : "r1", start));
    }
    Sql last =
        !cycle && draw.chance(15) ? identity.meaning(equality) : net.condition(25, columns, scope);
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
    Network.Hop hop = net.hop("vx", "ve", "vy");
    int least = draw.number(0, 2);
    int most = draw.number(Math.max(1, least), 3);
    String selector = draw.of("", "", "", "ANY SHORTEST", "ALL SHORTEST", "ANY CHEAPEST");
    boolean cheapest = selector.endsWith("CHEAPEST");
    String cost = cheapest ? "ABS(ve.id) % 3" : "1";
    boolean ascending = draw.chance(20);
    String mode = draw.of("", "", "TRAIL", "ACYCLIC");
    Sql start = net.condition(70, net.vertices().columns("va"), scope);
    Sql end = net.condition(25, net.vertices().columns("vb"), scope);
    List<Column> ends = Scope.concat(net.vertices().columns("vx"), net.vertices().columns("vy"));
    Sql onEdge = net.condition(25, net.edges().columns("ve"), scope);
    Sql onStep =
        draw.chance(30)
            ? grammar
                .conditions()
                .link(net.vertices().columns("vx"), net.vertices().columns("vy"), false)
            : net.condition(25, ends, Scope.EMPTY);
    String rising =
        draw.of(
            "ve.id > COALESCE(PREV(ve.id), -99)", "(PREV(ve.id) IS NULL OR ve.id > PREV(ve.id))");
    Sql filter = ascending ? Sql.of("({}) AND {}", onEdge, rising) : onEdge;
    Sql arrow =
        Sql.of(hop.arrow(), Sql.of("ve{}{}", where(filter), cheapest ? " COST " + cost : ""));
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
            "WITH RECURSIVE walk (s, d, n, cost, es, vs) AS (SELECT va.id, va.id, 0, 0, ARRAY[-99], ARRAY[va.id] FROM {} AS va WHERE {}"
                + " UNION ALL SELECT w.s, h.d, w.n + 1, w.cost + h.cost, w.es || h.e, w.vs || h.d FROM walk AS w JOIN"
                + " (SELECT vx.id AS s, ve.id AS e, vy.id AS d, {} AS cost FROM {} AS vx JOIN {} AS ve ON {} JOIN {} AS vy ON {} WHERE {} AND {}) AS h"
                + " ON h.s = w.d WHERE w.n < {}{}{})",
            net.vertexRows(),
            start,
            cost,
            net.vertexRows(),
            net.edgeRows(),
            net.touches("ve", "vx"),
            net.vertexRows(),
            hop.condition(),
            onEdge,
            onStep,
            most,
            ascending ? " AND h.e > w.es[w.n + 1]" : "",
            mode.isEmpty()
                ? ""
                : mode.equals("TRAIL") ? " AND h.e <> ALL (w.es)" : " AND h.d <> ALL (w.vs)");
    Sql found =
        Sql.of(
            "({} SELECT * FROM (SELECT w.*, min(w.cost) OVER (PARTITION BY w.s, w.d) AS best"
                + " FROM walk AS w JOIN {} AS vb ON vb.id = w.d WHERE w.n >= {} AND {}) AS paths{}) AS found",
            walks,
            net.vertexRows(),
            least,
            end,
            selector.isEmpty() ? "" : " WHERE cost = best");
    Output output = output(selector.startsWith("ANY"), cheapest ? "TOTAL_COST" : "PATH_LENGTH");
    Sql own = Sql.of("SELECT * FROM GRAPH_TABLE (net MATCH {} {})", path, output.clauses());
    return new Relation(
        own.meaning(Sql.of(output.query(), found)), List.of(Type.INT, Type.INT, Type.INT));
  }

  /**
   * Three integer columns of paths.
   *
   * @param clauses from ONE ROW PER or COLUMNS on
   * @param query the same over walks with the ends s and d, the length n, the cost, and the arrays
   *     vs and es; es begins with -99
   */
  private record Output(String clauses, String query) {}

  /** Any of several best paths may be chosen, so only their ends and cost are known. */
  private Output output(boolean anyPath, String measure) {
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
              ends.formatted("CAST(" + measure + "(route) AS INT)"),
              plain.formatted("cost").replace("SELECT", anyPath ? "SELECT DISTINCT" : "SELECT"));
    };
  }
}
