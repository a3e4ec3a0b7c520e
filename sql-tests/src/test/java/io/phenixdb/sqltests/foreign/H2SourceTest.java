package io.phenixdb.sqltests.foreign;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Foreign tables over H2. */
@Tag("long")
class H2SourceTest extends SourceContract {
  @Override
  String createSource() {
    return "jdbc:h2:mem:" + name;
  }

  @Override
  String schema() {
    return "public";
  }

  @Test
  void valuesOfAllTypesArriveAndGoBack() throws SQLException {
    source.run(
        "CREATE TABLE t (id INT PRIMARY KEY, b BOOLEAN, d DECIMAL(30, 4), r REAL, c CHAR(3), x VARBINARY(9), dt DATE, t TIME(3), ts TIMESTAMP(9), tz TIMESTAMP WITH TIME ZONE, i INTERVAL DAY TO SECOND, u UUID, j JSON, a VARCHAR ARRAY, e ENUM('x', 'y'))",
        "INSERT INTO t VALUES (1, TRUE, -1.5, 0.1, 'a', X'00ff', DATE '1500-02-28', TIME '01:02:03.5', TIMESTAMP '2024-03-31 02:30:00.000001', TIMESTAMP WITH TIME ZONE '2024-01-01 00:00:00+02', INTERVAL '-1 02:03:04' DAY TO SECOND, '123e4567-e89b-12d3-a456-426614174000', JSON '{\"a\":1}', ARRAY['a,b', NULL], 'y')");
    importAll();
    local.run(
        "SET TIME ZONE 'UTC'",
        "CREATE TABLE copy AS SELECT * FROM t",
        "UPDATE copy SET id = 2",
        "INSERT INTO t SELECT * FROM copy");
    assertEquals(
        "2",
        local.rows(
            """
            SELECT COUNT(*) FROM t WHERE b AND d = -1.5 AND r = REAL '0.1' AND c = 'a' AND x = X'00ff'
              AND dt = DATE '1500-02-28' AND t = TIME '01:02:03.5' AND ts = TIMESTAMP '2024-03-31 02:30:00.000001'
              AND tz = '2023-12-31 22:00:00+00' AND i = INTERVAL '-1 -02:03:04' AND j ->> 'a' = '1'
              AND u = '123e4567-e89b-12d3-a456-426614174000' AND a[1] = 'a,b' AND a[2] IS NULL AND e = 'y'\
            """));
    source.run("UPDATE t SET ts = TIMESTAMP '2024-01-01 00:00:00.000000001' WHERE id = 2");
    local.fails("22008", "SELECT ts FROM t", "\"ts\"", "ID = 2");
  }

  @Test
  void aTableWithoutAKeyIsReadButNotChanged() throws SQLException {
    source.run("CREATE TABLE t (n INT, s VARCHAR_IGNORECASE)", "INSERT INTO t VALUES (1, 'a')");
    importAll();
    assertEquals("0", local.rows("SELECT COUNT(*) FROM t WHERE s = 'A'"));
    assertEquals(
        "1", local.rows("SELECT (SELECT MAX(n) FROM t i WHERE i.n <= o.n LIMIT 1) FROM t o"));
    local.fails("55000", "DELETE FROM t", "main.t", "key");
  }

  @Test
  void aTimeoutReachesTheSource() throws SQLException {
    source.run(
        "CREATE VIEW slow AS SELECT SUM(a.x * b.x) AS n FROM SYSTEM_RANGE(1, 100000) a, SYSTEM_RANGE(1, 100000) b");
    items();
    timesOut("SELECT * FROM slow");
  }

  @Test
  void aLocalCommitThatFailsBehindTheRemoteOneIsNotRepeated() throws SQLException {
    items();
    local.run(
        "CREATE TABLE t (id INT PRIMARY KEY)",
        "BEGIN",
        "INSERT INTO t VALUES (1)",
        "DELETE FROM item WHERE id = 1");
    try (Client other = Client.of("jdbc:phenix:mem:foreign-" + name)) {
      other.run("DROP TABLE t");
    }
    local.fails("HV000", "COMMIT", "server s are committed");
    assertEquals("4", source.rows("SELECT COUNT(*) FROM item"));
  }

  @Test
  void aDeferredConstraintIsCheckedBeforeTheRemoteCommit() throws SQLException {
    items();
    local.run(
        "CREATE TABLE t (id INT PRIMARY KEY, p INT REFERENCES t DEFERRABLE INITIALLY DEFERRED)",
        "BEGIN",
        "INSERT INTO t VALUES (1, 2)",
        "DELETE FROM item");
    local.fails("23503", "COMMIT");
    assertEquals("5", source.rows("SELECT COUNT(*) FROM item"));
  }
}
