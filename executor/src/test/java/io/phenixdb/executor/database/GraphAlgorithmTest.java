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
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Graph algorithms through SQL. Roads: 1-2, 2-3, 3-1 of length 1, 3-4 of 5, and 5 alone. */
class GraphAlgorithmTest {
  private static Database database;
  private static Session session;

  @BeforeAll
  static void open() {
    database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
    session = database.connect("me");
    run(session, "CREATE TABLE town (id INT PRIMARY KEY)");
    run(
        session,
        "CREATE TABLE road (id INT PRIMARY KEY, a INT REFERENCES town, b INT REFERENCES town,"
            + " km DECIMAL(6, 2), name VARCHAR)");
    run(
        session,
        "CREATE PROPERTY GRAPH roads VERTEX TABLES (town) EDGE TABLES (road SOURCE KEY (a)"
            + " REFERENCES town DESTINATION KEY (b) REFERENCES town)");
    run(session, "INSERT INTO town VALUES (5), (4), (3), (2), (1)");
    run(
        session,
        "INSERT INTO road VALUES (1, 1, 2, 1, 'x'), (2, 2, 3, 1, 'x'), (3, 3, 1, 1, 'x'),"
            + " (4, 3, 4, 5.5, 'x')");
    run(session, "CREATE TABLE stop (line VARCHAR, nr INT, PRIMARY KEY (line, nr))");
    run(
        session,
        "CREATE PROPERTY GRAPH mixed VERTEX TABLES (town, stop) EDGE TABLES (road SOURCE KEY (a)"
            + " REFERENCES town DESTINATION KEY (b) REFERENCES town)");
    run(session, "INSERT INTO stop VALUES ('s1', 2), ('s1', 1)");
  }

  @AfterAll
  static void close() {
    database.close();
  }

  private static List<Object> values(String call) {
    return rows(session, "SELECT * FROM TABLE(" + call + ") ORDER BY 1").stream()
        .map(List::getLast)
        .toList();
  }

  private static void assertValues(String call, Object... expected) {
    assertEquals(Arrays.asList(expected), values(call), call);
  }

  @Test
  void node2vecGivesEveryVertexAVectorThatSearchesCanUse() {
    String call = "NODE2VEC(GRAPH => 'roads', DIMENSIONS => 8, SEED => 7)";
    List<List<Object>> vectors =
        rows(session, "SELECT id, CAST(embedding AS VARCHAR) FROM TABLE(" + call + ") ORDER BY 1");
    assertEquals(5, vectors.size());
    assertEquals(
        vectors,
        rows(session, "SELECT id, CAST(embedding AS VARCHAR) FROM TABLE(" + call + ") ORDER BY 1"));
    assertEquals(
        List.of(List.of(1)),
        rows(
            session,
            "SELECT a.id FROM TABLE("
                + call
                + ") AS a ORDER BY a.embedding <=> (SELECT embedding FROM TABLE("
                + call
                + ") AS b WHERE b.id = 1) LIMIT 1"));
    run(session, "CREATE TABLE town_vector (id INT PRIMARY KEY, v VECTOR(8))");
    run(session, "INSERT INTO town_vector SELECT id, embedding FROM TABLE(" + call + ")");
    assertEquals(List.of(List.of(5L)), rows(session, "SELECT COUNT(v) FROM town_vector"));
    assertState(
        SqlState.INVALID_ARGUMENT,
        () -> rows(session, "SELECT * FROM TABLE(NODE2VEC(GRAPH => 'roads', P => 0))"));
  }

  @Test
  void whatWasCopiedForOneStatementIsUsedAgainOnlyWhileNothingHasChanged() {
    try (Database other = EmbeddedDatabase.open(DatabaseOptions.inMemory());
        Session writer = other.connect("w");
        Session reader = other.connect("r")) {
      run(writer, "CREATE TABLE town (id INT PRIMARY KEY)");
      run(writer, "CREATE TABLE road (id INT PRIMARY KEY, a INT, b INT)");
      run(
          writer,
          "CREATE PROPERTY GRAPH g VERTEX TABLES (town) EDGE TABLES (road SOURCE KEY (a)"
              + " REFERENCES town (id) DESTINATION KEY (b) REFERENCES town (id))");
      run(writer, "INSERT INTO town VALUES (1), (2), (3)");
      run(writer, "INSERT INTO road VALUES (1, 1, 2)");
      String reached = "SELECT COUNT(depth) FROM TABLE(BFS(GRAPH => 'g', SOURCE => 1))";
      assertEquals(List.of(List.of(2L)), rows(reader, reached));
      assertEquals(List.of(List.of(2L)), rows(reader, reached));
      run(reader, "BEGIN ISOLATION LEVEL REPEATABLE READ");
      assertEquals(List.of(List.of(2L)), rows(reader, reached));
      run(writer, "INSERT INTO road VALUES (2, 2, 3)");
      assertEquals(List.of(List.of(3L)), rows(writer, reached));
      assertEquals(List.of(List.of(2L)), rows(reader, reached), "an older snapshot");
      run(reader, "COMMIT");
      assertEquals(List.of(List.of(3L)), rows(reader, reached));
      run(reader, "BEGIN ISOLATION LEVEL REPEATABLE READ");
      run(reader, "DELETE FROM road WHERE id = 1");
      assertEquals(List.of(List.of(1L)), rows(reader, reached), "own changes");
      assertEquals(List.of(List.of(3L)), rows(writer, reached), "not those of others");
      run(reader, "ROLLBACK");
      run(writer, "DELETE FROM town WHERE id = 3");
      assertEquals(List.of(List.of(2L)), rows(writer, reached), "a vertex that is gone");
    }
  }

