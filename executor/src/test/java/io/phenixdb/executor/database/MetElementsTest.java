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

/**
 * Conditions and costs fail only for the edges that a search meets, also if it meets so many that
 * it scans their table. Vertex 0 is the root of a tree, which two bad edges are not part of.
 */
class MetElementsTest {
  private static final int VERTICES = 6_000;

  private Database database;
  private Session session;

  @BeforeEach
  void open() {
    database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
    session = database.connect("me");
    run(session, "CREATE TABLE v (id INT PRIMARY KEY)");
    run(session, "CREATE TABLE e (a INT, b INT, w INT)");
    run(session, "INSERT INTO v SELECT i FROM generate_series(-2, " + VERTICES + ") AS s (i)");
    run(session, "INSERT INTO e VALUES (-1, 1, 0), (-2, 1, -1)");
    run(session, "INSERT INTO e SELECT (id - 1) / 50, id, 2 FROM v WHERE id > 0");
    run(
        session,
        "CREATE PROPERTY GRAPH g VERTEX TABLES (v) EDGE TABLES"
            + " (e SOURCE KEY (a) REFERENCES v DESTINATION KEY (b) REFERENCES v)");
  }

  @AfterEach
  void close() {
    database.close();
  }

  private Object reached(int start, String edge) {
    String pattern = "ANY CHEAPEST (a WHERE a.id = " + start + ")-[r " + edge + "]->+(b)";
    return rows(
            session, "SELECT COUNT(*) FROM GRAPH_TABLE (g MATCH " + pattern + " COLUMNS (b.id))")
        .getFirst()
        .getFirst();
  }

  @Test
  void expressionsFailOnlyForEdgesThatAreMet() {
    run(
        session,
        "CREATE FUNCTION checked(w INT) RETURNS INT LANGUAGE plpgsql AS"
            + " $$ BEGIN IF w = 0 THEN RAISE EXCEPTION 'no weight'; END IF; RETURN w; END $$");
    for (String edge : List.of("COST 6 / r.w", "WHERE 6 / r.w > 0 COST 1", "COST checked(r.w)")) {
      assertEquals(50L, reached(100, edge), edge);
      assertEquals((long) VERTICES, reached(0, edge), edge);
    }
    assertState(SqlState.DIVISION_BY_ZERO, () -> reached(-1, "COST 6 / r.w"));
    assertState(SqlState.DIVISION_BY_ZERO, () -> reached(-1, "WHERE 6 / r.w > 0 COST 1"));
    assertState(SqlState.INVALID_ARGUMENT, () -> reached(-2, "COST r.w"));
  }
}
