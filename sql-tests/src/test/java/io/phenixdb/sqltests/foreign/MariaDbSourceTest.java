package io.phenixdb.sqltests.foreign;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.phenixdb.integrations.testing.TestMariaDb;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Foreign tables over a real MariaDB. */
@Tag("long")
@SuppressWarnings("NullAway.Init")
class MariaDbSourceTest extends SourceContract {
  private static TestMariaDb server;

  @BeforeAll
  static void start() throws Exception {
    assumeTrue(TestMariaDb.isInstalled());
    server = TestMariaDb.start();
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
    return name;
  }

  @Override
  String textType() {
    return "VARCHAR(20) COLLATE utf8mb4_general_ci";
  }

  @Test
  void valuesOfAllTypesArriveAndGoBack() throws SQLException {
    source.run(
        "SET time_zone = '+02:00'",
        "CREATE TABLE t (id BIGINT UNSIGNED PRIMARY KEY, u INT UNSIGNED, b TINYINT(1), one BIT(1), bits BIT(64), f FLOAT, y YEAR, dt DATETIME(6), ts TIMESTAMP NULL, t TIME, e ENUM('x', 'y'), l VARCHAR(9) CHARACTER SET latin1, x BLOB, j JSON)",
        "INSERT INTO t VALUES (18446744073709551615, 4294967295, 2, 1, 18446744073709551615, 1.2345678, 2024, '2024-03-31 02:30:00.000001', '2024-01-01 02:00:00', '01:02:03', 'y', 'ü', X'00ff', '{\"a\": 1}')");
    importAll();
    local.run(
        "CREATE TABLE copy AS SELECT * FROM t",
        "UPDATE copy SET id = id - 1",
        "INSERT INTO t SELECT * FROM copy");
    assertEquals(
        "18446744073709551614 | 18446744073709551615",
        local.rows(
            """
            SELECT id FROM t WHERE u = 4294967295 AND b = 2 AND one AND bits = 18446744073709551615
              AND f = REAL '1.2345678' AND y = 2024 AND dt = '2024-03-31 02:30:00.000001' AND ts = '2024-01-01 00:00:00+00'
              AND t = '01:02:03' AND e = 'y' AND l IN ('ü', '😀') AND x = X'00ff' AND j = '{"a": 1}' ORDER BY id\
            """));
    assertEquals(1, local.run("DELETE FROM t WHERE id = 18446744073709551615"));
    local.fails("22008", "UPDATE t SET dt = 'infinity'", "\"dt\"");
  }

  @Test
  void whatIsNoValueHereIsAnErrorWithItsKey() throws SQLException {
    source.run(
        "SET sql_mode = ''",
        "CREATE TABLE t (id INT PRIMARY KEY, d DATE, p DATETIME, t TIME, x VARBINARY(9))",
        "INSERT INTO t VALUES (7, '0000-00-00', '2024-00-10 00:00:00', '838:00:00', X'ff')");
    importAll();
    local.fails("22008", "SELECT d FROM t", "\"d\"", "id = 7", "zero date");
    local.fails("22008", "SELECT p FROM t", "\"p\"", "id = 7");
    local.fails("22008", "SELECT t FROM t", "\"t\"", "id = 7");
    local.run("ALTER FOREIGN TABLE t ALTER d TYPE TEXT, ALTER x TYPE TEXT");
    assertEquals("0000-00-00", local.rows("SELECT d FROM t"));
    local.fails("22021", "SELECT x FROM t", "\"x\"", "id = 7");
  }

  @Test
  void textsOfDifferentCollationsAreJoined() throws SQLException {
    source.run(
        "CREATE TABLE other (name VARCHAR(9) COLLATE utf8mb4_unicode_ci)",
        "INSERT INTO other VALUES ('A')");
    items();
    assertEquals("2", local.rows("SELECT id FROM item JOIN other USING (name)"));
  }

  @Test
  void integersOverflowAsTheyDoHere() throws SQLException {
    items();
    local.fails("22003", "SELECT id FROM item WHERE amount * 2000000000 > 0");
    assertEquals("2", local.rows("SELECT id FROM item WHERE amount / 15 = 1"));
  }

  @Test
  void aTimeoutReachesTheSource() throws SQLException {
    source.run(
        "CREATE VIEW slow AS SELECT SUM(a.seq ^ b.seq) AS n FROM seq_1_to_1000000 a, seq_1_to_1000000 b");
    items();
    timesOut("SELECT * FROM slow");
    assertEquals(
        "0",
        source.rows(
            "SELECT COUNT(*) FROM information_schema.processlist WHERE info LIKE '%`slow`%' AND id <> CONNECTION_ID()"));
  }

  @Test
  void aResultThatDoesNotFitInMemoryStreams() throws SQLException {
    source.run("CREATE VIEW endless AS SELECT seq AS g FROM seq_1_to_100000000000");
    importAll();
    assertEquals("9999", local.rows("SELECT g FROM endless WHERE g % 10000 = 9999 LIMIT 1"));
  }

  @Test
  void aConcurrentUpdateIsNotLost() throws SQLException {
    items();
    local.run("BEGIN");
    local.rows("SELECT * FROM item");
    source.run("UPDATE item SET amount = 11 WHERE id = 1");
    local.run("UPDATE item SET amount = amount + 1 WHERE id = 1", "COMMIT");
    assertEquals("12", source.rows("SELECT amount FROM item WHERE id = 1"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"+09:00", "-03:30"})
  void defaultsHaveTheServersLocalTimeAndInstantsStayTheSame(String zone) throws SQLException {
    source.run(
        "SET GLOBAL time_zone = '" + zone + "'",
        "SET time_zone = DEFAULT",
        "CREATE TABLE t (k TIMESTAMP DEFAULT 0 PRIMARY KEY, n INT, made DATETIME DEFAULT NOW(), changed DATETIME ON UPDATE NOW())");
    try {
      importAll();
      local.run("INSERT INTO t (k) VALUES ('2024-01-01 00:00:00+00')", "UPDATE t SET n = 1");
      assertEquals("1", local.rows("SELECT n FROM t WHERE k = '2024-01-01 00:00:00+00'"));
      assertEquals(
          "1",
          source.rows(
              "SELECT n FROM t WHERE TIMESTAMPDIFF(HOUR, made, NOW()) = 0 AND TIMESTAMPDIFF(HOUR, changed, NOW()) = 0"));
    } finally {
      source.run("SET GLOBAL time_zone = 'SYSTEM'");
    }
  }
}
