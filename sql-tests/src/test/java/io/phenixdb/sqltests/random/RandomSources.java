package io.phenixdb.sqltests.random;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * Random FROM clauses: tables, derived tables and joins of up to three of them. Not thread-safe.
 */
final class RandomSources {
  private static final List<String> DERIVED =
      List.of(
          "(SELECT @.* FROM {table} @ WHERE {closed condition})",
          "(SELECT @.id, MAX(@.a) AS a, SUM(@.b) AS b, MIN(@.c) AS c, MAX(@.d) AS d, MIN(@.s) AS s,"
              + " MAX(@.t) AS t, MIN(@.u) AS u FROM {table} @ GROUP BY @.id)",
          "(SELECT * FROM {table} UNION ALL SELECT @.* FROM {table} @ WHERE {closed condition})",
          "(SELECT DISTINCT @.a AS id, @.a, @.b, @.c, @.d, @.s, @.t, @.u FROM {table} @)",
          "(SELECT * FROM {table} @ ORDER BY @.b NULLS LAST, @.id LIMIT 5)");

  private static final List<String> KINDS = List.of("JOIN", "LEFT JOIN", "RIGHT JOIN");

  private static final int JOINS_PER_FULL_JOIN = 16;

  private static final List<String> CONDITIONS =
      List.of(
          "%s.{key} = %s.{key}",
          "%s.{key} = %s.{key}",
          "%s.{key} = %s.{key} AND {condition}",
          "%s.{key} = %s.{key} AND %1$s.{key} = %2$s.{key}",
          "{condition}");

  private final Random random;
  private final RandomExpressions expressions;

  RandomSources(Random random, RandomExpressions expressions) {
    this.random = random;
    this.expressions = expressions;
  }

  /** Tables joined in some way, and their aliases. */
  record From(String sql, List<String> aliases) {
    From {
      aliases = List.copyOf(aliases);
    }
  }

  From joined() {
    StringBuilder sql = new StringBuilder(source()).append(" x0");
    List<String> aliases = new ArrayList<>(List.of("x0"));
    int joins = random.nextInt(3);
    for (int i = 1; i <= joins; i++) {
      String alias = "x" + i;
      String other = one(aliases);
      String on = one(CONDITIONS).formatted(other, alias);
      String kind = random.nextInt(JOINS_PER_FULL_JOIN) == 0 ? "FULL JOIN" : one(KINDS);
      sql.append(' ').append(kind).append(' ').append(source()).append(' ').append(alias);
      sql.append(" ON ").append(expressions.fill(on, List.of(other, alias), 2));
      aliases.add(alias);
    }
    return new From(sql.toString(), aliases);
  }

  private String source() {
    String template = random.nextInt(10) < 7 ? "{table}" : one(DERIVED);
    return expressions.fill(template, List.of("q"), 2);
  }

  private <T> T one(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
