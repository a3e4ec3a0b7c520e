package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.assertState;
import static io.phenixdb.executor.database.Sessions.rows;
import static io.phenixdb.executor.database.Sessions.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Counts of patterns along the edges, against counts of the same joins row by row. */
class PatternCountTest {
  private Database database;
  private Session session;

  @BeforeEach
  void open() {
    database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
    session = database.connect("me");
    run(session, "CREATE TABLE v (id INT PRIMARY KEY, n INT)");
    run(session, "CREATE TABLE w (id INT PRIMARY KEY, owner INT NOT NULL REFERENCES v)");
    run(
        session,
        "CREATE TABLE e (id INT PRIMARY KEY, a INT NOT NULL REFERENCES v, b INT REFERENCES v)");
    run(session, "CREATE TABLE loose (a INT, b INT)");
    run(
        session,
        "CREATE PROPERTY GRAPH g VERTEX TABLES (v, w) EDGE TABLES (e SOURCE KEY (a) REFERENCES v"
            + " (id) DESTINATION KEY (b) REFERENCES v (id), loose SOURCE KEY (a) REFERENCES v (id)"
            + " DESTINATION KEY (b) REFERENCES w (id), w AS owned KEY (id) SOURCE KEY (id)"
            + " REFERENCES w (id) DESTINATION KEY (owner) REFERENCES v (id))");
  }

  @AfterEach
  void close() {
    database.close();
  }

  private void fill(SplittableRandom random) {
    for (int i = 0; i < 12; i++) {
      run(session, "INSERT INTO v VALUES (" + i + ", " + i % 4 + ")");
    }
    for (int i = 0; i < 10; i++) {
      run(session, "INSERT INTO w VALUES (" + i + ", " + random.nextInt(12) + ")");
    }
    for (int i = 0; i < 40; i++) {
      String end = i % 10 == 3 ? "NULL" : "" + random.nextInt(12);
      run(session, "INSERT INTO e VALUES (" + i + ", " + random.nextInt(12) + ", " + end + ")");
      run(
          session,
          "INSERT INTO loose VALUES (" + random.nextInt(14) + ", " + random.nextInt(12) + ")");
    }
  }

  private boolean isCounted(String from) {
    return rows(session, "EXPLAIN SELECT COUNT(*) FROM " + from)
        .toString()
        .contains("PatternCount");
  }

  /** Compares with a count of rows that the joins have to make. */
  private void check(String from, boolean counted) {
    assertEquals(counted, isCounted(from), from);
    List<Object> plain =
        rows(session, "SELECT SUM(x) FROM (SELECT 1 AS x FROM " + from + ")").getFirst();
    long expected = plain.getFirst() == null ? 0 : ((Number) plain.getFirst()).longValue();
    assertEquals(List.of(List.of(expected)), rows(session, "SELECT COUNT(*) FROM " + from), from);
  }

  private static String match(String pattern) {
    return "GRAPH_TABLE (g MATCH " + pattern + " COLUMNS (1 AS one))";
  }

  @Test
  void patternsWithoutCyclesAreCountedAlongTheirEdges() {
    fill(new SplittableRandom(3));
    check(match("(IS v)-[IS e]->(IS v)"), true);
    check(match("(IS v)-[IS e]->(IS v)-[IS e]->(IS v)"), true);
    check(match("(IS v)<-[IS e]-(IS v)-[IS loose]->(IS w)-[IS owned]->(IS v)"), true);
    check(match("(a IS v)-[IS e]->(b IS v), (b)-[IS loose]->(IS w), (b)-[IS e]->(IS v)"), true);
    check(match("(a IS v WHERE a.n <> 1)-[IS e]->(b IS v WHERE b.n < 3)-[IS e]->(IS v)"), true);
  }

  @Test
  void handWrittenJoinsAreCountedWhereNoEdgeCanDangle() {
    fill(new SplittableRandom(4));
    check("e AS one JOIN e AS two ON two.a = one.a", false); // their ends b may be NULL
    check("e AS one JOIN v ON v.id = one.a JOIN v AS u ON u.id = one.b", true);
    check("loose JOIN v ON v.id = loose.a", false);
    check("w JOIN v ON v.id = w.owner", true);
    run(session, "CREATE TABLE f (a INT NOT NULL REFERENCES v, b INT NOT NULL REFERENCES v)");
    run(
        session,
        "CREATE PROPERTY GRAPH h VERTEX TABLES (v) EDGE TABLES (f SOURCE KEY (a) REFERENCES v"
            + " DESTINATION KEY (b) REFERENCES v)");
    run(session, "INSERT INTO f SELECT a, b FROM e WHERE b IS NOT NULL");
    check("f AS one JOIN f AS two ON two.a = one.b", true);
    check("f AS one JOIN f AS two ON two.a = one.b JOIN f AS three ON three.b = two.b", true);
  }

