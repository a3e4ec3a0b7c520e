package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.assertState;
import static io.phenixdb.executor.database.Sessions.rows;
import static io.phenixdb.executor.database.Sessions.run;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Patterns with billions of paths, over 25 vertices with an edge between each two. */
class PatternLimitsTest {
  private static final long BUDGET_BYTES = 8 << 20;

  private Database database;
  private Session session;

  @BeforeEach
  void open() {
    database =
        EmbeddedDatabase.open(
            new DatabaseOptions(DatabaseOptions.inMemory().storage(), BUDGET_BYTES));
    session = database.connect("me");
    run(session, "CREATE TABLE v (id INT PRIMARY KEY)");
    run(session, "CREATE TABLE e (a INT REFERENCES v, b INT REFERENCES v)");
    run(
        session,
        "CREATE PROPERTY GRAPH g VERTEX TABLES (v) EDGE TABLES (e SOURCE KEY (a) REFERENCES v (id)"
            + " DESTINATION KEY (b) REFERENCES v (id))");
    for (int i = 0; i < 25; i++) {
      run(session, "INSERT INTO v VALUES (" + i + ")");
    }
    run(session, "INSERT INTO e SELECT x.id, y.id FROM v AS x, v AS y");
  }

  @AfterEach
  void close() {
    database.close();
  }

  private static String count(String pattern) {
    return "SELECT COUNT(*) FROM GRAPH_TABLE (g MATCH " + pattern + " COLUMNS (1 AS one))";
  }

  @Test
  void searchesThatKeepTooManyPathsEndWithinTheirMemory() {
    for (String search : List.of("SHORTEST 1000000", "ANY 1000000 ACYCLIC")) {
      assertState(
          SqlState.OUT_OF_MEMORY, () -> rows(session, count(search + " (a)-[e]->{6,9}(b)")));
      assertEquals(List.of(List.of(625L)), rows(session, count("(a)-[e]->(b)")));
    }
  }

  @Test
  void enumerationsEndWithTheirTimeoutAndWithTheRowsThatAreWanted() {
    run(session, "SET statement_timeout = '200ms'");
    assertState(SqlState.QUERY_CANCELED, () -> rows(session, count("(a)-[e]->{1,9}(b)")));
    assertState(SqlState.QUERY_CANCELED, () -> rows(session, count("TRAIL (a)-[e]->{1,9}(b)")));
    assertState(
        SqlState.QUERY_CANCELED,
        () -> rows(session, count("ALL SHORTEST TRAIL (a)-[e]->{6,9}(b)")));
    run(session, "SET statement_timeout = 0");
    String few =
        "SELECT b FROM GRAPH_TABLE (g MATCH (a)-[e]->{9,9}(b) COLUMNS (b.id AS b)) LIMIT 3";
    assertEquals(3, rows(session, few).size());
  }

  @Test
  void walksAreNotEnumeratedWhereDuplicatesDoNotMatter() {
    String ends = "GRAPH_TABLE (g MATCH (a WHERE a.id = 0)-[e]->{1,9}(b) COLUMNS (b.id))";
    for (String query :
        List.of(
            "SELECT COUNT(DISTINCT id) FROM " + ends,
            "SELECT CAST(MAX(id) + 1 AS BIGINT) FROM " + ends,
            "SELECT COUNT(*) FROM (SELECT id FROM " + ends + " UNION SELECT 0) AS u",
            "SELECT COUNT(*) FROM v WHERE id IN (SELECT id FROM " + ends + ")",
            "SELECT COUNT(*) FROM v WHERE id + 25 NOT IN (SELECT id FROM " + ends + ")",
            "SELECT COUNT(*) FROM v WHERE NOT EXISTS (SELECT 1 FROM " + ends + " WHERE id > 24)",
            "SELECT COUNT(*) FROM v WHERE EXISTS (SELECT 1 FROM "
                + ends
                + " AS t WHERE t.id = v.id)")) {
      assertEquals(List.of(List.of(25L)), rows(session, query), query);
    }
  }
}
