package io.phenixdb.sqltests.foreign;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Foreign tables over SQLite. */
@Tag("long")
@SuppressWarnings("NullAway.Init")
class SqliteSourceTest extends SourceContract {
  @TempDir private Path folder;

  @Override
  String createSource() {
    return "jdbc:sqlite:" + folder.resolve(name) + "?journal_mode=WAL&synchronous=OFF";
  }

  @Override
  String schema() {
    return "main";
  }

  @Override
  String tableOptions() {
    return " STRICT";
  }

  @Override
  String textType() {
    return "TEXT COLLATE NOCASE";
  }

  @Test
  void dynamicallyTypedColumnsAreComparedHere() throws SQLException {
    source.run(
        "CREATE TABLE t (n INT, s TEXT, d DATE, m DECIMAL(10, 2), f REAL)",
        "INSERT INTO t VALUES (1, 'a', '2024-01-02', 1.25, 0.1), ('many', CAST(X'61ff' AS TEXT), '2024-01-02 10:00:00', 2, 1e999)");
    importAll();
    local.fails("22P02", "SELECT COUNT(*) FROM t WHERE n > 0", "\"n\"", "rowid = 2", "many");
    local.fails("22021", "SELECT s FROM t", "\"s\"", "rowid = 2");
    local.fails("22008", "SELECT d FROM t", "\"d\"", "rowid = 2");
    assertEquals("1.25, 0.1 | 2, Infinity", local.rows("SELECT m, f FROM t ORDER BY m"));
    local.fails("22003", "INSERT INTO t (f) VALUES ('NaN')", "\"f\"");
    local.fails("22003", "INSERT INTO t (m) VALUES (1234567890.1234567)", "\"m\"");
    assertEquals(1, local.run("DELETE FROM t WHERE m = 2"));
    assertEquals("1, a, 2024-01-02", local.rows("SELECT n, s, d FROM t"));
  }

  @Test
  void aFileThatDoesNotExistIsNotCreated() throws SQLException {
    Path file = folder.resolve("missing");
    local.run("ALTER SERVER s OPTIONS (SET url 'jdbc:sqlite:" + file + "')");
    local.fails("HV00N", "IMPORT FOREIGN SCHEMA main FROM SERVER s INTO main");
    assertFalse(Files.exists(file));
  }

  @Test
  void aTimeoutReachesTheSource() throws SQLException {
    source.run(
        "CREATE VIEW slow AS WITH RECURSIVE r(n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM r) SELECT MAX(n) AS n FROM r");
    items();
    timesOut("SELECT * FROM slow");
  }
}
