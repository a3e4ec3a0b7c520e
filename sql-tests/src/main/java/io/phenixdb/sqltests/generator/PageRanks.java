package io.phenixdb.sqltests.generator;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Draws calls of PageRank, whose few iterations the oracles compute by joins. Scores are compared
 * to four decimal places.
 */
record PageRanks(Subgraph graph, Draw draw) {
  /** The offset keeps the simple fractions of a small graph away from the steps of FLOOR. */
  private static final String ROUNDED = "FLOOR(%s * 10000 + 0.000137)";

  /** With a damping of 0.5, no vertex has this much left after three rounds. */
  private static final String TOLERANCE = "0.30137";

  /** An argument for the weights, and a named query with the share of each step in its source. */
  private record Moves(String argument, Sql definition) {}

  private Moves moves() {
    boolean weighted = draw.chance(50);
    return new Moves(
        weighted ? ", WEIGHT => ABS(e.id) % 3" : "",
        Sql.of(
            "moves AS (SELECT s, d, CAST(w AS DOUBLE PRECISION) / sum(w) OVER (PARTITION BY s) AS share"
                + " FROM (SELECT s, d, {} AS w FROM {} AS h) AS h WHERE w > 0)",
            weighted ? "ABS(e) % 3" : "1",
            graph.steps()));
  }

  Relation whole() {
    Moves moves = moves();
    int iterations = draw.number(1, 2);
    Sql call =
        Sql.of(
            "PAGERANK({}{}, DAMPING => 0.5, ITERATIONS => {})",
            graph.arguments(),
            moves.argument(),
            iterations);
    Sql own =
        Sql.of(
            "SELECT vb.id AS c0, CAST({} AS INT) AS c1 FROM {}",
            ROUNDED.formatted("r.score"),
            graph.results(call));
    String iteration =
        ", rank%2$d AS (SELECT v, sum(x) / 2 AS x FROM (SELECT v, x FROM rank0"
            + " UNION ALL SELECT m.d, r.x * m.share FROM rank%1$d AS r JOIN moves AS m ON m.s = r.v"
            + " UNION ALL SELECT a.v, a.x * lost.x FROM rank0 AS a, (SELECT sum(x) AS x FROM rank%1$d"
            + " WHERE v NOT IN (SELECT s FROM moves)) AS lost) AS parts GROUP BY v)";
    Sql plain =
        Sql.of(
            "WITH {}, rank0 AS (SELECT n AS v, CAST(1 AS DOUBLE PRECISION) / count(*) OVER () AS x FROM {} AS vb){}"
                + " SELECT v AS c0, CAST({} AS INT) AS c1 FROM rank{}",
            moves.definition(),
            graph.vertices(),
            repeated(iteration, iterations),
            ROUNDED.formatted("x"),
            iterations);
    return new Relation(own.meaning(plain), List.of(Type.INT, Type.INT));
  }

  /** A vertex keeps half of the rank that it passes on, and in the end half of the rest. */
  Relation personalized() {
    Moves moves = moves();
    Sql call =
        Sql.of(
            "PERSONALIZED_PAGERANK({}{}, SEEDS => ARRAY[{}], DAMPING => 0.5, TOLERANCE => {})",
            graph.arguments(),
            moves.argument(),
            graph.source(),
            TOLERANCE);
    String round =
        ", push%2$d AS (SELECT seed, v, sum(kept) AS kept, sum(rest) AS rest FROM ("
            + "SELECT seed, v, kept + CASE WHEN rest < # THEN 0 ELSE rest / 2 END AS kept,"
            + " CASE WHEN rest < # THEN rest ELSE 0 END AS rest FROM push%1$d"
            + " UNION ALL SELECT p.seed, COALESCE(m.d, p.seed), 0, p.rest / 2 * COALESCE(m.share, 1)"
            + " FROM push%1$d AS p LEFT JOIN moves AS m ON m.s = p.v WHERE p.rest >= #) AS parts GROUP BY seed, v)";
    Sql plain =
        Sql.of(
            "WITH {}, push0 AS (SELECT n AS seed, n AS v, CAST(0 AS DOUBLE PRECISION) AS kept,"
                + " CAST(1 AS DOUBLE PRECISION) AS rest FROM {} AS va){}"
                + " SELECT seed AS c0, v AS c1, CAST({} AS INT) AS c2 FROM push3",
            moves.definition(),
            graph.sources(),
            repeated(round.replace("#", TOLERANCE), 3),
            ROUNDED.formatted("(kept + rest / 2)"));
    return new Relation(
        graph.fromEachSource(ROUNDED.formatted("r.score"), call).meaning(plain),
        List.of(Type.INT, Type.INT, Type.INT));
  }

  /** A template for each number from 1 on, with the previous number as its first argument. */
  private static String repeated(String template, int times) {
    return IntStream.range(0, times)
        .mapToObj(i -> template.formatted(i, i + 1))
        .collect(Collectors.joining());
  }
}
