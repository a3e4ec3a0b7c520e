package io.phenixdb.sqltests.index;

import java.util.List;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Generates searches of vectors and texts below joins, groups and unions. */
final class SearchQueries {
  private static final List<String> SOURCES =
      List.of(
          "chunk c",
          "all_chunks c",
          "chunk c JOIN doc d ON d.id = c.doc",
          "doc d JOIN all_chunks c ON d.id = c.doc AND d.tenant = {n}",
          "chunk c JOIN doc d ON d.id = c.doc AND d.id < {n}",
          "chunk c LEFT JOIN doc d ON d.id = c.doc AND d.tenant < {n}",
          "doc d LEFT JOIN chunk c ON d.id = c.doc AND c.kind < 3",
          "chunk c RIGHT JOIN doc d ON d.id = c.doc AND c.id % 400 < {n}",
          "chunk c JOIN member m ON m.doc = c.doc",
          "chunk c JOIN (SELECT doc, count(*) AS n FROM member GROUP BY doc) m ON m.doc = c.doc AND m.n > 1",
          "chunk c JOIN doc d ON d.id = c.doc JOIN member m ON m.doc = d.id AND d.tenant > {n}");

  private static final List<String> FILTERS =
      List.of(
          "TRUE",
          "TRUE",
          "c.kind = {n}",
          "c.e IS NOT NULL",
          "c.id > {n}00",
          "c.meta->>'k' = '{n}'",
          "(c.meta->>'k')::int < {n} AND c.kind > 3",
          "c.meta @> '{\"k\": {n}, \"s\": \"x\"}'",
          "c.meta @@ '$.k == {n} || $.\"n\" < 9'",
          "c.meta->'s' IS NULL",
          "c.meta #>> '{\"k\"}' = '{n}' AND JSON_VALUE(c.meta, '$.s') = 'x'",
          "(c.meta['k'] = '{n}' OR c.meta #> '{0,k}' = '3')",
          "NOT jsonb_exists_any(c.meta, ARRAY['k', 'z'])",
          "jsonb_path_exists(c.meta, '$ ? (@.k == {n})')",
          "EXISTS (SELECT 1 FROM doc x WHERE x.id = c.doc AND x.tenant = {n})",
          "NOT EXISTS (SELECT 1 FROM doc x WHERE x.id = c.doc AND x.tenant > {n})",
          "c.doc IN (SELECT doc FROM member WHERE doc % 20 = {n})",
          "c.doc NOT IN (SELECT id FROM doc WHERE tenant < {n})");

  private static final List<String> FORMS =
      List.of(
          "SELECT {rank} AS r FROM {rows} ORDER BY r {order}",
          "SELECT c.id, {rank} AS r FROM {rows} ORDER BY r {order}, c.id DESC",
          "SELECT c.id, (SELECT count(*) FROM member k WHERE k.doc = c.doc) FROM {rows} ORDER BY {rank} {order}, c.id",
          "SELECT DISTINCT c.doc, {rank} AS r FROM {rows} ORDER BY r {order}, c.doc",
          "SELECT c.doc, {best}({rank}) AS r FROM {rows} GROUP BY c.doc ORDER BY r {order}, c.doc",
          "SELECT c.doc, {best}({rank}) AS r, count(*) FROM {rows} GROUP BY c.doc ORDER BY r {order}, c.doc",
          "SELECT sum(c.id) AS s, {best}({rank}) AS r, NULLIF(c.doc, {n}) FROM {rows} GROUP BY c.kind % 2, 3 ORDER BY r {order}, s, 3",
          "SELECT c.doc, {best}({rank}) AS r FROM {rows} GROUP BY c.doc HAVING {best}({rank}) {bound} ORDER BY r {order}, c.doc",
          "SELECT c.id, count(*) AS n FROM {rows} GROUP BY c.id, {operands} ORDER BY {rank} {order}, c.id, n",
          "SELECT * FROM (SELECT DISTINCT ON (c.doc) c.id, {rank} AS r FROM {rows} ORDER BY c.doc, r {order}, c.id) b WHERE r {bound} ORDER BY r {order}, id",
          "SELECT * FROM (SELECT DISTINCT ON (c.doc) c.doc, c.id, {rank} AS r FROM {rows} ORDER BY c.doc, r {order}, c.id) b ORDER BY r {order}, id",
          "SELECT id, n, r FROM (SELECT c.id, {rank} AS r, row_number() OVER (PARTITION BY c.doc ORDER BY {rank} {order}, c.id) AS n FROM {rows}) b WHERE n <= 2 ORDER BY r {order}, id, n",
          "SELECT id, n FROM (SELECT c.id, {rank} AS r, rank() OVER (ORDER BY {rank} {order}) AS n FROM {rows}) b ORDER BY r {order}, id",
          "SELECT c.id, {rank} AS r FROM {rows} UNION ALL SELECT -c.id, {rank} FROM {rows} ORDER BY r {order}, id");