  @Test
  void distancesAreCountedInEdgesOrWeights() {
    assertValues("BFS(GRAPH => 'roads', SOURCE => 2)", 2, 0, 1, 2, null);
    assertValues("BFS(GRAPH => 'roads', SOURCE => 4)", null, null, null, 0, null);
    assertValues("BFS(GRAPH => 'roads', SOURCE => 4, DIRECTION => 'IN')", 3, 2, 1, 0, null);
    assertValues("SSSP(GRAPH => 'roads', SOURCE => 1, WEIGHT => 'km')", 0.0, 1.0, 2.0, 7.5, null);
    assertValues(
        "SSSP(GRAPH => 'roads', SOURCE => 1, WEIGHT => 'km', DIRECTION => 'ANY')",
        0.0,
        1.0,
        1.0,
        6.5,
        null);
    assertEquals(
        List.of(List.of(3, 2)),
        rows(session, "SELECT * FROM TABLE(BFS(GRAPH => 'roads', SOURCE => ?)) WHERE id = 3", 1));
  }

  @Test
  void componentsAndCommunitiesAreKnownByTheirFirstVertex() {
    assertValues("WCC(GRAPH => 'roads')", 1, 1, 1, 1, 5);
    assertValues("SCC(GRAPH => 'roads')", 1, 1, 1, 4, 5);
    assertValues("CDLP(GRAPH => 'roads', ITERATIONS => 1)", 2, 1, 1, 3, 5);
    assertValues("LOUVAIN(GRAPH => 'roads', WEIGHT => 'km')", 1, 1, 3, 3, 5);
  }

  @Test
  void structureIsCountedRoundEachVertex() {
    assertValues("TRIANGLES(GRAPH => 'roads')", 1L, 1L, 1L, 0L, 0L);
    assertValues("DEGREE(GRAPH => 'roads')", 1L, 1L, 2L, 0L, 0L);
    assertValues("DEGREE(GRAPH => 'roads', DIRECTION => 'ANY')", 2L, 2L, 3L, 1L, 0L);
    assertValues("KCORE(GRAPH => 'roads')", 2, 2, 2, 1, 0);
    assertValues("LCC(GRAPH => 'roads', DIRECTION => 'ANY')", 1.0, 1.0, 1.0 / 3, 0.0, 0.0);
    assertValues("BETWEENNESS(GRAPH => 'roads', DIRECTION => 'ANY')", 0.0, 0.0, 2.0, 0.0, 0.0);
    assertValues("CLOSENESS(GRAPH => 'roads')", 3.0 / 4 * 3 / 6, 3.0 / 4 * 3 / 5, 0.5625, 0.0, 0.0);
  }

  @Test
  void algorithmsSeeTheOwnTransaction() {
    run(session, "BEGIN");
    run(session, "INSERT INTO road VALUES (9, 4, 5, 1, 'x')");
    assertValues("WCC(GRAPH => 'roads')", 1, 1, 1, 1, 1);
    run(session, "ROLLBACK");
    assertValues("WCC(GRAPH => 'roads')", 1, 1, 1, 1, 5);
  }

  @Test
  void severalVertexTablesAreToldApartAndChosenByLabel() {
    assertEquals(
        List.of(
            Arrays.asList(null, "s1", 1, "stop", "stop(s1,1)"),
            Arrays.asList(null, "s1", 2, "stop", "stop(s1,2)")),
        rows(
            session,
            "SELECT * FROM TABLE(WCC(GRAPH => 'mixed', VERTEX => 'stop')) ORDER BY line, nr"));
    assertEquals(
        7L, Sessions.value(session, "SELECT COUNT(*) FROM TABLE(DEGREE(GRAPH => 'mixed'))"));
    assertEquals(
        5L,
        Sessions.value(
            session,
            "SELECT COUNT(*) FROM TABLE(PAGERANK(GRAPH => 'mixed', VERTEX => ARRAY['town']))"));
  }