  @Test
  void patternsWithCyclesAreCountedByTheirCommonNeighbours() {
    fill(new SplittableRandom(8));
    check(match("(a IS v)-[IS e]->(b IS v)-[IS e]->(a)"), true);
    check(match("(a IS v)-[IS e]->(b IS v)-[IS e]->(c IS v)-[IS e]->(a)"), true);
    check(match("(a IS v)-[IS e]->(b IS v), (a)-[IS e]->(b)"), true);
    check(match("(a IS v)-[IS e]->(b IS v)-[IS e]->(c IS v)<-[IS e]-(d IS v)<-[IS e]-(a)"), true);
    check(match("(a IS v)-[IS loose]->(b IS w)-[IS owned]->(a)-[IS e]->(IS v)"), true);
  }

  @Test
  void edgesWithoutDirectionAreCountedInBoth() {
    fill(new SplittableRandom(9));
    run(session, "INSERT INTO e VALUES (100, 3, 3), (101, 3, 3), (102, 4, 4)"); // loops
    check(match("(IS v)-[IS e]-(IS v)"), true);
    check(match("(IS v)-[IS e]-(IS v)-[IS e]-(IS v)"), true);
    check(match("(a IS v)-[IS e]-(b IS v)-[IS e]-(c IS v)-[IS e]-(a)"), true);
    check(match("(a IS v WHERE a.n <> 2)-[IS e]-(b IS v)-[IS e]-(c IS v)-[IS e]-(a)"), true);
    run(session, "DELETE FROM e WHERE a = b"); // patterns that differ by loops are now alike
    check(match("(a IS v)-[IS e]-(b IS v)-[IS e]-(c IS v)-[IS e]-(a)"), true);
    check(match("(a IS v)-[IS e]-(b IS v)-[IS e]-(c IS v)-[IS e]-(a)-[IS e]-(d IS v)"), true);
    check(match("(a IS v)-[IS e]-(b IS v WHERE b.n <> 1)-[IS e]-(c IS v)-[IS e]-(a)"), true);
  }

  @Test
  void randomPatternsHaveAsManyMatchesAsTheirJoinsHaveRows() {
    SplittableRandom random = new SplittableRandom(10);
    fill(random);
    for (int i = 0; i < 60; i++) {
      int vertices = 3 + random.nextInt(2);
      List<String> edges = new ArrayList<>();
      for (int vertex = 1; vertex < vertices; vertex++) {
        edges.add(randomEdge(random, random.nextInt(vertex), vertex));
      }
      for (int more = 1 + random.nextInt(2); more > 0; more--) {
        int one = random.nextInt(vertices);
        edges.add(randomEdge(random, one, (one + 1 + random.nextInt(vertices - 1)) % vertices));
      }
      String where = random.nextBoolean() ? " WHERE x1.n <> " + random.nextInt(4) : "";
      check(match(String.join(", ", edges) + where), true);
    }
  }

  private static String randomEdge(SplittableRandom random, int one, int other) {
    String edge = random.nextBoolean() ? "-[IS e]->" : "<-[IS e]-";
    return String.format("(x%d IS v)%s(x%d IS v)", one, edge, other);
  }

  /** The sums keep the joins from being read as a pattern. */
  @Test
  void rowsOfPatternsWithCyclesAreThoseOfTheirJoins() {
    SplittableRandom random = new SplittableRandom(12);
    fill(random);
    for (int i = 0; i < 40; i++) {
      int vertices = 2 + random.nextInt(3);
      List<String> pattern = new ArrayList<>();
      StringBuilder joins = new StringBuilder("v AS x0");
      List<String> closing = new ArrayList<>();
      for (int edge = 0; edge < vertices + random.nextInt(2); edge++) {
        int to = edge < vertices - 1 ? edge + 1 : random.nextInt(vertices);
        int from = edge < vertices - 1 ? random.nextInt(to) : (to + 1) % vertices;
        boolean turned = random.nextBoolean();
        pattern.add(
            "(x%d IS v)%s(x%d IS v)".formatted(from, turned ? "<-[IS e]-" : "-[IS e]->", to));
        String near = turned ? "b" : "a";
        String far = turned ? "a" : "b";
        if (edge < vertices - 1) {
          joins.append(
              " JOIN e AS e%1$d ON e%1$d.%2$s = x%3$d.id + 0 JOIN v AS x%4$d ON x%4$d.id = e%1$d.%5$s + 0"
                  .formatted(edge, near, from, to, far));
        } else {
          joins.append(" CROSS JOIN e AS e" + edge);
          closing.add(
              "e%d.%s = x%d.id + 0 AND e%d.%s = x%d.id + 0"
                  .formatted(edge, near, from, edge, far, to));
        }
      }
      String where = random.nextBoolean() ? " x1.n <> " + random.nextInt(4) : " x0.n < 9";
      String matched =
          "SELECT x, y, z FROM GRAPH_TABLE (g MATCH "
              + String.join(", ", pattern)
              + " WHERE"
              + where
              + " COLUMNS (x0.id AS x, x1.n AS y, x1.id AS z)) ORDER BY x, y, z";
      String joined =
          "SELECT x0.id AS x, x1.n AS y, x1.id AS z FROM "
              + joins
              + " WHERE "
              + String.join(" AND ", closing)
              + " AND"
              + where
              + " ORDER BY x, y, z";
      assertTrue(rows(session, "EXPLAIN " + matched).toString().contains("PatternMatch"), matched);
      assertEquals(rows(session, joined), rows(session, matched), matched);
    }
  }

