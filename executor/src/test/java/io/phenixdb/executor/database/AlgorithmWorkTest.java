package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.rows;
import static io.phenixdb.executor.database.Sessions.run;
import static io.phenixdb.executor.database.Sessions.value;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Algorithms that start from seeds read the rows of their neighbourhood, not of the graph. */
@Tag("long")
class AlgorithmWorkTest {
  private static final List<String> CALLS =
      List.of(
          "SPREAD_ACTIVATION(%s, SEEDS => ARRAY[m.id], MAX_HOPS => 2)",
          "SPREAD_ACTIVATION(%s, SEEDS => ARRAY[m.id], MAX_HOPS => 2, WEIGHT => 'weight')",
          "PERSONALIZED_PAGERANK(%s, SEEDS => ARRAY[m.id], TOLERANCE => 0.01, WEIGHT => 1.0 / e.weight)",
          "NODE_SIMILARITY(%s, SEEDS => ARRAY[m.id], WEIGHT => 'weight')",
          "BFS(%s, SOURCE => m.id, MAX_HOPS => 2)",
          "SSSP(%s, SOURCE => m.id, MAX_DISTANCE => 8, WEIGHT => 'weight')");

  @Test
  void seededAlgorithmsReadTheirNeighbourhoodUnderPoliciesAndBesideAWriter() {
    try (Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
        Session owner = database.connect("me");
        Session writer = database.connect("me")) {
      load(owner);
      for (String call : CALLS) {
        run(writer, "INSERT INTO follows VALUES (7, 8, 1)");
        run(writer, "BEGIN");
        run(writer, "INSERT INTO follows VALUES (11, 9, 1)");
        assertLocal(owner, call.formatted("GRAPH => 'g'"), "NONE");
        assertLocal(
            owner,
            call.formatted(
                "GRAPH => 'g', VERTEX_WHERE => v.id <> m.id + 1, EDGE_WHERE => e.weight < 9"),
            "reader");
        run(writer, "COMMIT");
      }
    }
  }

  private static void load(Session session) {
    for (String statement :
        List.of(
            "CREATE TABLE member (id INT PRIMARY KEY, active BOOLEAN)",
            "CREATE TABLE follows (a INT REFERENCES member, b INT REFERENCES member, weight INT)",
            "INSERT INTO member SELECT i, MOD(i, 50) <> 49 FROM generate_series(0, 19999) AS s (i)",
            "INSERT INTO follows SELECT id, MOD((id + 31) * k, 20000), 1 + MOD(id + k, 9)"
                + " FROM member, (VALUES (7919), (1049), (15487), (3253), (49979)) AS v (k)",
            "CREATE PROPERTY GRAPH g VERTEX TABLES (member) EDGE TABLES (follows"
                + " SOURCE KEY (a) REFERENCES member DESTINATION KEY (b) REFERENCES member)",
            "CREATE ROLE me SUPERUSER",
            "CREATE ROLE reader",
            "GRANT SELECT ON member TO reader",
            "GRANT SELECT ON follows TO reader",
            "GRANT SELECT ON PROPERTY GRAPH g TO reader",
            "CREATE POLICY shown ON member USING (active)",
            "ALTER TABLE member ENABLE ROW LEVEL SECURITY",
            "ANALYZE")) {
      run(session, statement);
    }
  }

  /** The results are joined to their rows, which must not scan the table either. */
  private static void assertLocal(Session session, String call, String role) {
    rows(session, "SELECT pg_stat_statements_reset()");
    run(session, "SET ROLE " + role);
    Object found =
        value(
            session,
            "SELECT COUNT(f.active) FROM member AS m, LATERAL TABLE(%s) AS r JOIN member AS f ON f.id = r.id WHERE m.id IN (11, 12)"
                .formatted(call));
    run(session, "RESET ROLE");
    Object read =
        value(session, "SELECT SUM(hot_rows_read + warm_rows_read) FROM pg_stat_statements");
    assertTrue(((Number) found).longValue() > 4, call + " finds " + found);
    assertTrue(((Number) read).longValue() < 4_000, call + " reads " + read);
  }
}
