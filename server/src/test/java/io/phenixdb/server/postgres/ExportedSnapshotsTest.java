package io.phenixdb.server.postgres;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Exported snapshots on both ports, with and without shards. */
@Tag("long")
class ExportedSnapshotsTest {
  private static final String BEGIN = "BEGIN ISOLATION LEVEL REPEATABLE READ";
  private static final String EXPORT = "SELECT pg_export_snapshot()";
  private static final String TOTAL = "SELECT SUM(balance) FROM account";

  @AutoClose private final RunningServer running = RunningServer.start();

  private Connection connect(boolean postgres) throws SQLException {
    return postgres ? running.connect() : DriverManager.getConnection(running.server().jdbcUrl());
  }

  private void fill(boolean sharded) {
    running.run(
        "CREATE TABLE account (id INT PRIMARY KEY, balance INT)",
        "INSERT INTO account SELECT x, 10 FROM generate_series(1, 100) AS g (x)");
    if (sharded) {
      distribute();
    }
  }

  private void distribute() {
    running.run("ALTER DATABASE ADD SHARDS 3", "ALTER TABLE account SET DISTRIBUTED BY (id)");
  }

  /** Returns the first value of the last query. */
  private static String run(Connection connection, String... statements) throws SQLException {
    String value = "";
    for (String sql : statements) {
      try (PreparedStatement statement = connection.prepareStatement(sql)) {
        if (statement.execute()) {
          ResultSet rows = statement.getResultSet();
          assertTrue(rows.next());
          value = rows.getString(1);
        }
      }
    }
    return value;
  }

  private static String importing(String id) {
    return "SET TRANSACTION SNAPSHOT '" + id + "'";
  }

  private static void refused(String state, Connection connection, String... statements)
      throws SQLException {
    assertEquals(
        state, assertThrows(SQLException.class, () -> run(connection, statements)).getSQLState());
    run(connection, "ROLLBACK");
  }

  @ParameterizedTest
  @CsvSource({"false,false", "false,true", "true,false", "true,true"})
  void anImporterKeepsTheRowsAndTheCatalogAfterTheExporterHasEnded(
      boolean postgres, boolean sharded) throws Exception {
    fill(sharded);
    try (Connection exporter = connect(postgres);
        Connection importer = connect(!postgres)) {
      running.run("CREATE TABLE note (n INT)");
      String id =
          run(exporter, BEGIN, "INSERT INTO note VALUES (5)", "CREATE TABLE own (n INT)", EXPORT);
      running.run("UPDATE account SET balance = 0", "CHECKPOINT");
      refused("40001", importer, BEGIN, importing(id), "DELETE FROM account WHERE id = 1");
      refused("42P01", importer, BEGIN, importing(id), "TABLE own");
      distribute();
      running.run("TRUNCATE account", "ALTER TABLE account RENAME TO renamed", "CHECKPOINT");
      assertEquals("0", run(importer, BEGIN, importing(id), "SELECT COUNT(*) FROM note"));
      run(exporter, "ROLLBACK");
      running.run("CREATE TABLE later (n INT)", "CHECKPOINT");
      assertEquals("1000", run(importer, TOTAL));
      assertEquals("10", run(importer, "SELECT balance FROM account WHERE id = 7"));
      refused("42704", exporter, BEGIN, importing(id));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void readCommittedExportsTheSnapshotOfEachStatement(boolean sharded) throws Exception {
    fill(sharded);
    try (Connection exporter = connect(true);
        Connection importer = connect(false)) {
      String first = run(exporter, "BEGIN ISOLATION LEVEL READ COMMITTED", EXPORT);
      running.run("UPDATE account SET balance = 20");
      String second = run(exporter, EXPORT);
      running.run("UPDATE account SET balance = 30", "CHECKPOINT");
      importer.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
      importer.setAutoCommit(false);
      assertEquals("1000", run(importer, importing(first), TOTAL, "COMMIT"));
      assertEquals(
          "2000",
          run(importer, importing(second), TOTAL, "INSERT INTO account VALUES (0, 1)", "COMMIT"));
      assertEquals("3001", run(importer, TOTAL));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anImportNeedsAnUnusedTransactionOfAFittingLevel(boolean postgres) throws Exception {
    String serializable = "BEGIN ISOLATION LEVEL SERIALIZABLE";
    try (Connection exporter = connect(postgres);
        Connection importer = connect(postgres)) {
      refused("42704", importer, BEGIN, importing(run(exporter, EXPORT)));
      refused("42704", importer, BEGIN, importing(""));
      String set = importing(run(exporter, BEGIN, EXPORT));
      refused("25P01", importer, set);
      refused("25001", importer, BEGIN, "SELECT 1", set);
      refused("25001", importer, BEGIN, set, set);
      refused("0A000", importer, "BEGIN ISOLATION LEVEL READ COMMITTED", set);
      refused("0A000", importer, serializable, set);
      String readOnly = importing(run(exporter, "COMMIT", serializable + " READ ONLY", EXPORT));
      refused("0A000", importer, serializable, readOnly);
      assertEquals("1", run(importer, serializable + " READ ONLY", readOnly, "SELECT 1"));
    }
  }

  /** The calls of Spark's JDBC source, as in docs/guides/spark.md. */
  @Test
  void oneConnectionForEachShardReadsOneSnapshotWhileRowsChangeAndMove() throws Exception {
    fill(true);
    try (Connection exporter = running.connect()) {
      String id = run(exporter, BEGIN + " READ ONLY", EXPORT);
      running.run("ALTER DATABASE SPLIT SHARD 1");
      int last = Integer.parseInt(run(exporter, "SELECT MAX(shard) FROM sys.shards"));
      int total = 0;
      for (int shard = 0; shard <= last; shard++) {
        running.run("UPDATE account SET balance = balance + CASE id WHEN 1 THEN -99 ELSE 1 END");
        try (Connection task = running.connect()) {
          run(task, BEGIN + " READ ONLY; " + importing(id));
          total +=
              Integer.parseInt(
                  run(
                      task,
                      "SELECT COALESCE(SUM(balance), 0) FROM account WHERE SHARD_OF(account) = "
                          + shard));
        }
      }
      assertEquals(1000, total);
    }
  }
}
