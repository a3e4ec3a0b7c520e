package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.rows;
import static io.phenixdb.executor.database.Sessions.run;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A query over a pattern returns what it returns over a table with all matches of the pattern,
 * whichever rules its plan has used.
 */
@Tag("long")
class PatternRewritesTest {
  private static final int GRAPHS = 2 * Integer.getInteger("phenix.test.scale", 1);
  private static final int QUERIES_A_GRAPH = 50;
  private static final int KEYS = 7;

  /** Each has the ends a and b, and a place for a condition on a. */
  private static final List<String> PATTERNS =
      List.of(
          "(a%s)-[x IS e]->(b)",
          "(a%s)-[x]-(b)",
          "(a%s)-[x IS e]->()<-[IS f]-(b WHERE b.y > 0)",
          "(a%s)-[x WHERE x.w > 0]-()-()-(b)",
          "(a%s)-[x IS e]->()-[]->{0,2}(b)",
          "(a%s)-[x IS f]->() (-[]-(m WHERE m.y < 3)){1,2} (b)",
          "TRAIL (a%s)-[x IS e]->()-[]-{1,2}(b)",
          "ACYCLIC (a%s)-[x IS e]-()-[]->*(b)",
          "ALL SHORTEST (a%s)-[x IS e]->()-[]-*(b)");

  /** Over the matches {m}, those from one vertex {one}, and those from the outer row {outer}. */
  private static final List<String> QUERIES =
      List.of(
          "SELECT * FROM {one} AS t",
          "SELECT * FROM {one} AS t WHERE b = 2",
          "SELECT DISTINCT a, b FROM {m} AS t",
          "SELECT DISTINCT b, w FROM {one} AS t",
          "SELECT a, MIN(b), COUNT(DISTINCT c) FROM {m} AS t GROUP BY a",
          "SELECT a, MAX(b), COUNT(c) FROM {m} AS t GROUP BY a",
          "SELECT DISTINCT n FROM (SELECT b, COUNT(*) AS n FROM {m} AS t GROUP BY b) AS u",
          "SELECT DISTINCT b FROM (SELECT b FROM {m} AS t ORDER BY b LIMIT 3) AS u",
          "SELECT b FROM {m} AS t ORDER BY b LIMIT 1 OFFSET 1",
          "SELECT b FROM {m} AS t EXCEPT ALL SELECT k FROM s",
          "SELECT k FROM s EXCEPT SELECT b FROM {one} AS t",
          "SELECT * FROM {m} AS t WHERE b IN (SELECT k FROM s)",
          "SELECT * FROM {m} AS t WHERE a = ANY (ARRAY[1, 1, 3]) AND b NOT IN (SELECT j FROM s)",
          "SELECT * FROM s WHERE k NOT IN (SELECT c FROM {one} AS t)",
          "SELECT * FROM s WHERE EXISTS (SELECT 1 FROM {outer} AS t WHERE c > 1)",
          "SELECT * FROM s WHERE NOT EXISTS (SELECT 1 FROM {m} AS t WHERE a = s.k AND b = s.j)",
          "SELECT * FROM s WHERE EXISTS (SELECT 1 FROM {m} AS t WHERE c IS NOT DISTINCT FROM s.k)",
          "SELECT k, (SELECT COUNT(*) FROM {outer} AS t) FROM s",
          "SELECT * FROM s LEFT JOIN {m} AS t ON t.b = s.k AND t.a < s.j",
          "SELECT * FROM {m} AS t RIGHT JOIN s ON t.a = s.k AND t.b = s.j",
          "SELECT * FROM s FULL JOIN {m} AS t ON t.b = s.k",
          "SELECT * FROM s JOIN {m} AS t ON t.b = s.j",
          "SELECT * FROM s JOIN (SELECT b, COUNT(*) AS n FROM {m} AS t GROUP BY b) AS u ON b = k",
          "SELECT * FROM (SELECT j FROM s ORDER BY j LIMIT 3) AS u LEFT JOIN {m} AS t ON b = j",
          "SELECT * FROM {one} AS t WHERE NOT EXISTS (SELECT 1 FROM {m} AS u WHERE u.b = t.b + 1)",
          "SELECT t.b, u.b FROM {one} AS t LEFT JOIN {m} AS u ON u.a = t.b AND u.b = t.a",
          "WITH RECURSIVE r (k) AS (SELECT 1 UNION SELECT b FROM r JOIN {m} AS t ON a = k)"
              + " SELECT * FROM r");

