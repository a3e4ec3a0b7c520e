package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.assertState;
import static io.phenixdb.executor.database.Sessions.rows;
import static io.phenixdb.executor.database.Sessions.run;
import static io.phenixdb.executor.database.Sessions.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.error.SqlState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

/** Stated use of edges, and how counts follow their edges and tenants. */
class EdgeCountsTest extends LearningDatabase {
  @Test
  void feedbackIsAWriteThatNeedsAPrivilegeAndPassesPolicies() {
    createStar("north");
    script(as("south") + "CALL reinforce_edge('g', 1, 2); CALL forget_edges('g')");
    script(as("north") + "BEGIN; CALL reinforce_edge('g', 1, 3, 3)");
    assertEquals("11 78 11", percents(1));
    assertEquals("", used());
    script("ROLLBACK");
    run(session, "CALL reinforce_edge('g', ?, ?, amount => ?)", 1, 4, -1.0);
    script(as("south") + "CALL forget_edges('g');" + as("north"));
    assertEquals("40 40 20", percents(1));
    script(
        "RESET ROLE; CREATE POLICY seen ON link FOR SELECT USING (true); ALTER TABLE link ENABLE ROW LEVEL SECURITY");
    script(
        as("north")
            + "CALL reinforce_edge('g', 1, 2); RESET ROLE; REVOKE UPDATE ON link FROM app; SET ROLE app");
    assertEquals("", used());
    assertState(SqlState.INSUFFICIENT_PRIVILEGE, () -> script("CALL reinforce_edge('g', 1, 2)"));
    script("RESET ROLE; BEGIN READ ONLY");
    assertState(SqlState.READ_ONLY_TRANSACTION, () -> script("CALL reinforce_edge('g', 1, 2)"));
  }

  @Test
  void concurrentFeedbackAndReadsAreAllCounted() throws Exception {
    createStar("all");
    List<Future<?>> writers = new ArrayList<>();
    try (ExecutorService threads = Executors.newFixedThreadPool(4)) {
      for (int i = 0; i < 4; i++) {
        writers.add(
            threads.submit(() -> {
              try (Session own = database.connect("me")) {
                for (int n = 0; n < 20; n++) {
                  script(own, "BEGIN;" + reads(1, 2) + "CALL reinforce_edge('g', 1, 2); COMMIT");
                  database.engine().learnFromReads();
                }
              }
            }));
      }
    }
    for (Future<?> writer : writers) {
      writer.get();
    }
    assertEquals("1>2:160", used());
  }

  @Test
  void anOpenTransactionHoldsBackOnlyTheUsesOfItsOwnEdge() {
    createStar("all");
    try (Session other = database.connect("me")) {
      script(other, "BEGIN; CALL reinforce_edge('g', 1, 2)");
      script("SELECT body FROM note WHERE id < 4");
      assertEquals("1>3:1", used());
      script(other, "COMMIT");
    }
    assertEquals("1>2:2 1>3:1", used());
  }

  @Test
  void countsFollowTheKeysOfTheirEdgesAndGoWithThem() {
    createStar("north");
    script(
        "CALL reinforce_edge('g', 1, 2, 2); CALL reinforce_edge('g', 1, 3, 3); CALL reinforce_edge('g', 1, 4, 4)");
    script("UPDATE note SET id = id + 10; UPDATE note SET body = 'new'");
    assertEquals("11>12:2 11>13:3 11>14:4", used());
    script(
        "BEGIN; DELETE FROM note; ROLLBACK; DELETE FROM link WHERE b = 12; INSERT INTO link VALUES (11, 12)");
    assertEquals("11>13:3 11>14:4", used());
    script(
        "DELETE FROM note WHERE id = 13; INSERT INTO note VALUES (13, 'south', ''); INSERT INTO link VALUES (11, 13)");
    assertEquals("11>14:4", used());
    script("TRUNCATE link; INSERT INTO link VALUES (11, 14)");
    assertEquals("", used());
  }

  @Test
  void withoutKeysACountGoesWithItsVertexOrWithTheLastParallelEdge() {
    prepare(session);
    script(
        """
        CREATE TABLE note (id TEXT PRIMARY KEY); CREATE TABLE link (n INT PRIMARY KEY, a TEXT, b TEXT);
        CREATE PROPERTY GRAPH g VERTEX TABLES (note)
          EDGE TABLES (link SOURCE KEY (a) REFERENCES note DESTINATION KEY (b) REFERENCES note WITH (PROBABILITY LEARNED));
        INSERT INTO note VALUES ('x'), ('y'), ('z');
        INSERT INTO link VALUES (1, 'x', 'y'), (2, 'x', 'y'), (3, 'x', 'z'), (4, NULL, 'z');
        CALL reinforce_edge('g', 'x', 'y'); CALL reinforce_edge('g', 'x', 'z');
        DELETE FROM link WHERE n = 1; DELETE FROM note WHERE id = 'z'; INSERT INTO note VALUES ('z')
        """);
    assertEquals("x>y:1", used());
    script("DELETE FROM link; INSERT INTO link VALUES (1, 'x', 'y')");
    assertEquals("", used());
  }