  /** Gives no row, one with or without a vector, or several. */
  private static final String QUERY_ROW =
      ", (SELECT e AS v FROM chunk WHERE doc = {n} AND id % {n} = 0 AND kind * 0 = 0) q";

  private record Ranking(String rank, boolean descending, List<String> conditions) {}

  private static final List<String> BOUNDS =
      List.of(
          "TRUE",
          "TRUE",
          "c.e <-> {q} < {n}",
          "c.e <-> {q} > {n}",
          "1 - (c.e <-> {q}) >= -{n}",
          "c.e <-> {q} BETWEEN 1 AND {n}",
          "round(c.e <-> {q}) <= {n}",
          "least(c.e <-> {q}, 9) < {n}");
  private static final List<Ranking> RANKINGS =
      List.of(
          new Ranking("(c.e <-> {q})", false, BOUNDS),
          new Ranking("1 - (c.e <-> {q})", true, BOUNDS),
          new Ranking("1 / (1 + (c.e <-> {q}))", true, BOUNDS),
          new Ranking("CAST((c.e <-> {q}) / 2 AS INT)", false, BOUNDS),
          new Ranking("round(CAST(9 - (c.e <-> {q}) AS NUMERIC) * 3, 1)", true, BOUNDS),
          new Ranking("greatest(0, 9 - (c.e <-> {q}))", true, BOUNDS),
          new Ranking("-least(9 - power(c.e <-> {q}, 2), 5)", false, BOUNDS),
          new Ranking("-least(1 - (c.e <=> {q}), 1)", false, List.of("TRUE")),
          new Ranking("(c.e <-> q.v)", false, List.of("TRUE", "c.e <-> q.v < {n}")),
          new Ranking("(c.e <=> {q})", false, List.of("TRUE", "1 - (c.e <=> {q}) > 0.99")),
          new Ranking("1 - (c.e <=> {q})", true, List.of("TRUE")),
          new Ranking("inner_product(c.e, {q})", true, List.of("TRUE")),
          new Ranking(
              "MATCH (c.body) AGAINST ({w})",
              true,
              List.of("TRUE", "MATCH (c.body) AGAINST ({w})")),
          new Ranking(
              "2 * MATCH (c.body) AGAINST ({w})",
              true,
              List.of("MATCH (c.body) AGAINST ({w}) > 2")));

  private static final Pattern SLOT = Pattern.compile("\\{(\\w+)}");

  private final Random random;

  SearchQueries(long seed) {
    this.random = new Random(seed);
  }

