package io.phenixdb.sqltests.foreign;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.phenixdb.integrations.testing.TestPostgres;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Foreign tables over a real PostgreSQL. */
@Tag("long")
@SuppressWarnings("NullAway.Init")
class PostgresSourceTest extends SourceContract {
  static final String COLUMNS =
      "(id INT PRIMARY KEY, b BOOLEAN, n NUMERIC, d NUMERIC(30, 4), r REAL, f DOUBLE PRECISION, c CHAR(3), s TEXT, x BYTEA, dt DATE, t TIME, ts TIMESTAMP, tz TIMESTAMPTZ, i INTERVAL, u UUID, j JSON, jb JSONB, a TEXT[], ai INT[], e mood, net INET, span INT4RANGE)";

  static final String ROWS =
      """
      (1, TRUE, 1e-30, -1.5, '0.1', '1e-300', 'a', 'ü''😀', '\\x00ff', '1500-02-28', '01:02:03.5',
        '2024-03-31 02:30:00.000001', '2024-01-01 00:00:00+02', '-1 mon +2 days -03:00:00',
        '123e4567-e89b-12d3-a456-426614174000', '{"b": 1,  "a": 2}', '{"b": 1, "a": [2]}',
        '{"a,b",NULL,"NULL",""}', '{1,NULL}', 'ok', '10.0.0.1/8', '[1,5)'),
      (2, FALSE, 'NaN', 0, 'NaN', '-Infinity', '', '', '', 'infinity', '00:00', '0044-03-15 00:00:00 BC',
        '-infinity', '0', NULL, 'null', '1.10', '{}', '{}', 'sad', '::1', 'empty'),
      (3, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL,
        NULL, NULL, NULL, NULL, NULL, NULL)\
      """;

  private static TestPostgres server;

  @BeforeAll
  static void start() throws Exception {
    assumeTrue(TestPostgres.isInstalled());
    server =
        TestPostgres.version18().isPresent()
            ? TestPostgres.start(TestPostgres.version18().get())
            : TestPostgres.start();
  }

  @AfterAll
  static void stop() throws Exception {
    if (server != null) {
      server.close();
    }
  }

  @Override
  String createSource() throws SQLException {
    return server.createDatabase(name);
  }

  @Override
  String schema() {
    return "public";
  }

  /**
   * The foreign table t equals a local one with {@link #ROWS}, also after those were written to it.
   */
  static void assertRoundTrip(Client local) throws SQLException {
    local.run(
        "SET TIME ZONE 'Asia/Kolkata'",
        "CREATE DOMAIN mood AS TEXT",
        "CREATE TABLE copy " + COLUMNS,
        "INSERT INTO copy VALUES " + ROWS);
    String expected = local.rows("SELECT CAST(whole AS TEXT) FROM copy whole ORDER BY id");
    assertEquals(expected, local.rows("SELECT CAST(whole AS TEXT) FROM t whole ORDER BY id"));
    local.run("DELETE FROM t", "INSERT INTO t SELECT * FROM copy");
    assertEquals(expected, local.rows("SELECT CAST(whole AS TEXT) FROM t whole ORDER BY id"));
    for (String column : List.of("b", "n", "d", "r", "f", "s", "dt", "t", "ts", "tz", "u")) {
      String query =
          "SELECT id FROM %s WHERE %2$s >= (SELECT %2$s FROM copy WHERE id = 1) ORDER BY %2$s DESC";
      assertEquals(
          local.rows(query.formatted("copy", column)),
          local.rows(query.formatted("t", column)),
          column);
    }
  }

  @Test
  void valuesOfAllTypesArriveAndGoBack() throws SQLException {
    source.run(
        "CREATE TYPE mood AS ENUM ('sad', 'ok')",
        "CREATE TABLE t " + COLUMNS,
        "INSERT INTO t VALUES " + ROWS);
    importAll();
    assertRoundTrip(local);
    source.run("UPDATE t SET ai = '{{1},{2}}' WHERE id = 1");
    local.fails("22P02", "SELECT ai FROM t", "\"ai\"", "id = 1");
    source.run("UPDATE t SET ai = '[0:1]={1,2}' WHERE id = 1");
    assertTrue(
        assertThrows(SQLException.class, () -> local.rows("SELECT ai FROM t"))
            .getMessage()
            .contains("id = 1"));
  }