  @Test
  void tenantsWithTheirOwnEdgesBetweenSharedVerticesHaveTheirOwnCounts() {
    createStar("all");
    script(
        """
        CREATE TABLE own (tenant TEXT, a INT, b INT, PRIMARY KEY (tenant, a, b));
        CREATE OR REPLACE PROPERTY GRAPH g VERTEX TABLES (note)
          EDGE TABLES (own SOURCE KEY (a) REFERENCES note DESTINATION KEY (b) REFERENCES note WITH (PROBABILITY LEARNED));
        INSERT INTO own VALUES ('north', 1, 2), ('north', 1, 3), ('south', 1, 2), ('south', 1, 3);
        CALL reinforce_edge('g', 1, 3);
        CREATE POLICY own ON own USING (tenant = current_setting('app.tenant')); ALTER TABLE own ENABLE ROW LEVEL SECURITY;
        GRANT ALL ON own TO app; GRANT SELECT ON PROPERTY GRAPH g TO app
        """);
    script(as("north") + reads(1, 2) + "CALL reinforce_edge('g', 1, 2, 2)");
    database.engine().learnFromReads();
    assertEquals("70 30", percents(1));
    script(as("south"));
    assertEquals("25 75", percents(1));
  }

  @Test
  void oneTenantDoesNotChooseTheHalfLifeOfAnother() {
    createStar("north");
    script(
        "INSERT INTO note SELECT n, 'south', '' FROM generate_series(11, 13) AS n; INSERT INTO link VALUES (11, 12), (11, 13)");
    script("CALL reinforce_edge('g', 1, 2, 20); CALL reinforce_edge('g', 11, 12, 20)");
    pass(Duration.ofDays(14));
    script(as("north"));
    String before = percents(1);
    script(as("south") + reads(11, 13));
    database.engine().learnFromReads();
    assertEquals("25 75", percents(11), "the habit of south has changed, so it counts by the day");
    script(as("north"));
    assertEquals(before, percents(1));
  }

  @Test
  void aDumpHoldsWhatWasLearned() {
    createStar("north");
    script(reads(1, 2) + "CALL reinforce_edge('g', 1, 3, -2.5)");
    database.engine().learnFromReads();
    List<List<Object>> learned = rows(session, "SELECT * FROM sys.learned_edges ORDER BY 5");
    String restore =
        (String) value(session, "SELECT statement FROM sys.dump WHERE statement LIKE 'CALL%'");
    script("CALL forget_edges('g')");
    assertEquals("33 33 33", percents(1));
    script(restore);
    assertEquals(learned, rows(session, "SELECT * FROM sys.learned_edges ORDER BY 5"));
    script(as("north"));
    assertState(SqlState.INSUFFICIENT_PRIVILEGE, () -> script(restore));
  }

  @Test
  void rowsOfOneTenantThatAreUsedTogetherGetAShortcutUntilItStaysUnlikely() {
    createNotes("SHORTCUTS");
    script(
        "INSERT INTO note SELECT n, CASE WHEN n < 5 THEN 'north' ELSE 'south' END, '' FROM generate_series(1, 5) AS n");
    script("INSERT INTO link VALUES (1, 2), (2, 3), (1, 4)");
    String links = "SELECT a || '>' || b FROM link ORDER BY 1";
    String walk = "BEGIN;" + reads(1, 2, 3, 5) + "COMMIT;";
    script(walk + walk);
    assertEquals("1>2:2 2>3:2", used());
    script(walk);
    assertEquals("1>2:3 1>3:3 2>3:3", used());
    assertEquals(
        "3",
        text(rows(session, "SELECT destination_key FROM sys.learned_edges WHERE is_shortcut")));
    script("CALL reinforce_edge('g', 1, 2, 10000)");
    for (int days : new int[] {1, 29}) {
      pass(Duration.ofDays(days));
      database.engine().learnFromReads();
      assertEquals("1>2 1>3 1>4 2>3", text(rows(session, links)));
    }
    pass(Duration.ofDays(1));
    database.engine().learnFromReads();
    assertEquals(
        "1>2 1>4 2>3", text(rows(session, links)), "the user's edge is as unlikely, and stays");
    script(walk + walk + walk);
    assertTrue(used().contains("1>3:3"));
    script("CALL forget_edges('g')");
    assertEquals("1>2 1>4 2>3", text(rows(session, links)));
  }

  @Test
  void learningIsNoReasonForAnUpdateOfAnEdgeOrVertexToFail() {
    createStar("all");
    script("ALTER TABLE link ADD COLUMN label TEXT");
    try (Session other = database.connect("me")) {
      for (String level : List.of("REPEATABLE READ", "SERIALIZABLE")) {
        script(other, "BEGIN ISOLATION LEVEL " + level + "; SELECT count(*) FROM link");
        script("SELECT body FROM note WHERE id IN (1, 2)");
        database.engine().learnFromReads();
        script(other, "UPDATE link SET label = 'x'; UPDATE note SET body = 'y'; COMMIT");
      }
    }
    assertEquals("1>2:2", used());
  }

  @Test
  void aBranchStartsWithTheCountsAndKeepsItsOwn() {
    createStar("all");
    script("CALL reinforce_edge('g', 1, 2); CREATE DATABASE copy TEMPLATE " + database.name());
    try (Session branch = database.databases().get("copy").connect("me")) {
      script(branch, "CALL reinforce_edge('g', 1, 2, 2)");
      assertEquals(3L, value(branch, "SELECT max(times_used) FROM sys.learned_edges"));
    }
    assertEquals("1>2:1", used());
  }
}
