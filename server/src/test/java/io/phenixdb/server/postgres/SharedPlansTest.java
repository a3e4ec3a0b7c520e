package io.phenixdb.server.postgres;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A statement that may share a plan answers as it does with a plan of its own, on both ports. */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SharedPlansTest {
  private final RunningServer server = RunningServer.start();
  private int comments;

  @BeforeAll
  void load() {
    server.run(
        "CREATE TABLE t (r REAL, f DOUBLE PRECISION, n NUMERIC(30, 2), wide NUMERIC(38), s TEXT, a TEXT[], d DATE)",
        "INSERT INTO t VALUES (0.1, 0.9007199254740993, 1234567890123456789.25, repeat('9', 38)::numeric, 'a1!b', '{a}', '2024-01-31')");
  }

  @AfterAll
  void close() {
    server.close();
  }

  private static String answer(Statement statement, String sql) {
    try (ResultSet rows = statement.executeQuery(sql)) {
      return rows.getMetaData().getColumnTypeName(1) + " " + (rows.next() ? rows.getString(1) : "");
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
          r IN (0.1, #);                 0.2|0.3|0.4|1e-1|3
          r NOT IN (#, 7);               0.2|0.3|0.1
          r >= #;                        0.2|0.3|0.1|1e-1
          f = #;                         0.1|0.2|0.9007199254740993|0.9007199254740992
          n * #;                         1e1|1e2|1e3|1.5e-3|1e40|1e41|2.|3.
          7 / #;                         2|3|2.|4.|2e0|3e0|2.0
          wide > #;                      1.0|2.0|3.0|3.5
          round(n, #);                   3|2|1|0|-1
          trunc(n, # + 0);               3|2|1|0
          s = (#) / 3 || '';             1.5|2.5|12.5
          substring(s, #);               '2'|'3'|'1'
          s LIKE 'a1!b' ESCAPE #;        'x'|'y'|''|'!'
          a || #;                        '{b}'|'{c}'|'d'
          (#::text[]);                     '{b}'|'{c}'|'{{d}}'
          d + #;                         '1'|'2'|'1 month'
          d + make_interval(hours => #); 1|2|0
          date_part(#, d);               'day'|'year'|'epoch'
          coalesce(#, n);                '1'|'2'|'2.555'|'x'
          CAST(# AS REAL);               1.5|2.5|16777217.000000001|0.1
          nullif(r, #);                  0.2|0.3|0.1
          """)
  void literalsAreTypedAsInAFreshPlan(String expression, String literals) throws SQLException {
    try (Connection own = DriverManager.getConnection(server.server().jdbcUrl());
        Connection postgres = server.connect("preferQueryMode", "simple")) {
      for (Connection connection : List.of(own, postgres)) {
        // A new comment makes a new shape, whose first statement is planned as it is written.
        String shape = "SELECT CAST(" + expression + " AS TEXT) FROM t -- " + comments++;
        try (Statement statement = connection.createStatement()) {
          for (String literal : literals.split("\\|")) {
            String sql = shape.replace("#", literal);
            assertEquals(answer(statement, sql + " " + comments++), answer(statement, sql), sql);
          }
        }
      }
    }
  }
}