  @Test
  void matchesAreNotMadeWherePropertiesOfEdgesAreWanted() {
    fill(new SplittableRandom(13));
    String cycle = "MATCH (a IS v)-[x IS e]->(b IS v)-[y IS e]->(a) COLUMNS (";
    assertTrue(explained("GRAPH_TABLE (g " + cycle + "a.id AS a))").contains("PatternMatch"));
    assertFalse(explained("GRAPH_TABLE (g " + cycle + "x.id AS a))").contains("PatternMatch"));
  }

  private String explained(String from) {
    return rows(session, "EXPLAIN SELECT * FROM " + from).toString();
  }

  @Test
  void loopsConditionsOnEdgesAndFewVerticesAreJoined() {
    fill(new SplittableRandom(5));
    check(match("(a IS v)-[IS e]->(a)"), false);
    check(match("(a IS v)-[x IS e WHERE x.id > 5]->(b IS v)"), false);
    check(match("(a IS v WHERE a.id = 5)-[IS e]->(b IS v)"), false);
    check(match("(a IS v)-[IS e]->(b IS v) WHERE a.n < b.n"), false);
  }

  @Test
  void changesOfTheOwnTransactionAndOfOthersAreCountedByTheRightSnapshots() {
    fill(new SplittableRandom(6));
    String two = match("(IS v)-[IS e]->(IS v)-[IS e]->(IS v)");
    check(two, true);
    List<List<Object>> before = rows(session, "SELECT COUNT(*) FROM " + two);
    try (Session other = database.connect("other")) {
      run(other, "BEGIN ISOLATION LEVEL REPEATABLE READ");
      assertEquals(before, rows(other, "SELECT COUNT(*) FROM " + two));
      run(session, "BEGIN ISOLATION LEVEL REPEATABLE READ");
      run(session, "INSERT INTO v VALUES (100, 0)");
      run(session, "INSERT INTO e VALUES (100, 100, 1), (101, 1, 100), (102, 100, 100)");
      run(session, "DELETE FROM e WHERE id = 1");
      check(two, true);
      assertEquals(before, rows(other, "SELECT COUNT(*) FROM " + two));
      run(session, "COMMIT");
      check(two, true);
      assertEquals(before, rows(other, "SELECT COUNT(*) FROM " + two));
      run(other, "COMMIT");
      assertEquals(
          rows(session, "SELECT COUNT(*) FROM " + two), rows(other, "SELECT COUNT(*) FROM " + two));
    }
  }

  @Test
  void randomTreesHaveAsManyMatchesAsTheirJoinsHaveRows() {
    SplittableRandom random = new SplittableRandom(7);
    fill(random);
    for (int i = 0; i < 60; i++) {
      int vertices = 2 + random.nextInt(3);
      List<String> edges = new ArrayList<>();
      for (int vertex = 1; vertex < vertices; vertex++) {
        String ends = "(x%d IS v)%s(x%d IS v)";
        String edge = random.nextBoolean() ? "-[IS e]->" : "<-[IS e]-";
        edges.add(String.format(ends, random.nextInt(vertex), edge, vertex));
      }
      String where = random.nextBoolean() ? " WHERE x1.n <> " + random.nextInt(4) : "";
      check(match(String.join(", ", edges) + where), true);
    }
  }

  @Test
  void moreMatchesThanABigintCountsAreAnErrorAndEmptyGraphsHaveNone() {
    check(match("(IS v)-[IS e]->(IS v)"), true);
    run(session, "INSERT INTO v VALUES (1, 1)");
    for (int i = 0; i < 300; i++) {
      run(session, "INSERT INTO e VALUES (" + i + ", 1, 1)");
    }
    String walk = match("(IS v)" + "-[IS e]->(IS v)".repeat(8));
    assertTrue(isCounted(walk));
    assertState(
        SqlState.NUMERIC_VALUE_OUT_OF_RANGE, () -> rows(session, "SELECT COUNT(*) FROM " + walk));
  }
}
