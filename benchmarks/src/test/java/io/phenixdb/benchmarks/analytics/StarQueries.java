package io.phenixdb.benchmarks.analytics;

import java.util.List;
import java.util.Random;

/** Random joins and aggregations over a star schema, which is large enough for parallel plans. */
final class StarQueries {
  static final List<String> TABLES =
      List.of(
          """
          CREATE TABLE sale AS SELECT i AS id, NULLIF(i / 100, 17) AS day, NULLIF(i * 7919 % 5003, 7) AS item,
            i * 31 % 20011 * CAST(1000003 AS BIGINT) AS ticket, NULLIF(i * i % 97, 3) - 40 AS amount,
            'k' || CAST(NULLIF(i % 7, 2) AS VARCHAR) AS kind,
            TIMESTAMP '1969-11-20 00:00:00' + NULLIF(i * 131 % 60007, 9) * INTERVAL '7 minutes' AS sold
          FROM (SELECT CAST(n AS BIGINT) AS i FROM generate_series(1, 60000) AS s (n)) AS t\
          """,
          """
          CREATE TABLE item AS SELECT NULLIF(i % 4800, 11) AS id, NULLIF(i % 53, 5) AS n,
            'name ' || CAST(NULLIF(i % 3001, 5) AS VARCHAR) AS name, 'c' || CAST(i % 11 AS VARCHAR) AS class
          FROM (SELECT CAST(n AS BIGINT) AS i FROM generate_series(1, 5000) AS s (n)) AS t\
          """);

  private static final List<String> KEYS = List.of("day", "item", "item", "id");

  private final Random random;

  StarQueries(long seed) {
    random = new Random(seed);
  }

  private String any(String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  String next() {
    String from = " FROM " + facts() + " f" + join("a") + join("b") + where();
    String groups = group() + ", " + group();
    return switch (random.nextInt(6)) {
      case 0 ->
          "SELECT COUNT(*), COUNT(DISTINCT a.name), COUNT(DISTINCT b.n), SUM(f.amount)" + from;
      case 1 ->
          "SELECT a.class, b.name, a.n, COUNT(*), SUM(f.amount)%s GROUP BY %s (a.class, b.name, a.n)"
              .formatted(from, any("ROLLUP", "CUBE"));
      case 2 ->
          "SELECT %s%s %s SELECT %s%s AND f.amount > 0"
              .formatted(groups, from, any("INTERSECT", "EXCEPT"), groups, from);
      case 3 ->
          "SELECT place, top, COUNT(*) FROM (SELECT RANK() OVER w % 5 AS place, MAX(a.name) OVER w AS top"
              + from
              + " WINDOW w AS (PARTITION BY b.class ORDER BY a.name, f.amount)) AS t GROUP BY 1, 2";
      default ->
          "SELECT %s, COUNT(*), MIN(a.name), SUM(CASE WHEN %s THEN f.amount %s END)%s GROUP BY 1, 2"
              .formatted(groups, condition(), any("", "ELSE 1"), from);
    };
  }

  private String facts() {
    return any(
        "sale",
        "sale",
        "(SELECT * FROM sale WHERE id % 3 = 0 UNION ALL SELECT * FROM sale WHERE day > 400)",
        "(SELECT s.* FROM sale s JOIN item i ON i.id = s.item UNION ALL SELECT * FROM sale WHERE 1 = 0)",
        """
        (SELECT id / 2 AS id, day, item % 4000 AS item, MIN(ticket) AS ticket, CAST(SUM(amount) AS BIGINT) AS amount,
          MAX(kind) AS kind, MAX(sold) AS sold FROM sale GROUP BY 1, 2, 3)\
        """);
  }

  private String join(String alias) {
    String filter = any("TRUE", "n = 7", "id < 300", "class = 'c3' OR n > 50", "id % 400 = 1");
    String side =
        random.nextInt(5) > 0
            ? "SELECT * FROM item WHERE " + filter
            : "SELECT id, amount AS n, kind AS name, kind AS class FROM sale";
    String key =
        alias.equals("b") && random.nextInt(3) == 0
            ? "a.id"
            : "f." + KEYS.get(random.nextInt(KEYS.size()));
    return " %s JOIN (%s) %s ON %s = %s.id%s"
        .formatted(
            any("", "", "", "LEFT", "LEFT", "RIGHT", "FULL"),
            side,
            alias,
            key,
            alias,
            any("", "", " AND f.amount <> " + alias + ".n"));
  }

  private String where() {
    return " WHERE "
        + any(
            "TRUE",
            "(" + condition() + ")",
            "f.item IN (SELECT id FROM item WHERE n = 9)",
            "a.id IN (SELECT item FROM sale WHERE amount > 50)",
            "NOT EXISTS (SELECT 1 FROM sale s WHERE s.ticket = f.ticket AND s.day < 90)");
  }

  private String condition() {
    return any(
        "f.kind = 'k1' AND f.amount > 9 OR f.kind > 'k4' AND f.amount < 0 OR f.day = 5",
        "a.class = 'c3' OR b.name < 'name 2' OR f.amount = NULL",
        "SUBSTRING(a.name, 6, 1) IN ('1', '7')",
        "f.amount BETWEEN 1 AND 20 OR f.amount BETWEEN 10 AND 30");
  }

  private String group() {
    return any(
        "a.name",
        "b.class",
        "UPPER(SUBSTRING(a.name, 4, 4))",
        "COALESCE(b.name, 'none')",
        "f.kind",
        "f.day",
        "f.ticket",
        "f.ticket * 400000000",
        "a.n",
        "CAST(EXTRACT(" + any("DOW", "HOUR", "MINUTE", "MONTH", "YEAR") + " FROM f.sold) AS INT)",
        "CAST(DATE_TRUNC('" + any("week", "month", "hour") + "', f.sold) AS DATE)");
  }
}
