package io.phenixdb.sqltests.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Statements that are too large, too deep or too much: an error, and the session goes on. */
@Tag("long")
class ExtremeStatementsTest {
  @TempDir Path folder;
  private Connection connection;

  @BeforeEach
  void open() throws SQLException {
    connection = DriverManager.getConnection("jdbc:phenix:mem:extreme");
    execute("CREATE TABLE t (a INT PRIMARY KEY, s VARCHAR)");
    execute("INSERT INTO t VALUES (1, 'x'), (2, 'y'), (3, NULL)");
  }

  @AfterEach
  void theSessionGoesOn() throws SQLException {
    try {
      assertEquals("3", value("SELECT COUNT(*) FROM t"));
    } finally {
      connection.close();
    }
  }

  private void execute(String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private String value(String sql) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      rows.next();
      return rows.getString(1);
    }
  }

  private void fails(String state, String sql) {
    SQLException failure = assertThrows(SQLException.class, () -> value(sql));
    assertEquals(state, failure.getSQLState(), failure::getMessage);
  }

  @Test
  void aLiteralOfTwentyMegabytesIsStored() throws SQLException {
    execute("CREATE TABLE stored (content BYTEA)");
    execute("INSERT INTO stored VALUES ('\\x" + "ab".repeat(20_000_000) + "')");
    assertEquals("20000000", value("SELECT OCTET_LENGTH(content) FROM stored"));
  }

  private static String joined(int count, String format, String separator) {
    return IntStream.range(0, count)
        .mapToObj(format::formatted)
        .collect(Collectors.joining(separator));
  }

  @Test
  void conditionsThatAQueryBuilderNestsRun() throws SQLException {
    int terms = 3_000;
    String counted = "SELECT COUNT(*) FROM t WHERE ";
    assertEquals(
        "2", value(counted + "(".repeat(terms) + "a = 1" + joined(terms, " OR a = 3 + %d)", "")));
    assertEquals(
        "1", value(counted + joined(terms, "(a <> 2 + %d AND ", "") + "a > 0" + ")".repeat(terms)));
    execute(
        "CREATE VIEW v AS "
            + counted
            + "(".repeat(terms)
            + "s = 'x'"
            + joined(terms, " OR (a = %d AND s = 'y'))", ""));
    assertEquals("2", value("SELECT * FROM v"));
  }

  @Test
  void thousandsOfBranchesOfUnionKeepTheirMeaning() throws SQLException {
    String all = joined(6_000, "SELECT %d / 2 AS n", " UNION ALL ");
    assertEquals("6000", value("SELECT COUNT(*) FROM (" + all + ") AS u"));
    assertEquals(
        "3001", value("SELECT COUNT(*) FROM (" + all + " UNION SELECT 0 UNION ALL SELECT 0) AS u"));
    assertEquals("2999", value("SELECT COUNT(*) FROM (" + all + " EXCEPT SELECT 7) AS u"));
    assertEquals(
        "301",
        value(
            "SELECT COUNT(*) FROM ("
                + "(".repeat(300)
                + "SELECT 0"
                + joined(300, " UNION ALL SELECT %d)", "")
                + ") AS u"));
    assertEquals(
        "201",
        value(
            "WITH RECURSIVE r (n) AS ("
                + joined(200, "SELECT %d", " UNION ALL ")
                + " UNION ALL SELECT -1 FROM r WHERE n = 5) SELECT COUNT(*) FROM r"));
  }

  @Test
  void aSimpleCaseNestsInItsOperand() throws SQLException {
    String rotated =
        "CASE ".repeat(121) + "a" + " WHEN 1 THEN 2 WHEN 2 THEN 3 WHEN 3 THEN 1 END".repeat(121);
    assertEquals("3", value("SELECT a FROM t WHERE " + rotated + " = 1"));
    execute("CREATE VIEW rotated AS SELECT a, " + rotated + " AS b FROM t");
    assertEquals("2", value("SELECT b FROM rotated WHERE a = 1"));
    execute("ALTER TABLE t ADD b INT GENERATED ALWAYS AS (" + rotated + ") STORED");
    assertEquals("3", value("SELECT b FROM t WHERE a = 2"));
  }

  @Test
  void anInsertOfTwentyThousandWideRowsRuns() throws SQLException {
    execute("CREATE TABLE wide (" + joined(30, "c%d INT", ", ") + ")");
    execute("INSERT INTO wide VALUES " + joined(20_000, "(" + "%1$d, ".repeat(29) + "1)", ", "));
    assertEquals("20000", value("SELECT SUM(c29) FROM wide"));
  }

  @Test
  void nestingBeyondTheLimitsIsRefused() {
    fails("54001", "SELECT " + "(".repeat(10_001) + "1" + ")".repeat(10_001));
    fails("54001", "SELECT " + "ABS(".repeat(10_000) + "1" + ")".repeat(10_000));
    fails("54001", "SELECT " + "CASE WHEN TRUE THEN ".repeat(10_000) + "1" + " END".repeat(10_000));
  }

  @Test
  void fiveThousandValuesOfInAreFound() throws SQLException {
    String values =
        IntStream.range(2, 5_002).mapToObj(Integer::toString).collect(Collectors.joining(", "));
    assertEquals("2", value("SELECT COUNT(*) FROM t WHERE a IN (" + values + ")"));
    assertEquals("1", value("SELECT COUNT(*) FROM t WHERE a NOT IN (" + values + ")"));
  }

  @Test
  void aRegularExpressionTakesTimeLinearInTheText() throws SQLException {
    String text = "a".repeat(50_000) + "!";
    assertEquals("f", value("SELECT REGEXP_LIKE('" + text + "', '^(a+)+$')"));
    assertEquals("f", value("SELECT '" + text + "' SIMILAR TO '((a|a)*)*b'"));
    assertEquals("f", value("SELECT '" + text + "' LIKE '" + "%a".repeat(50) + "b'"));
    fails("54001", "SELECT REGEXP_LIKE('" + text + "', '^(a+)+\\1$')");
    fails("2201B", "SELECT 'a' ~ '('");
  }

  @Test
  void aCrossJoinOverTheMemoryBudgetOrTheTimeoutEnds() throws SQLException {
    execute("SET statement_timeout = 300");
    fails(
        "57014",
        "SELECT COUNT(*) FROM TABLE(GENERATE_SERIES(1, 1000000)) AS a,"
            + " TABLE(GENERATE_SERIES(1, 1000000)) AS b");
    execute("SET statement_timeout = 0");
  }

  @Test
  void brokenRowsOfACsvFileAreNamedOrSkipped() throws Exception {
    Path file = folder.resolve("rows.csv");
    Files.writeString(file, "4,d\nfive,e\n6,f,g\n7\n8,h\n");
    execute("CREATE TABLE u (a INT PRIMARY KEY, s VARCHAR)");
    SQLException failure =
        assertThrows(SQLException.class, () -> execute("COPY u FROM '" + file + "'"));
    assertEquals("22P02", failure.getSQLState());
    assertTrue(failure.getMessage().contains("line 2"), failure::getMessage);
    assertTrue(failure.getMessage().contains("column a"), failure::getMessage);
    assertEquals("0", value("SELECT COUNT(*) FROM u"));
    execute("COPY u FROM '" + file + "' WITH (on_error = 'ignore')");
    assertEquals("12", value("SELECT SUM(a) FROM u"));
  }
}
