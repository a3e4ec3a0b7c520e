package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.assertState;
import static io.phenixdb.executor.database.Sessions.drain;
import static io.phenixdb.executor.database.Sessions.run;
import static io.phenixdb.executor.database.Sessions.value;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Result;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class PlanLearningTest {
  private final Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
  private final Session session = database.connect("");

  /** The columns a, b and c are equal, and d is never equal to them. */
  @BeforeEach
  void createTable() {
    run(
        session,
        "CREATE TABLE t AS SELECT i AS id, i % 10 AS a, i % 10 AS b, i % 10 AS c, (i + 1) % 10 AS d"
            + " FROM generate_series(1, 100000) AS g (i)");
  }

  @AfterEach
  void close() {
    database.close();
  }

  private List<List<Object>> once(String sql) {
    try (Result result = session.prepareOnce(sql).execute(List.of(), 0, 0)) {
      return drain(result);
    }
  }

  /** The first line of a plan that has some text. */
  private String line(String sql, String text) {
    return once("EXPLAIN " + sql).stream()
        .map(row -> row.getFirst().toString())
        .filter(line -> line.contains(text))
        .findFirst()
        .orElseThrow();
  }

  private double estimate(String sql, String operator) {
    String line = line(sql, operator);
    return Double.parseDouble(
        line.substring(line.lastIndexOf('=') + 1, line.length() - 1).replace(",", ""));
  }

  @Test
  void correlatedPredicatesAreEstimatedFromTheFirstExecution() {
    String query = "SELECT COUNT(*) FROM t WHERE a = %1$d AND b = %1$d AND c = %1$d";
    assertEquals(100, estimate(query.formatted(1), "Scan"), 20);
    for (int value = 1; value <= 3; value++) {
      assertEquals(List.of(List.of(10_000L)), once(query.formatted(value)));
    }
    assertEquals(10_000, estimate(query.formatted(1), "Scan"), 100);
    run(session, "ALTER SYSTEM SET learn_plans = off");
    assertEquals(100, estimate(query.formatted(1), "Scan"), 20);
  }

  @Test
  void anExceptedStatementLosesItsCorrectionsAndOthersKeepTheirs() {
    String query = "SELECT COUNT(*) FROM t WHERE a = 1 AND b = 1 AND c = 1";
    String other = "SELECT MAX(id) FROM t WHERE a = 1 AND b = 1 AND c = 1";
    List.of(query, other).forEach(this::once);
    assertEquals(10_000, estimate(query, "Scan"), 100);
    Object id =
        once("SELECT queryid FROM pg_stat_statements WHERE query LIKE 'SELECT COUNT%'")
            .getFirst()
            .getFirst();
    run(session, "ALTER SYSTEM SET learn_plans_except = '7, " + id + "'");
    once(query);
    assertEquals(100, estimate(query, "Scan"), 20);
    assertEquals(10_000, estimate(other, "Scan"), 100);
    assertState(
        SqlState.INVALID_ARGUMENT, () -> run(session, "ALTER SYSTEM SET learn_plans_except = 'x'"));
  }

  @Test
  void aModificationLearns() {
    String update = "UPDATE t SET d = d WHERE a = 1 AND b = 1 AND c = 1";
    run(session, update);
    assertEquals(10_000, estimate(update, "Scan"), 100);
  }

  @Test
  void aCorrelationBetweenTwoTablesCorrectsTheirJoin() {
    run(session, "CREATE TABLE u AS SELECT id, a FROM t");
    String query = "SELECT COUNT(*) FROM t JOIN u ON t.id = u.id WHERE t.a < 3 AND u.a = 1";
    assertEquals(3_000, estimate(query, "Join"), 500);
    assertEquals(List.of(List.of(10_000L)), once(query));
    assertEquals(10_000, estimate(query, "Join"), 100);
    assertEquals(30_000, estimate(query, "a < 3"), 3_000);
  }

  @Test
  void rowsThatALimitCutsOffAreNoError() {
    String query = "SELECT id FROM t WHERE a < 5 LIMIT 1";
    double before = estimate(query, "Scan");
    once(query);
    assertEquals(before, estimate(query, "Scan"));
  }

  @Test
  void blocksThatAJoinLetsAScanSkipAreNoError() {
    run(session, "CREATE TABLE u AS SELECT id FROM t WHERE id <= 500");
    String query = "SELECT COUNT(*) FROM t JOIN u ON t.id = u.id WHERE a < 5";
    double before = estimate(query, "a < 5");
    once(query);
    assertEquals(before, estimate(query, "a < 5"));
  }

  @Test
  void aLimitWithoutOrderKeepsItsJoinOrderAndSoItsRows() {
    run(session, "CREATE TABLE u AS SELECT id FROM t WHERE id <= 2000");
    String query =
        "SELECT t.id FROM t JOIN u ON t.id = u.id WHERE a = 1 AND b = 1 AND c = 1 LIMIT 5";
    List<List<Object>> plan = once("EXPLAIN " + query);
    once(query);
    assertEquals(plan, once("EXPLAIN " + query));
  }
}
