package io.phenixdb.executor.operator.shard;

import static io.phenixdb.executor.database.Sessions.rows;
import static io.phenixdb.executor.database.Sessions.run;
import static io.phenixdb.executor.database.Sessions.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.error.DatabaseException;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Property graphs whose tables are on several shards. */
class ShardedGraphsTest {
  private static final String EDGES =
      "GRAPH_TABLE (g MATCH (x)-[e]->(y) COLUMNS (x.id AS a, y.id AS b, y.n AS n))";
  private static final int VERTICES = 30;

  private final Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
  private final Session session = database.connect("me");

  @AfterEach
  void close() {
    database.close();
  }

  private void create(String vertices, String edges) {
    run(session, "ALTER DATABASE ADD SHARDS 3");
    run(session, "CREATE TABLE v (id INT PRIMARY KEY, n INT) " + vertices);
    run(session, "CREATE TABLE link (id SERIAL PRIMARY KEY, s INT, d INT) " + edges);
    run(session, "INSERT INTO v SELECT x, 0 FROM generate_series(1, " + VERTICES + ") AS g (x)");
    run(session, "INSERT INTO link (s, d) SELECT id, id + 1 FROM v");
    run(
        session,
        "CREATE PROPERTY GRAPH g VERTEX TABLES (v) EDGE TABLES (link SOURCE KEY (s) REFERENCES v DESTINATION KEY (d) REFERENCES v)");
  }

  @ParameterizedTest
  @CsvSource({
    "DISTRIBUTED BY (id), DISTRIBUTED BY (s)",
    "DISTRIBUTED REPLICATED, DISTRIBUTED BY (id)",
    "DISTRIBUTED BY (id), ''"
  })
  void patternsAgreeWithJoinsInEverySnapshot(String vertices, String edges) {
    create(vertices, edges);
    Random random = new Random(vertices.length() + edges.length());
    try (Session old = database.connect("me")) {
      for (int round = 0; round < 12; round++) {
        run(old, "BEGIN ISOLATION LEVEL REPEATABLE READ");
        rows(old, "SELECT 1 FROM v");
        run(session, "BEGIN");
        for (int step = 0; step < 4; step++) {
          change(random);
          assertPatternsAgreeWithJoins(session);
        }
        run(session, random.nextInt(4) == 0 ? "ROLLBACK" : "COMMIT");
        assertPatternsAgreeWithJoins(session);
        assertPatternsAgreeWithJoins(old);
        run(old, "COMMIT");
        if (round == 6) {
          run(session, "ALTER DATABASE SPLIT SHARD 1");
        }
      }
    }
  }

  private void change(Random random) {
    int one = random.nextInt(VERTICES);
    int other = random.nextInt(VERTICES);
    run(
        session,
        switch (random.nextInt(6)) {
          case 0, 1 -> "INSERT INTO link (s, d) VALUES (%d, %d)".formatted(one, other);
          case 2 -> "UPDATE link SET s = %d WHERE d = %d".formatted(one, other);
          case 3 -> "DELETE FROM link WHERE s = " + one;
          case 4 -> "DELETE FROM v WHERE id = " + one;
          default ->
              "INSERT INTO v VALUES (%d, %d) ON CONFLICT (id) DO UPDATE SET n = EXCLUDED.n"
                  .formatted(one, other);
        });
  }

  private static void assertPatternsAgreeWithJoins(Session reader) {
    assertEquals(
        rows(
            reader,
            "SELECT s, d, y.n FROM link JOIN v x ON x.id = s JOIN v y ON y.id = d ORDER BY 1, 2"),
        rows(reader, "SELECT * FROM " + EDGES + " ORDER BY 1, 2"));
    assertEquals(
        rows(
            reader,
            "WITH RECURSIVE r (id) AS (SELECT id FROM v WHERE id = 3 UNION SELECT d FROM r JOIN link ON s = r.id JOIN v ON v.id = d) SELECT id FROM r ORDER BY 1"),
        rows(
            reader,
            "SELECT id FROM GRAPH_TABLE (g MATCH ANY SHORTEST (x WHERE x.id = 3)-[e]->*(y) COLUMNS (y.id AS id)) ORDER BY 1"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT COUNT(*) FROM GRAPH_TABLE (g MATCH ANY SHORTEST (x WHERE x.id = 1)-[e]->+(y) COLUMNS (1 AS one))",
        "SELECT COUNT(*) FROM TABLE(SPREAD_ACTIVATION(GRAPH => 'g', SEEDS => ARRAY[1]))"
      })
  void serializableTraversalsHaveNoWriteSkew(String traversal) {
    create("DISTRIBUTED BY (id)", "DISTRIBUTED BY (s)");
    rows(session, traversal); // The adjacency is cached from here on.
    try (Session other = database.connect("me")) {
      for (Session each : List.of(session, other)) {
        run(each, "BEGIN ISOLATION LEVEL SERIALIZABLE");
        rows(each, traversal);
      }
      run(session, "INSERT INTO link (s, d) VALUES (1, 20)");
      run(other, "INSERT INTO link (s, d) VALUES (2, 21)");
      run(session, "COMMIT");
      assertEquals(
          "40001", assertThrows(DatabaseException.class, () -> run(other, "COMMIT")).code());
    }
  }

  @Test
  void theAdjacencyIsKeptUntilMostOfItsRowsAreDeleted() {
    create("DISTRIBUTED BY (id)", "DISTRIBUTED BY (s)");
    Object first = vertexIdSpace();
    run(session, "INSERT INTO link (s, d) SELECT 1, 2 FROM generate_series(1, 10000)");
    assertSame(first, vertexIdSpace());
    run(session, "DELETE FROM link WHERE s = 1");
    assertEquals(VERTICES - 2L, value(session, "SELECT COUNT(*) FROM " + EDGES));
    var unused = vertexIdSpace();
    assertNotSame(first, vertexIdSpace());
    assertPatternsAgreeWithJoins(session);
  }

  private Object vertexIdSpace() {
    try (Transaction reader = database.engine().begin(IsolationLevel.SNAPSHOT, true)) {
      return reader.read(reader.catalog().graphs().values().iterator().next()).vertexIdSpace();
    }
  }
}
