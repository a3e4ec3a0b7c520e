package io.phenixdb.sqltests.random;

import java.util.List;
import java.util.Random;

/** Random queries over the tables of {@link RandomSchema}. Not thread-safe. */
final class RandomQueries {
  private static final List<String> X0 = List.of("x0");

  private final Random random;
  private final RandomExpressions expressions;
  private final RandomSources sources;

  RandomQueries(Random random) {
    this.random = random;
    this.expressions = new RandomExpressions(random);
    this.sources = new RandomSources(random, expressions);
  }

  /** A query whose rows are compared in any order. */
  String next() {
    return switch (random.nextInt(24)) {
      case 0, 1, 2, 3 -> partitioned();
      case 4, 5, 6 -> grouped();
      case 7 -> rolledUp();
      case 8, 9 -> windowed();
      case 10 -> select() + setOperation() + select();
      case 11 -> "(" + select() + setOperation() + select() + ")" + setOperation() + select();
      case 12 -> named();
      case 13 -> recursive();
      case 14, 15 -> limited();
      case 16 -> lateral();
      case 17 -> fill("SELECT x0.id, {overflow} AS n FROM {table} x0", X0, 1);
      default -> select();
    };
  }

  private String fill(String template, List<String> aliases, int depth) {
    return expressions.fill(template, aliases, depth);
  }

  private String one(String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  private String setOperation() {
    return one(" UNION ", " UNION ALL ", " EXCEPT ", " INTERSECT ");
  }

  private String where(List<String> aliases) {
    return switch (random.nextInt(6)) {
      case 0 -> "";
      case 1 -> fill(" WHERE {membership}", aliases, 3);
      case 2 -> fill(" WHERE {condition} " + one("AND", "OR") + " {membership}", aliases, 2);
      default -> fill(" WHERE {condition}", aliases, 4);
    };
  }

  /** A number and a text from joined tables. */
  private String select() {
    RandomSources.From from = sources.joined();
    String select = random.nextInt(4) == 0 ? "SELECT DISTINCT " : "SELECT ";
    return select
        + fill("{number} AS n, {text} AS s", from.aliases(), 3)
        + " FROM "
        + from.sql()
        + where(from.aliases());
  }

  private String grouped() {
    RandomSources.From from = sources.joined();
    List<String> aliases = from.aliases();
    String key = fill("{varying}", aliases, 2);
    String having =
        switch (random.nextInt(4)) {
          case 0 -> " HAVING COUNT(*) > " + random.nextInt(3);
          case 1 -> fill(" HAVING {aggregate} IS NOT NULL", aliases, 2);
          default -> "";
        };
    return "SELECT "
        + key
        + fill(" AS k, {aggregate} AS g, {aggregate} AS h FROM ", aliases, 3)
        + from.sql()
        + where(aliases)
        + " GROUP BY "
        + key
        + having;
  }

  private String rolledUp() {
    RandomSources.From from = sources.joined();
    String k = fill("{x}.a", from.aliases(), 0);
    String l = fill("{x}.s", from.aliases(), 0);
    String aggregate = fill("{aggregate}", from.aliases(), 2);
    String rest = " FROM " + from.sql() + where(from.aliases());
    String groups =
        one("ROLLUP (%s, %s)", "CUBE (%s, %s)", "GROUPING SETS ((%1$s, %2$s), (%2$s), ())");
    return "SELECT %s AS k, %s AS l, GROUPING(%s, %s) AS g, %s AS h%s GROUP BY "
            .formatted(k, l, k, l, aggregate, rest)
        + groups.formatted(k, l);
  }

  private String windowed() {
    return fill("SELECT x0.id, {window} AS w, {window} AS v FROM {table} x0", X0, 3) + where(X0);
  }

  /** Some of a table's rows in a total order. */
  private String limited() {
    return fill("SELECT x0.id, {value} AS n FROM {table} x0", X0, 3)
        + where(X0)
        + fill(" ORDER BY {varying}", X0, 2)
        + one("", " DESC")
        + one(" NULLS FIRST", " NULLS LAST")
        + ", x0.id LIMIT "
        + random.nextInt(8)
        + one("", " OFFSET " + random.nextInt(5));
  }

  /** A query that another one reads once or twice. */
  private String named() {
    return "WITH w AS ("
        + select()
        + ") "
        + one(
            "SELECT * FROM w UNION ALL SELECT * FROM w",
            "SELECT v.n, w.s FROM w JOIN w v ON v.n = w.n",
            "SELECT w.s, COUNT(*) AS n FROM w WHERE w.n >= (SELECT MIN(v.n) FROM w v) GROUP BY w.s",
            fill("SELECT x0.id, w.s FROM {table} x0 LEFT JOIN w ON w.n = x0.a", X0, 0),
            "SELECT w.n FROM w WHERE w.s NOT IN (SELECT v.s FROM w v WHERE v.n > 3)");
  }

  private String recursive() {
    return fill(
        "WITH RECURSIVE r (n, k) AS (SELECT x0.id, 0 FROM {table} x0 WHERE {condition}"
            + " UNION ALL SELECT x1.b, r.k + 1 FROM r JOIN {table} x1 ON x1.id = r.n"
            + " WHERE r.k < 3) SELECT n, k, COUNT(*) AS c FROM r GROUP BY n, k",
        X0,
        2);
  }

  private String lateral() {
    String table = fill("{table}", X0, 0);
    String outer = fill("{table} x0", X0, 0);
    String where = where(X0);
    if (random.nextInt(4) == 0) {
      String first = fill("{number}", X0, 3);
      String second = fill("{number}", X0, 3);
      return "SELECT x0.id, v.n FROM %s, LATERAL (VALUES (%s), (%s)) v (n)%s"
          .formatted(outer, first, second, where);
    }
    if (random.nextBoolean()) {
      String on = fill("{condition}", List.of("x0", "l"), 2);
      String kind = one("JOIN", "LEFT JOIN");
      String select = fill("SELECT x0.id, {number} AS n FROM ", List.of("x0", "l"), 2) + outer;
      return "%s %s LATERAL (SELECT * FROM %s l WHERE %s) l ON TRUE%s"
          .formatted(select, kind, table, on, where);
    }
    String one =
        fill("SELECT {aggregate} AS g FROM ", List.of("l"), 2)
            + table
            + fill(" l WHERE {condition}", List.of("l", "x0"), 2);
    return "SELECT x0.id, v.g FROM %s CROSS JOIN LATERAL (%s) v%s".formatted(outer, one, where);
  }

  /** The rows for which a condition is true, false and unknown. */
  private String partitioned() {
    RandomSources.From from = sources.joined();
    List<String> aliases = from.aliases();
    List<String> ids = aliases.stream().map(alias -> alias + ".id").toList();
    String head =
        "SELECT " + String.join(", ", ids) + fill(", {value} AS n FROM ", aliases, 2) + from.sql();
    String condition =
        switch (random.nextInt(6)) {
          case 0 -> fill("{pair}", aliases, 2);
          case 1 -> fill("{condition} OR {pair}", aliases, 2);
          case 2 -> fill("{membership}", aliases, 3);
          default -> fill("{condition}", aliases, 4);
        };
    return "%1$s WHERE (%2$s) UNION ALL %1$s WHERE NOT (%2$s) UNION ALL %1$s WHERE (%2$s) IS NULL"
        .formatted(head, condition);
  }
}
