package io.phenixdb.executor.operator.shard;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Random combinations of the operators that can run in shards give the answers of a database
 * without shards. Most of them use the distribution keys, which have duplicates and NULLs.
 */
@Tag("long")
class RandomFragmentsTest {
  private static final int ROWS = 25;
  private static final Pattern SYMBOL = Pattern.compile("\\{(\\w+)}");

  /**
   * Lines and bars separate the alternatives of a symbol. Each query has the integer columns a, b
   * and c.
   */
  private static final String GRAMMAR =
"""
query: SELECT {key} a, {side}.b, {side}.c FROM {input} x {outer} JOIN {input} y ON {join}
query: SELECT {key} a, y.{column} b, x.c FROM {input} x {outer} JOIN {input} y ON {join} WHERE {side}.{test}
query: SELECT {aggregate} a, {aggregate} b, {aggregate} c FROM {input} x {where}
query: SELECT a, {aggregate} b, {aggregate} c FROM {input} x {where} GROUP BY a
query: SELECT {aggregate} a, {aggregate} b, c FROM {input} x {where} GROUP BY c
query: SELECT a, b, {aggregate} c FROM {input} x {where} GROUP BY {groups}
query: SELECT a, b, CAST({window} OVER (PARTITION BY x.{column} ORDER BY x.c) AS INT) c FROM {input} x {where}
query: SELECT {distinct} a, b, c FROM {input} x {where} ORDER BY a DESC, b, c LIMIT 9 OFFSET {digit}
query: SELECT a, b, c FROM {input} x {where} {set} SELECT {column}, b, c FROM {input} y
query: SELECT a, b, c FROM {input} x WHERE {not} EXISTS (SELECT 1 FROM {input} y WHERE {join})
query: SELECT a, b, c FROM {input} x WHERE a {not} IN (SELECT y.a FROM {input} y WHERE y.{test})
query: SELECT b a, a b, (SELECT CAST(COUNT(*) AS INT) FROM {table} y WHERE {join}) c FROM {input} x {where}
table: by_a | also_by_a | by_b | by_both | copied | tiny
key: {side}.a | {side}.a | x.a / 2 | COALESCE(x.a, y.a)
join: {equality} | {equality} | {equality} AND {side}.{test}
equality: x.a = y.{column} | x.a = y.a AND x.b = y.b | x.a = y.b AND x.b = y.a | x.a IS NOT DISTINCT FROM y.a
aggregate: CAST({call} AS INT) | CAST({call} FILTER (WHERE x.{test}) AS INT)
call: COUNT(*) | {function}(x.{column}) | {function}(DISTINCT x.{column}) | {function}(DISTINCT x.a)
function: COUNT | SUM | AVG | MIN | BIT_XOR
groups: a, b | CUBE (a, b) | a, ROLLUP (b) | GROUPING SETS ((a), (b))
window: RANK() | SUM(x.c) | COUNT(*)
where: | | WHERE x.{test}
test: {column} = {digit} | {column} IS NULL | {column} IN ({digit}, {digit}) | {column} > {digit}
set: UNION | UNION ALL | EXCEPT | INTERSECT ALL
outer: | LEFT | RIGHT | FULL
distinct: | DISTINCT
not: | NOT
side: x | y
column: a | a | b | c
value: NULLIF({digit}, 0)
digit: 0 | 1 | 2 | 3 | 4 | 5 | 6
""";

  private static final Map<String, List<String>> RULES =
      GRAMMAR
          .lines()
          .map(line -> line.split(":", 2))
          .collect(
              Collectors.groupingBy(
                  rule -> rule[0],
                  Collectors.flatMapping(
                      rule -> Pattern.compile("\\|").splitAsStream(rule[1]).map(String::strip),
                      Collectors.toList())));

  @Test
  void singleOperatorsAgree() {
    compare(43, 300, 0);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void nestedOperatorsAgree(int depth) {
    compare(depth, 500, depth);
  }

  private static void compare(long seed, int queries, int depth) {
    Random random = new Random(seed);
    try (ThreeDatabases db = new ThreeDatabases()) {
      fill(db, "by_a", "BY (a)", random);
      fill(db, "also_by_a", "BY (a)", random);
      fill(db, "by_b", "BY (b)", random);
      fill(db, "by_both", "BY (a, b)", random);
      fill(db, "copied", "REPLICATED", random);
      db.run("CREATE TABLE tiny AS SELECT * FROM by_a WHERE id < 3"); // It is broadcast.
      for (int i = 0; i < queries; i++) {
        String sql = expand("SELECT * FROM ({query}) q ORDER BY a, b, c", depth, random);
        String heading = db.answer(sql).getFirst();
        assertTrue(heading.contains("["), () -> sql + " fails with " + heading);
      }
    }
  }

  private static void fill(ThreeDatabases db, String table, String distribution, Random random) {
    db.run(
        "CREATE TABLE %s (id INT PRIMARY KEY, a INT, b INT, c INT) DISTRIBUTED %s"
            .formatted(table, distribution));
    for (int id = 0; id < ROWS; id++) {
      db.run(
          expand(
              "INSERT INTO %s VALUES (%d, {value}, {value}, {value})".formatted(table, id),
              0,
              random));
    }
  }

  /** Replaces the symbols of a text. An input is a subquery while some depth is left. */
  private static String expand(String text, int depth, Random random) {
    return SYMBOL
        .matcher(text)
        .replaceAll(symbol -> {
          if (symbol.group(1).equals("input")) {
            return expand(depth > 0 ? "({query})" : "{table}", depth - 1, random);
          }
          List<String> choices = RULES.get(symbol.group(1));
          return expand(choices.get(random.nextInt(choices.size())), depth, random);
        });
  }
}