  /** Tables with ties, zero vectors and NULLs. User ann sees some documents. */
  static String schema(int chunks, int accuracy, String tableOptions) {
    StringBuilder script =
        new StringBuilder(
            """
            CREATE TABLE doc (id INT PRIMARY KEY, tenant INT) %2$s;
            INSERT INTO doc SELECT n, n %% 20 FROM generate_series(0, %1$d / 4) AS g(n);
            CREATE TABLE member (id INT PRIMARY KEY, doc INT, name VARCHAR) %2$s;
            INSERT INTO member SELECT n, n * 2 / 3, CASE n %% 3 WHEN 0 THEN 'ann' END FROM generate_series(0, %1$d / 3) AS g(n);
            CREATE INDEX ON member (doc);
            """
                .formatted(chunks, tableOptions));
    for (String table : List.of("chunk", "old_chunk")) {
      script.append(
          """
          CREATE TABLE %1$s (id INT PRIMARY KEY, doc INT, kind INT, meta JSONB, body VARCHAR, e VECTOR(3)) %4$s;
          INSERT INTO %1$s SELECT n, CASE WHEN n %% 90 <> 11 THEN n / 4 END, n %% 23,
            CASE n %% 50 WHEN 0 THEN NULL WHEN 1 THEN '[{"k": 3}]'::jsonb
              ELSE jsonb_build_object('k', n %% 29, 's', 'x', 'n', n) END,
            'a' || n %% 31 || ' b' || n %% 97 || repeat(' pad', n %% 7),
            CASE WHEN n %% 1500 <> 7 THEN CAST(ARRAY[n * 40 / %2$d, n * 7 %% 41, n * 13 %% 37] AS VECTOR(3)) END
            FROM generate_series(0, %2$d) AS g(n);
          CREATE INDEX ON %1$s (doc);
          CREATE FULLTEXT INDEX ON %1$s (body);
          CREATE VECTOR INDEX %1$s_l2 ON %1$s (e) DISTANCE EUCLIDEAN WITH TARGET ACCURACY %3$d;
          CREATE VECTOR INDEX %1$s_cos ON %1$s (e) DISTANCE COSINE WITH TARGET ACCURACY %3$d;
          CREATE VECTOR INDEX %1$s_dot ON %1$s (e) DISTANCE DOT WITH TARGET ACCURACY %3$d;
          """
              .formatted(
                  table, table.equals("chunk") ? chunks : chunks / 3, accuracy, tableOptions));
    }
    return script
        + """
        CREATE VIEW all_chunks AS SELECT * FROM chunk UNION ALL SELECT * FROM old_chunk;
        CREATE ROLE ann;
        GRANT SELECT ON doc, member, chunk, all_chunks TO ann;
        ALTER TABLE chunk ENABLE ROW LEVEL SECURITY;
        CREATE POLICY own ON chunk USING (doc IN (SELECT m.doc FROM member m WHERE m.name = current_user));
        ANALYZE\
        """;
  }

  /** A query whose rows have one order. */
  String next() {
    Ranking ranking = pick(RANKINGS);
    String sql =
        filled(pick(FORMS), ranking)
            .replace(
                "{q}",
                "'[%d,%d,%d]'"
                    .formatted(random.nextInt(40), random.nextInt(40), 1 + random.nextInt(40)))
            .replace("{w}", "'a%d b%d'".formatted(random.nextInt(40), random.nextInt(120)));
    // MATCH takes the columns of one table.
    return (sql.contains("MATCH") ? sql.replace("all_chunks", "chunk") : sql)
        + pick(List.of(" LIMIT 1", " LIMIT 10", " LIMIT 10 OFFSET 15", " LIMIT 200"));
  }

  private String filled(String form, Ranking ranking) {
    return SLOT.matcher(form)
        .replaceAll(slot ->
            Matcher.quoteReplacement(
                switch (slot.group(1)) {
                  case "rows" ->
                      filled(
                          pick(SOURCES)
                              + (ranking.rank.contains("q.v") ? QUERY_ROW : "")
                              + " WHERE "
                              + pick(FILTERS)
                              + " AND "
                              + pick(ranking.conditions),
                          ranking);
                  case "rank" -> ranking.rank;
                  case "operands" ->
                      ranking.rank.contains("q.v")
                          ? "c.e, q.v"
                          : ranking.rank.contains("MATCH") ? ranking.rank : "c.e";
                  case "bound" ->
                      pick(List.of("< ", "> ", "* -1 > -", "BETWEEN 0 AND ")) + random.nextInt(9);
                  case "best" -> ranking.descending ? "max" : "min";
                  case "order" ->
                      (ranking.descending ? "DESC" : "ASC")
                          + pick(List.of("", "", " NULLS LAST", " NULLS FIRST"));
                  case "n" -> String.valueOf(1 + random.nextInt(19));
                  default -> slot.group();
                }));
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
