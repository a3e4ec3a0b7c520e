package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.rows;
import static io.phenixdb.executor.database.Sessions.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.error.DatabaseException;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Searches in a transaction that writes, rolls back and fails between them, while another session
 * commits the same keys. Joins over scanned rows give the expected paths.
 */
@Tag("long")
class OwnEdgesTest {
  private static final int KEYS = 12;
  private static final int STEPS = 60;
  private static final int SEEDS = 2 * Integer.getInteger("phenix.test.scale", 1);

  @ParameterizedTest
  @ValueSource(strings = {"INT", "VARCHAR"})
  void searchesSeeTheRowsOfTheirStatement(String keyType) {
    for (int seed = 0; seed < SEEDS; seed++) {
      try (Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
          Session own = database.connect("me");
          Session other = database.connect("me")) {
        run(own, "CREATE TABLE v (id " + keyType + " PRIMARY KEY, x INT)");
        run(own, "CREATE TABLE e (a %s, b %s, w INT, mine BOOLEAN)".formatted(keyType, keyType));
        run(
            own,
            "CREATE PROPERTY GRAPH g VERTEX TABLES (v) EDGE TABLES"
                + " (e SOURCE KEY (a) REFERENCES v DESTINATION KEY (b) REFERENCES v)");
        run(own, "BEGIN ISOLATION LEVEL READ COMMITTED");
        run(own, "SAVEPOINT s");
        Random random = new Random(seed);
        for (int step = 0; step < STEPS; step++) {
          change(own, other, random, keyType);
          assertEquals(walksByJoins(own), walks(own), "seed " + seed + ", step " + step);
        }
      }
    }
  }

  private static void change(Session own, Session other, Random random, String keyType) {
    String a = "CAST(" + random.nextInt(KEYS) + " AS " + keyType + ")";
    String b = "CAST(" + random.nextInt(KEYS) + " AS " + keyType + ")";
    String edge = "INSERT INTO e VALUES (%s, %s, %d, ".formatted(a, b, random.nextInt(9));
    switch (random.nextInt(14)) {
      case 0, 1, 2 -> run(own, "INSERT INTO v VALUES (" + a + ", 1) ON CONFLICT DO NOTHING");
      case 3, 4, 5 -> run(own, edge + "TRUE)");
      case 6, 7 -> run(other, edge + "FALSE)");
      case 8 -> run(own, "UPDATE v SET x = x + 1 WHERE id <= " + a);
      case 9 -> run(own, "UPDATE e SET b = %s WHERE mine AND a <= %s".formatted(b, a));
      case 10 -> run(own, "DELETE FROM v WHERE id = " + a);
      case 11 -> run(own, "SAVEPOINT s");
      case 12 -> run(own, "ROLLBACK TO SAVEPOINT s");
      default -> {
        run(own, "SAVEPOINT f");
        run(own, "DELETE FROM e WHERE mine");
        run(own, edge + "TRUE)");
        assertEquals(walksByJoins(own), walks(own));
        assertThrows(
            DatabaseException.class,
            () -> run(own, "INSERT INTO v VALUES (%s, 0), (%s, 0)".formatted(b, b)));
        run(own, "ROLLBACK TO SAVEPOINT f");
      }
    }
  }

  private static List<List<Object>> walks(Session session) {
    return rows(
        session,
        "SELECT * FROM GRAPH_TABLE (g MATCH (s) (-[e]->(m WHERE m.x < 3)){1,2} (t)"
            + " COLUMNS (s.id AS s, t.id AS t, CAST(SUM(e.w) AS INT) AS w)) ORDER BY 1, 2, 3");
  }

  private static List<List<Object>> walksByJoins(Session session) {
    return rows(
        session,
        """
        WITH step AS MATERIALIZED (SELECT a, b, w FROM e WHERE CAST(a AS INT) + 0 IN (SELECT CAST(id AS INT) FROM v)
            AND CAST(b AS INT) + 0 IN (SELECT CAST(id AS INT) FROM v WHERE x < 3))
        SELECT a, b, w FROM step
        UNION ALL SELECT one.a, two.b, one.w + two.w FROM step AS one JOIN step AS two ON two.a = one.b
        ORDER BY 1, 2, 3\
        """);
  }
}
