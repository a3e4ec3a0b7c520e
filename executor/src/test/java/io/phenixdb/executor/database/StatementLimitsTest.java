package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.assertState;
import static io.phenixdb.executor.database.Sessions.drain;
import static io.phenixdb.executor.database.Sessions.rows;
import static io.phenixdb.executor.database.Sessions.run;
import static io.phenixdb.executor.database.Sessions.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Preparation;
import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.math.BigDecimal;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** No statement takes unbounded time or memory, wherever it spends them. */
@Tag("long")
class StatementLimitsTest {
  private static final String DIGITS = "9".repeat(140_000);

  private Database database;
  private Session session;

  @BeforeEach
  void open() {
    database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
    session = database.connect("me");
    run(session, "CREATE TABLE t (id INT PRIMARY KEY)");
    run(session, "INSERT INTO t VALUES (1), (2)");
  }

  @AfterEach
  void close() {
    database.close();
  }

  private static String nested(String form, int levels) {
    String expression = "id";
    for (int i = 0; i < levels; i++) {
      expression = form.formatted(expression);
    }
    return "SELECT " + expression + " FROM t";
  }

  /** A query that reads its table 2^29 times, which is found out while it is planned. */
  private static String doubling() {
    return IntStream.range(1, 30)
        .mapToObj(i -> ", a%d AS (SELECT x.id FROM a%d x, a%2$d y)".formatted(i, i - 1))
        .collect(Collectors.joining("", "WITH a0 AS (SELECT id FROM t)", " SELECT * FROM a29"));
  }

  private void assertLimit(SqlState state, String limit, String sql) {
    String message = assertState(state, () -> run(session, sql)).getMessage();
    assertTrue(message.contains(limit), message);
  }

  @Test
  void groupingSetsAreLimited() {
    String cube = "CUBE (" + "id, ".repeat(6) + "id)";
    for (String groups : List.of("CUBE (" + "id, ".repeat(29) + "id)", cube + ", " + cube)) {
      assertLimit(SqlState.STATEMENT_TOO_COMPLEX, "4096", "SELECT 1 FROM t GROUP BY " + groups);
    }
  }

  @Test
  void callsThatDoubleWithEachLevelAreLimited() {
    for (String form : List.of("NULLIF(%s, 2)", "COALESCE(%s, 2)", "GREATEST(%s, 2)")) {
      assertEquals(2, rows(session, nested(form, 40)).size(), "each argument is computed once");
    }
    assertLimit(
        SqlState.STATEMENT_TOO_COMPLEX, "limit of", nested("CAST(%s BETWEEN 0 AND 2 AS INT)", 40));
    run(session, "CREATE FUNCTION f0(x INT) RETURNS INT RETURN 1");
    for (int i = 1; i <= 6; i++) {
      run(
          session,
          "CREATE FUNCTION f%d(x INT) RETURNS INT RETURN f%d(1) + f%2$d(2) + f%2$d(3)"
              .formatted(i, i - 1));
    }
    assertLimit(SqlState.STATEMENT_TOO_COMPLEX, "limit of 1000", "SELECT f6(1)");
  }

  @Test
  void hugeLiteralsAreRefusedInAShortMessage() {
    assertLimit(SqlState.PROGRAM_LIMIT_EXCEEDED, "1000 digits", "SELECT " + DIGITS);
    for (String form :
        List.of(
            "'%s'::numeric",
            "'%s'::jsonb", "TIMESTAMP '%s'", "INTERVAL '%s days'", "1 '%s'", "'%s'::int")) {
      DatabaseException refused =
          assertThrows(
              DatabaseException.class, () -> run(session, "SELECT " + form.formatted(DIGITS)));
      assertNotEquals(SqlState.INTERNAL_ERROR, refused.state(), form);
      assertTrue(refused.getMessage().length() < 700, form);
    }
    assertState(
        SqlState.NUMERIC_VALUE_OUT_OF_RANGE,
        () -> run(session, "INSERT INTO t VALUES (?)", new BigDecimal("1E+999999999")));
  }

  @Test
  void theLongestChainsOfOperatorsWork() {
    assertEquals(500, value(session, "SELECT " + "id + ".repeat(499) + "1 FROM t WHERE id = 1"));
    assertEquals(
        "1".repeat(500),
        value(session, "SELECT " + "'1' || ".repeat(499) + "id FROM t WHERE id = 1"));
    assertEquals(2, rows(session, nested("CAST(%s AS TEXT)", 100)).size());
  }

  @Test
  void theTimeoutEndsPlanningAndEveryLongComputation() {
    run(session, "CREATE TABLE e (a INT, b INT, PRIMARY KEY (a, b))");
    run(session, "INSERT INTO e VALUES (1, 2)");
    run(
        session,
        "CREATE PROPERTY GRAPH g VERTEX TABLES (t) EDGE TABLES (e SOURCE KEY (a) REFERENCES t DESTINATION KEY (b) REFERENCES t)");
    assertState(SqlState.QUERY_CANCELED, () -> session.prepare(doubling(), Preparation.once(20)));
    for (String sql :
        List.of(
            "SELECT * FROM TABLE(NODE2VEC(GRAPH => 'g', DIMENSIONS => 65535, LENGTH => 1000000))",
            "SELECT * FROM TABLE(NODE2VEC(GRAPH => 'g', P => 1e300, Q => 1e-300))",
            // Matching takes linear time, so only a long text outlasts the timeout.
            "SELECT REGEXP_REPLACE(REPEAT('a', 2000000), '(.*a){500}x', '')")) {
      try (PreparedStatement statement = session.prepare(sql)) {
        assertState(SqlState.QUERY_CANCELED, () -> drain(statement.execute(List.of(), 0, 20)));
      }
    }
  }

  @Test
  void aStatementThatIsPlannedIsListedAndCanBeCancelled() {
    Session other = database.connect("me");
    String listed = "SELECT 1 FROM sys.statements WHERE statement_text LIKE 'WITH a0%'";
    assertEquals(List.of(), rows(other, listed));
    CompletableFuture<DatabaseException> ended =
        CompletableFuture.supplyAsync(
            () -> assertThrows(DatabaseException.class, () -> session.prepare(doubling())));
    while (!ended.isDone() && rows(other, listed).isEmpty()) {
      Thread.onSpinWait();
    }
    session.cancel();
    assertEquals(SqlState.QUERY_CANCELED, ended.join().state());
  }
}