  @Test
  void vectorsAreSearched() throws SQLException {
    assumeTrue(server.hasExtension("vector"));
    source.run(
        "CREATE EXTENSION vector",
        "CREATE TABLE t (id INT PRIMARY KEY, v vector(2), h halfvec(2), s sparsevec(3))",
        "INSERT INTO t VALUES (1, '[0.1,1]', '[0.5,1]', '{2:1}/3')");
    importAll();
    local.run("INSERT INTO t SELECT 2, '[1,0.1]', h, s FROM t");
    assertEquals("2", local.rows("SELECT id FROM t ORDER BY v <-> '[1,0]' LIMIT 1"));
    assertEquals(
        "[1.0,0.1], [0.5,1.0], {2:1}/3", source.rows("SELECT v, h, s FROM t WHERE id = 2"));
  }

  @Test
  void aTableWithoutAKeyIsChangedByTheAddressesOfItsRows() throws SQLException {
    source.run(
        "CREATE TABLE t (n INT, p INT) PARTITION BY LIST (p)",
        "CREATE TABLE t1 PARTITION OF t FOR VALUES IN (1)",
        "CREATE TABLE t2 PARTITION OF t FOR VALUES IN (2)",
        "INSERT INTO t VALUES (1, 1), (1, 1), (2, 2)");
    importAll();
    assertEquals(
        "t", local.rows("SELECT foreign_table_name FROM information_schema.foreign_tables"));
    assertEquals(2, local.run("UPDATE t SET n = 5 WHERE n = 1"));
    assertEquals("2 | 5 | 5", source.rows("SELECT n FROM t ORDER BY n"));
  }

  @Test
  void aTimeoutReachesTheSourceBeforeAndBehindTheFirstRows() throws SQLException {
    source.run(
        "CREATE VIEW slow AS SELECT g, CASE WHEN g = 3000 THEN pg_sleep(600)::text END AS s FROM generate_series(1, 3000) g");
    items();
    timesOut("SELECT s FROM slow WHERE g = 3000");
    timesOut("SELECT g, s FROM slow");
    assertEquals(
        "0",
        source.rows(
            "SELECT COUNT(*) FROM pg_stat_activity WHERE datname = current_database() AND application_name LIKE 'PhenixDB%' AND state <> 'idle'"));
  }

  @Test
  void aResultThatDoesNotFitInMemoryStreams() throws SQLException {
    source.run(
        "CREATE VIEW endless AS SELECT generate_series(1, 2000000000) AS g",
        "CREATE VIEW huge AS SELECT repeat('x', 20000000) AS s");
    importAll();
    assertEquals("9999", local.rows("SELECT g FROM endless WHERE g % 10000 = 9999 LIMIT 1"));
    assertEquals("20000000", local.rows("SELECT length(s) FROM huge"));
  }

  @Test
  void aLongTransactionDoesNotNestSavepoints() throws SQLException {
    items();
    local.run("BEGIN");
    for (int id = 6; id < 100; id++) {
      local.run("INSERT INTO item (id) VALUES (" + id + ")");
    }
    assertEquals(
        "true", source.rows("SELECT COUNT(*) < 5 FROM pg_locks WHERE locktype = 'transactionid'"));
    local.run("COMMIT");
  }

  @Test
  void aLostConnectionFailsTheTransactionAndNoLaterOne() throws SQLException {
    items();
    local.run(
        "CREATE TABLE own (n INT)", "BEGIN", "INSERT INTO own VALUES (1)", "DELETE FROM item");
    source.rows(
        "SELECT pg_terminate_backend(pid, 5000) FROM pg_stat_activity WHERE datname = current_database() AND state = 'idle in transaction'");
    local.fails("HV00N", "SELECT * FROM item", "main.item");
    local.fails("HV00N", "COMMIT");
    assertEquals("5, 0", local.rows("SELECT COUNT(*), (SELECT COUNT(*) FROM own) FROM item"));
  }

  @Test
  void aRowThatTheSourceKeepsIsNotCountedAsDeleted() throws SQLException {
    items();
    source.run("CREATE RULE keep AS ON DELETE TO item DO INSTEAD NOTHING");
    local.fails("21000", "DELETE FROM item WHERE id = 1", "id = 1", "0 rows");
  }

  @Test
  void aConcurrentUpdateIsNotLost() throws SQLException {
    items();
    local.run("BEGIN");
    local.rows("SELECT * FROM item");
    source.run("UPDATE item SET amount = 11 WHERE id = 1");
    local.fails("40001", "UPDATE item SET amount = amount + 1 WHERE id = 1");
    local.run("ROLLBACK");
  }
}