  @Test
  void aKeyIsLookedUpAmongTheVerticesThatTakePart() {
    run(session, "CREATE TABLE region (id INT PRIMARY KEY)");
    run(session, "INSERT INTO region VALUES (1), (2)");
    run(session, "CREATE TABLE lies_in (t INT PRIMARY KEY, r INT)");
    run(session, "INSERT INTO lies_in VALUES (1, 2)");
    run(
        session,
        "CREATE PROPERTY GRAPH atlas VERTEX TABLES (town, region) EDGE TABLES (road SOURCE KEY (a)"
            + " REFERENCES town DESTINATION KEY (b) REFERENCES town, lies_in SOURCE KEY (t)"
            + " REFERENCES town DESTINATION KEY (r) REFERENCES region)");
    assertState(SqlState.INVALID_ARGUMENT, () -> values("BFS(GRAPH => 'atlas', SOURCE => 1)"));
    assertValues("BFS(GRAPH => 'atlas', VERTEX => 'town', SOURCE => 1)", 0, 1, 2, 3, null);
    assertEquals(
        5L,
        Sessions.value(
            session,
            "SELECT COUNT(depth) FROM TABLE(BFS(GRAPH => 'atlas', SOURCE => CAST(? AS TEXT)))",
            "town(1)"));
    assertEquals(
        1L,
        Sessions.value(
            session, "SELECT COUNT(depth) FROM TABLE(BFS(GRAPH => 'atlas', SOURCE => ?))", 4));
    assertEquals(
        1L,
        Sessions.value(
            session,
            "SELECT COUNT(*) FROM TABLE(SPREAD_ACTIVATION(GRAPH => 'atlas', SEEDS => CAST(? AS TEXT[])))",
            List.of("region(1)")));
    assertEquals(
        4L,
        Sessions.value(
            session,
            "SELECT COUNT(*) FROM TABLE(SPREAD_ACTIVATION(GRAPH => 'atlas', VERTEX => 'town',"
                + " SEEDS => ARRAY[1]))"));
  }

  @Test
  void activationFollowsEdgesByTheirWeight() {
    String spread =
        "SELECT id, CAST(ROUND(activation * 13) AS INTEGER), hops FROM TABLE(SPREAD_ACTIVATION("
            + "GRAPH => 'roads', SEEDS => ARRAY[3], DECAY => 1, MAX_HOPS => 1%s)) ORDER BY 2 DESC";
    assertEquals(
        List.of(List.of(3, 13, 0), List.of(4, 11, 1), List.of(1, 2, 1)),
        rows(session, spread.formatted(", WEIGHT => 'km'")));
    run(session, "BEGIN");
    run(session, "UPDATE road SET km = NULL WHERE id = 4");
    assertEquals(
        List.of(List.of(3, 13, 0), List.of(1, 13, 1)),
        rows(session, spread.formatted(", WEIGHT => 'km'").replace("2 DESC", "3")));
    run(session, "UPDATE road SET km = -1 WHERE id = 4");
    assertState(
        SqlState.INVALID_ARGUMENT, () -> rows(session, spread.formatted(", WEIGHT => 'km'")));
    run(session, "ROLLBACK");
  }

  @Test
  void seedsBeginWithTheirStrengths() {
    String spread =
        "SELECT id, activation FROM TABLE(SPREAD_ACTIVATION(GRAPH => 'roads', VERTEX => 'town',"
            + " SEEDS => ARRAY[3, 77, 1], STRENGTHS => %s, MAX_HOPS => 0)) ORDER BY id";
    assertEquals(
        List.of(List.of(1, 0.5), List.of(3, 2.0)),
        rows(session, spread.formatted("ARRAY[2, 9, 0.5]")));
    assertEquals(
        List.of(List.of(3, 2.0)),
        rows(session, spread.formatted("ARRAY[2, 9, CAST(NULL AS INT)]")));
    String found = "FROM town WHERE id <> 2 ORDER BY id DESC LIMIT 2";
    assertEquals(
        List.of(List.of(4, 2.0), List.of(5, 2.5)),
        rows(
            session,
            spread
                .formatted("ARRAY(SELECT id / 2.0 " + found + ")")
                .replace("ARRAY[3, 77, 1]", "ARRAY(SELECT id " + found + ")")));
    for (String wrong : List.of("ARRAY[1, 2]", "ARRAY[1, 2, -3]", "1")) {
      assertState(SqlState.INVALID_ARGUMENT, () -> rows(session, spread.formatted(wrong)));
    }
  }

