package io.phenixdb.server.postgres;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The types and texts that only PostgreSQL's clients get. PostgreSQL 15 gives the same. */
class ExtendedTypesTest {
  private static RunningServer server;

  @BeforeAll
  static void start() {
    server = RunningServer.start();
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      quoteCharacter = '`',
      textBlock =
          """
          1.0 / 3                                                   # 0.33333333333333333333 # numeric
          sqrt(2.0)                                                 # 1.414213562373095      # numeric
          avg(v) FROM (VALUES (1), (2), (NULL)) AS t (v)            # 1.5000000000000000     # numeric
          1e3                                                       # 1000                   # numeric
          round(1.5, 3)                                             # 1.500                  # numeric
          date_part('second', TIME '10:00:01.5')                    # 1.5                    # float8
          INTERVAL '25 hours'                                       # 25:00:00               # interval
          INTERVAL '13 hours' * 2                                   # 26:00:00               # interval
          INTERVAL '1 day' - INTERVAL '1 hour'                      # 1 day -01:00:00        # interval
          '1 day 02:03:04'::interval::interval minute               # 1 day 02:03:00         # interval
          ARRAY['a', 'b c']::text                                   # {a,"b c"}              # text
          concat(100::float8, ' ', INTERVAL '1 day', true)          # 100 1 dayt             # text
          concat_ws('-', 'a'::char(3), 'b')                         # a  -b                  # text
          concat_ws('-'::char(3), 'a', 'b')                         # a-b                    # text
          hashtext('a'::char(3))                                    # 1075015857             # int4
          age('2024-01-02 00:00+00', '2024-01-01 00:00+05')         # 1 day 05:00:00         # interval
          age(DATE '2024-01-02', '2024-01-01 00:00+05') = age(DATE '2024-01-02', TIMESTAMPTZ '2024-01-01 00:00+05') # t # bool
          width_bucket(0::float8, 1e-300::float8, 1e308::float8, 2) # 0                      # int4
          log(2, 8)                                                 # 3.0000000000000000     # numeric
          to_json(INTERVAL '1 day')                                 # "1 day"                # json
          """)
  void anExpressionHasPostgresTextAndType(String expression, String text, String type)
      throws SQLException {
    try (Connection connection = server.connect();
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("SELECT " + expression)) {
      assertTrue(rows.next());
      assertEquals(text, rows.getString(1));
      assertEquals(type, rows.getMetaData().getColumnTypeName(1));
    }
  }

  /** Threshold -1 makes the driver ask for binary values. */
  @ParameterizedTest
  @ValueSource(strings = {"0", "-1"})
  void aNumericParameterKeepsItsDigits(String threshold) throws SQLException {
    try (Connection connection = server.connect("prepareThreshold", threshold);
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TEMPORARY TABLE amount (v NUMERIC)");
      for (String text :
          new String[] {"1.50", "0.000", "-1" + "0".repeat(60) + ".1234567890123456789"}) {
        for (String sql :
            new String[] {"SELECT ?::numeric", "INSERT INTO amount VALUES (?) RETURNING v"}) {
          try (PreparedStatement query = connection.prepareStatement(sql)) {
            query.setBigDecimal(1, new BigDecimal(text));
            ResultSet rows = query.executeQuery();
            assertTrue(rows.next());
            assertEquals(new BigDecimal(text), rows.getBigDecimal(1));
          }
        }
      }
    }
  }

  @Test
  void aGeneratedColumnDoesNotDependOnThePort() throws SQLException {
    server.run(
        "CREATE TABLE shown (v DOUBLE, t TEXT GENERATED ALWAYS AS (CAST(v AS TEXT)) STORED)",
        "INSERT INTO shown (v) VALUES (100)");
    try (Connection connection = server.connect();
        Statement statement = connection.createStatement()) {
      statement.execute("INSERT INTO shown (v) VALUES (100)");
      ResultSet rows = statement.executeQuery("SELECT string_agg(DISTINCT t, ',') FROM shown");
      assertTrue(rows.next());
      assertEquals("100", rows.getString(1));
    }
  }
}
