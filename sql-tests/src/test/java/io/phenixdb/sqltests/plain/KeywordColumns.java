package io.phenixdb.sqltests.plain;

import io.phenixdb.sqltests.generator.Draw;
import java.util.List;
import java.util.function.Supplier;

/**
 * Columns named like the keywords that PostgreSQL does not reserve. Each query is repeated with
 * other constants, so that it meets the cached plan of a similar text.
 */
final class KeywordColumns implements Scenario {
  private static final int TABLES = 12;

  @Override
  public void run(Trial trial) {
    Draw draw = trial.draw();
    List<String> keywords =
        trial.column("SELECT word FROM pg_get_keywords() WHERE catcode = 'U' ORDER BY 1");
    for (String name : draw.some(keywords, TABLES, TABLES)) {
      trial.define("CREATE TABLE t (id int, %s int, n int)".formatted(name));
      trial.define(
          "INSERT INTO t (id, %s, n) SELECT i, i %% 2, -i FROM generate_series(1, 6) i"
              .formatted(name));
      Supplier<Integer> position = () -> draw.number(1, 2);
      for (int i = 0; i < 4; i++) {
        for (String query :
            List.of(
                "SELECT id, n FROM t ORDER BY %s, %s LIMIT %s"
                    .formatted(name, position.get(), draw.number(1, 4)),
                "SELECT %1$s, n / 4, count(*) FROM t GROUP BY %1$s, 2 HAVING %1$s <= %2$s"
                    .formatted(name, draw.number(0, 1)),
                "SELECT DISTINCT ON (%1$s) id, n FROM t WHERE %1$s IN (%2$s, 1) ORDER BY %1$s, %3$s"
                    .formatted(name, draw.number(0, 2), position.get()))) {
          trial.compare(query, query);
        }
        trial.change(
            "UPDATE t SET %1$s = 1 - %1$s WHERE id = %2$s".formatted(name, draw.number(1, 6)));
      }
      trial.define("DROP TABLE t");
    }
  }
}