  @Test
  void conditionsWeightsAndSeedsTakeParameters() {
    String sql =
        "SELECT MAX(distance) FROM TABLE(SSSP(GRAPH => 'roads', WEIGHT => e.km + ?, SOURCE => ?,"
            + " EDGE_WHERE => e.km < ?, VERTEX_WHERE => v.id <> ?, MAX_DISTANCE => ?))";
    assertEquals(10.5, Sessions.value(session, sql, 1, 1, 9, 0, 99));
    assertEquals(4.0, Sessions.value(session, sql, 1, 1, 5, 0, 99));
    assertEquals(1.0, Sessions.value(session, sql, 0, 1, 9, 3, 99));
    assertEquals(5.5, Sessions.value(session, sql, 0, 3, 9, 0, 6));
    assertEquals(
        List.of(List.of(2)),
        rows(
            session,
            "SELECT nr FROM TABLE(PERSONALIZED_PAGERANK(GRAPH => 'mixed', SEEDS => ARRAY[?]))",
            "stop(s1,2)"));
  }

  @Test
  void wrongArgumentsAreRefused() {
    assertState(SqlState.INVALID_ARGUMENT, () -> values("BFS(GRAPH => 'roads', SOURCE => 77)"));
    assertState(
        SqlState.INVALID_ARGUMENT,
        () -> values("SSSP(GRAPH => 'roads', SOURCE => 1, WEIGHT => 'name')"));
    run(session, "BEGIN");
    run(session, "UPDATE road SET km = -1 WHERE id = 1");
    assertState(
        SqlState.INVALID_ARGUMENT,
        () -> values("SSSP(GRAPH => 'roads', SOURCE => 1, WEIGHT => 'km')"));
    run(session, "ROLLBACK");
  }

  @Test
  @Tag("long")
  void aLongAlgorithmSaysHowFarItIsAndEndsWhenItIsCancelled() throws Exception {
    String endless =
        "SELECT COUNT(*) FROM TABLE(NODE2VEC(GRAPH => 'roads', WALKS => 1000000, LENGTH => 10000))";
    try (Session walker = database.connect("walker");
        ExecutorService threads = Executors.newSingleThreadExecutor()) {
      Future<?> outcome =
          threads.submit(() -> assertState(SqlState.QUERY_CANCELED, () -> rows(walker, endless)));
      String progress =
          "SELECT COUNT(*) FROM sys.statements WHERE rows_done > 0 AND rows_total = 5000000"
              + " AND session_id = "
              + walker.id();
      while (!outcome.isDone() && Sessions.value(session, progress).equals(0L)) {
        Thread.onSpinWait();
      }
      database.cancel(walker.id());
      outcome.get();
    }
  }

  @Test
  void keysThatNobodyReadsAreNotMade() {
    assertEquals(
        List.of(List.of(3)),
        rows(session, "SELECT MAX(depth) FROM TABLE(BFS(GRAPH => 'roads', SOURCE => 1))"));
    assertEquals(
        List.of(List.of(4, 3)),
        rows(
            session,
            "SELECT id, depth FROM TABLE(BFS(GRAPH => 'mixed', VERTEX => 'town', SOURCE => '1'))"
                + " ORDER BY depth DESC NULLS LAST LIMIT 1"));
    assertEquals(
        List.of(List.of("town", 5L), List.of("stop", 2L)),
        rows(
            session,
            "SELECT vertex_table, COUNT(*) FROM TABLE(DEGREE(GRAPH => 'mixed'))"
                + " GROUP BY vertex_table ORDER BY 2 DESC"));
    assertEquals(
        List.of(List.of(4)),
        rows(
            session,
            "SELECT id FROM town WHERE id IN (SELECT t.id FROM TABLE(BFS(GRAPH => 'roads',"
                + " SOURCE => 1)) AS t WHERE t.depth = 3)"));
  }

  @Test
  void anEmptyGraphHasNoRows() {
    run(session, "CREATE TABLE nothing (id INT PRIMARY KEY)");
    run(session, "CREATE PROPERTY GRAPH hollow VERTEX TABLES (nothing)");
    for (String name :
        List.of("WCC", "SCC", "CDLP", "LCC", "TRIANGLES", "DEGREE", "BETWEENNESS", "CLOSENESS")) {
      assertValues(name + "(GRAPH => 'hollow')");
    }
    for (String name : List.of("KCORE", "LOUVAIN", "PAGERANK")) {
      assertValues(name + "(GRAPH => 'hollow')");
    }
  }
}
