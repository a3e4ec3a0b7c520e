package io.phenixdb.executor.database;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.executor.session.Session;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which reads count as uses of edges, and which reads are paired. */
class ImplicitUseTest extends LearningDatabase {
  private static final String NEIGHBOURS =
      "GRAPH_TABLE (g MATCH (x WHERE x.id = 1)-[e]->(y) COLUMNS (y.id, y.body%s))";

  /** Each query follows a read of note 1, in a transaction of its own. */
  private void assertUses(String expected, String... queries) {
    for (String query : queries) {
      script("CALL forget_edges('g'); BEGIN;" + reads(1) + query + "; COMMIT");
      assertEquals(expected, used(), query);
    }
  }

  @Test
  void aRowCountsHoweverItIsFound() {
    createStar("all");
    script("CREATE VIEW bodies AS SELECT upper(body) AS loud FROM note");
    assertUses(
        "1>3:1",
        "SELECT body FROM note WHERE body = 'n3'",
        "SELECT id FROM note ORDER BY abs(id - 3) LIMIT 1",
        "SELECT loud FROM bodies WHERE loud = 'N3'",
        "WITH c AS (SELECT body FROM note) SELECT length(body) FROM c WHERE body = 'n3'",
        "SELECT body FROM " + NEIGHBOURS.formatted("") + " WHERE body LIKE '%3'",
        "SELECT y.body FROM (SELECT body FROM note) x JOIN note y ON y.body > x.body WHERE x.body = 'n2' ORDER BY 1 LIMIT 1",
        "SELECT x.body FROM (SELECT body FROM note) x JOIN note y ON y.body < x.body WHERE y.id = 2 ORDER BY 1 LIMIT 1",
        "SELECT n.body FROM (VALUES (3), (9)) v (k) LEFT JOIN note n ON n.id = k WHERE k > 0",
        "SELECT l.body FROM (VALUES (3)) v (k), LATERAL (SELECT body FROM note WHERE id = k) l",
        "SELECT body FROM note n WHERE EXISTS (SELECT 1 FROM note m WHERE m.id = n.id + 1 AND m.id = 4)",
        "SELECT body FROM note WHERE id = 3 UNION ALL SELECT 'other' ORDER BY 1",
        "SELECT body, rank() OVER (ORDER BY id) FROM note WHERE id = 3",
        "SELECT body FROM note WHERE id = 3; SELECT body FROM note WHERE id = 3");
  }

  @Test
  void whatIsNotReturnedTeachesNothing() {
    createStar("all");
    assertUses(
        "",
        "SELECT body FROM note WHERE id = 3 AND body = 'other'",
        "SELECT count(*) FROM note WHERE id = 3",
        "SELECT 1 FROM note WHERE id = 3",
        "SELECT * FROM note",
        "SELECT body FROM (VALUES (3)) v (k) ASOF JOIN note MATCH_CONDITION k >= id ON TRUE LIMIT 1",
        "EXPLAIN ANALYZE SELECT body FROM note WHERE id = 3",
        "UPDATE note SET body = body WHERE id = 3",
        "DELETE FROM link WHERE b = 3; INSERT INTO link VALUES (1, 3)",
        "OBSERVE note KEY 3",
        "TRAVERSE g FROM 1 DEPTH 2",
        "SELECT body FROM "
            + NEIGHBOURS.formatted(", EDGE_PROBABILITY(e) AS p")
            + " ORDER BY p DESC LIMIT 1",
        "SELECT body FROM TABLE(SPREAD_ACTIVATION(GRAPH => 'g', SEEDS => ARRAY[1])) JOIN note USING (id) WHERE id = 3",
        "SAVEPOINT s;" + reads(3) + "ROLLBACK TO s",
        reads(3) + "ROLLBACK; BEGIN",
        "SET LOCAL implicit_learning = off;" + reads(3));
    script("INSERT INTO note SELECT n, 'all', '' FROM generate_series(5, 300) AS n");
    assertUses("", "SELECT body FROM note WHERE id > 0");
  }

  @Test
  void aTenantTrainsOnlyWhatItSees() {
    createStar("north");
    script(as("south") + "SELECT body FROM note WHERE id IN (1, 3)");
    assertEquals("", used());
    script(
        "RESET ROLE; CREATE POLICY most ON link USING (b <> 3); ALTER TABLE link ENABLE ROW LEVEL SECURITY");
    script(as("north") + "SELECT body FROM note WHERE id IN (1, 2, 3)");
    assertEquals("1>2:1", used());
  }

  @Test
  void aSessionPairsItsReadsUntilItIsResetOrReassigned() {
    createStar("all");
    for (String between :
        List.of(
            "DISCARD ALL;" + as("north"),
            "RESET ALL;" + as("north"),
            as("south"),
            "RESET ROLE;",
            "BEGIN;")) {
      script(
          "DISCARD ALL;"
              + as("north")
              + reads(1)
              + between
              + reads(3)
              + (between.equals("BEGIN;") ? "COMMIT" : ""));
      assertEquals("", used(), between);
    }
    script("DISCARD ALL;" + as("north") + reads(1) + "SET work_mem = '8MB';" + reads(3));
    assertEquals("1>3:1", used());
  }

  private static String in(String context, int note, String end) {
    return "BEGIN; SET LOCAL learning_context = '" + context + "';" + reads(note) + end + ";";
  }

  @Test
  void aNamedContextSpansSessionsOfOneUserAndTenant() {
    createStar("all");
    try (Session other = database.connect("me")) {
      script(as("north") + in("chat", 1, "COMMIT") + in("lost", 1, "ROLLBACK"));
      script(other, in("chat", 2, "COMMIT") + as("south") + in("chat", 2, "COMMIT"));
      script(
          other,
          as("north")
              + in("other", 2, "COMMIT")
              + in("lost", 2, "COMMIT")
              + in("chat", 3, "COMMIT"));
    }
    assertEquals("1>3:1", used());
  }

  @Test
  void aReadTeachesNoEdgeThatTakesItsKeyBeforeTheTurn() {
    createStar("north");
    script(reads(1, 3) + "DELETE FROM link; INSERT INTO link VALUES (1, 2), (1, 3)");
    assertEquals("", used());
  }

  @Test
  void theCandidatesOfASearchTeachNothing() {
    createStar("all");
    script(
        """
        ALTER TABLE note ADD COLUMN v VECTOR(2);
        UPDATE note SET v = CAST('[' || id || ',1]' AS VECTOR(2));
        CREATE FULLTEXT INDEX ON note (body);
        CREATE INDEX ON note USING hnsw (v vector_l2_ops)
        """);
    assertUses(
        "1>3:1",
        "SELECT body FROM note ORDER BY v <-> '[3,1]' LIMIT 1",
        "SELECT body FROM note ORDER BY HYBRID_RANK(MATCH (body) AGAINST ('n3'), v <-> '[3,1]') DESC LIMIT 1");
  }

  @Test
  void rowsThatWereNotFetchedBeforeTheCommitTeachNothing() {
    createStar("all");
    script("BEGIN");
    try (var statement = session.prepare("SELECT body FROM note WHERE id IN (1, 3)");
        var result = statement.execute(List.of(), 0, 0)) {
      session.commit();
      assertEquals(1, result.next().width());
    }
    assertEquals("", used());
  }
}
