package io.phenixdb.executor.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.StringJoiner;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Statements that differ only in literals share plans, and answer as they would alone. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TemplatePlansTest {
  private static final String NAME = "jdbc:phenix:mem:templates";

  private Connection connection;

  @BeforeAll
  void load() throws SQLException {
    connection = DriverManager.getConnection(NAME);
    run(
        "CREATE TABLE t (id BIGINT PRIMARY KEY, small SMALLINT, price DECIMAL(6,2), name VARCHAR(5), code CHAR(3), at TIMESTAMP, born DATE)");
    run(
        "INSERT INTO t SELECT i, i % 7, i / 4.0, 'n' || i, 'c' || i % 9, TIMESTAMP '2026-01-01 00:00:00' + i * INTERVAL '1' HOUR, DATE '2026-01-01' + CAST(i AS INT) FROM generate_series(1, 200) g(i)");
  }

  @AfterAll
  void close() throws SQLException {
    connection.close();
  }

  private String run(String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      return text(statement, statement.execute(sql));
    }
  }

  /** The labels, types and rows of a result. */
  private static String text(Statement statement, boolean hasRows) throws SQLException {
    if (!hasRows) {
      return "" + statement.getUpdateCount();
    }
    ResultSet rows = statement.getResultSet();
    ResultSetMetaData columns = rows.getMetaData();
    StringJoiner text = new StringJoiner("|");
    for (int i = 1; i <= columns.getColumnCount(); i++) {
      text.add(columns.getColumnLabel(i) + " " + columns.getColumnTypeName(i));
    }
    while (rows.next()) {
      for (int i = 1; i <= columns.getColumnCount(); i++) {
        text.add(rows.getString(i));
      }
    }
    return text.toString();
  }

  /** The answer or the SQLSTATE. A prepared statement never runs a template. */
  private String outcome(String sql, boolean prepared) {
    try {
      if (!prepared) {
        return run(sql);
      }
      try (PreparedStatement statement = connection.prepareStatement(sql)) {
        return text(statement, statement.execute());
      }
    } catch (SQLException e) {
      return e.getSQLState();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '"',
      textBlock =
          """
          SELECT count(*) FROM t WHERE small = #;               1|2|40000|5000000000|1.5|2.0|2e0|'3'|'x'
          SELECT count(*) FROM t WHERE price > #;               1|2|2.499|2.501|99999999|'2.499'
          SELECT count(*) FROM t WHERE name >= #;               'n1'|'n2'|''|'n199999'|'n2 '
          SELECT count(*) FROM t WHERE code = #;                'c1'|'c2'|'c3 '|'c3456'
          SELECT count(*) FROM t WHERE name LIKE #;             'n1%'|'n2%'|'%9'|'n_______%'
          SELECT count(*) FROM t WHERE at < #;                  '2026-01-02'|'2026-01-03 01:00:00.5'|'2026-01-03 01:00:00'|'no'
          SELECT count(*) FROM t WHERE born = DATE #;           '2026-01-02'|'2026-01-03'|'2026-02-30'
          SELECT id / #, small * # FROM t WHERE id = 7;         2|3|2.0|2.50|0|2000000000
          SELECT round(price, #) FROM t WHERE id = 7;           0|1|2|-1
          SELECT upper(#), name || # FROM t WHERE id = 7;       'a'|'bb'|'ccc'
          SELECT CAST(name AS VARCHAR(#)) FROM t WHERE id = 77; 3|4|5
          SELECT small, id FROM t ORDER BY #, 2 LIMIT 3;        1|2|1|3
          SELECT id FROM t ORDER BY id LIMIT #;                 1|2|0|12
          SELECT id > #, count(*) FROM t GROUP BY id > # ORDER BY 1; 5|6|7
          UPDATE t SET price = # WHERE id = 7 RETURNING price;  1|2|2.345|10000|'3.456'
          UPDATE t SET name = # WHERE id = 7 RETURNING name;    'a'|'b'|'toolong'|12
          UPDATE t SET small = # WHERE id = 7 RETURNING small;  1|2|2.5|3.5|40000
          """)
  void aTemplateAnswersAsItsStatementsDo(String statement, String literals) {
    for (String literal : literals.split("\\|")) {
      String sql = statement.replace("#", literal);
      String shared = outcome(sql, false);
      assertEquals(outcome(sql, true), shared, sql);
    }
  }
}