  @Test
  void queriesOverAPatternEqualThoseOverItsMatches() {
    long firstSeed = Long.getLong("phenix.test.seed", 0);
    for (long seed = firstSeed; seed < firstSeed + GRAPHS; seed++) {
      try (Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
          Session session = database.connect("me")) {
        SplittableRandom random = new SplittableRandom(seed);
        load(session, random);
        for (int i = 0; i < QUERIES_A_GRAPH; i++) {
          check(session, random, seed);
        }
      }
    }
  }

  private static void check(Session session, SplittableRandom random, long seed) {
    int pattern = random.nextInt(PATTERNS.size());
    String query = QUERIES.get(random.nextInt(QUERIES.size()));
    run(session, "SET verification_seed = 0");
    List<String> expected =
        sorted(session, query, key -> "(SELECT * FROM m" + pattern + where("a", key) + ")");
    int planSeed = random.nextInt(4) == 0 ? 0 : random.nextInt(1_000_000);
    run(session, "SET verification_seed = " + planSeed);
    assertEquals(
        expected,
        sorted(session, query, key -> matches(pattern, key)),
        "seed %d, plan %d: %s over %s".formatted(seed, planSeed, query, PATTERNS.get(pattern)));
  }

  private static List<String> sorted(Session session, String query, UnaryOperator<String> from) {
    String sql =
        query
            .replace("{m}", from.apply(""))
            .replace("{one}", from.apply("1"))
            .replace("{outer}", from.apply("s.k"));
    return assertDoesNotThrow(() -> rows(session, sql), sql).stream()
        .map(Object::toString)
        .sorted()
        .toList();
  }

  private static String where(String column, String key) {
    return key.isEmpty() ? "" : " WHERE " + column + " = " + key;
  }

  private static String matches(int pattern, String key) {
    return "GRAPH_TABLE (g MATCH "
        + PATTERNS.get(pattern).formatted(where("a.id", key))
        + " COLUMNS (a.id AS a, b.id AS b, NULLIF(b.y, 2) AS c, x.w))";
  }

  private static void load(Session session, SplittableRandom random) {
    run(session, "CREATE TABLE v (id INT PRIMARY KEY, y INT)");
    run(
        session,
        "CREATE TABLE e (a INT NOT NULL REFERENCES v, b INT NOT NULL REFERENCES v, w INT)");
    run(session, "CREATE TABLE f (a INT, b INT, w INT)");
    run(session, "CREATE TABLE s (k INT, j BIGINT)");
    run(
        session,
        "CREATE PROPERTY GRAPH g VERTEX TABLES (v) EDGE TABLES ("
            + "e SOURCE KEY (a) REFERENCES v DESTINATION KEY (b) REFERENCES v,"
            + " f SOURCE KEY (a) REFERENCES v DESTINATION KEY (b) REFERENCES v)");
    for (int id = 0; id < KEYS; id++) {
      run(session, "INSERT INTO v VALUES (%d, %d)".formatted(id, random.nextInt(4)));
    }
    for (int i = 0; i < KEYS; i++) {
      run(
          session,
          "INSERT INTO e VALUES (%d, %d, %d)".formatted(i / 2, random.nextInt(KEYS), i % 3));
      run(
          session,
          "INSERT INTO f VALUES (%d, %d, %d)"
              .formatted(random.nextInt(KEYS), random.nextInt(KEYS + 1), i % 2));
      run(
          session,
          "INSERT INTO s VALUES (NULLIF(%d, 0), %d)"
              .formatted(random.nextInt(KEYS + 1), random.nextInt(KEYS + 1)));
    }
    for (int i = 0; i < PATTERNS.size(); i++) {
      run(session, "CREATE TABLE m" + i + " AS SELECT * FROM " + matches(i, ""));
    }
  }
}
