package io.phenixdb.sqltests.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A parameter keeps its value, whatever column stands beside it. */
class ParameterValueTest extends BothUrls {
  private static final LocalDateTime NOON = LocalDateTime.of(2024, 1, 1, 12, 0);

  @Override
  List<String> schema() {
    return List.of(
        "CREATE TABLE item (id INT PRIMARY KEY, price DECIMAL(10, 2), n INT, day DATE,"
            + " at TIMESTAMP(0), code VARCHAR(3), ratio REAL)",
        "INSERT INTO item VALUES (1, 1.01, 7, '2024-01-01', '2024-01-01 12:00', 'abc', 0.1),"
            + " (2, 100, 100000, '2024-01-02', '2024-01-02 12:00', 'xyz', 0.5)",
        "CREATE TABLE rate (price DECIMAL(10, 2) PRIMARY KEY)",
        "INSERT INTO rate VALUES (1.01)");
  }

  private static BigDecimal exact(String number) {
    return new BigDecimal(number);
  }

  private static List<String> query(Connection connection, String sql, Object... values)
      throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < values.length; i++) {
        statement.setObject(i + 1, values[i]);
      }
      statement.execute();
      return rows(statement.getResultSet());
    }
  }

  private void check(String expected, String sql, Object... values) throws SQLException {
    for (String url : urls()) {
      try (Connection connection = connect(url)) {
        connection.setAutoCommit(false);
        assertEquals(expected, String.join(" ", query(connection, sql, values)), sql + " " + url);
        connection.rollback();
      }
    }
  }

  @Test
  void anIntervalAsTextKeepsItsMonthsDaysAndHours() throws SQLException {
    for (String url : urls()) {
      try (Connection connection = connect(url);
          Statement statement = connection.createStatement()) {
        statement.execute("SET TIME ZONE 'Europe/Oslo'");
        for (String interval : List.of("25 hours", "1 day 1 hour", "1 month", "2 days -30 hours")) {
          for (String sql :
              List.of(
                  "SELECT CAST(TIMESTAMPTZ '2023-10-29 00:30+00' + %s AS TEXT)",
                  "SELECT CAST(TIMESTAMPTZ '2023-10-28 00:30+00' + %s AS TEXT)",
                  "SELECT at + %s FROM item ORDER BY id")) {
            assertEquals(
                query(connection, sql.formatted("CAST(CAST(? AS TEXT) AS INTERVAL)"), interval),
                query(connection, sql.formatted("?"), interval),
                sql + " with " + interval);
          }
        }
      }
    }
  }

  @Test
  void arithmeticHasTheDigitsOfTheValue() throws SQLException {
    check("107.50000", "SELECT price * ? FROM item WHERE id = 2", exact("1.075"));
    check("107.50000", "SELECT price * ? FROM item WHERE id = 2", "1.075");
    check("107.5", "SELECT price * ? FROM item WHERE id = 2", 1.075);
    check("200.00", "SELECT price * ? FROM item WHERE id = 2", 2);
    check("10.5", "SELECT n * ? FROM item WHERE id = 1", exact("1.5"));
    check("3.5", "SELECT n / ? FROM item WHERE id = 1", 2.0);
    check("3", "SELECT n / ? FROM item WHERE id = 1", 2);
    check("10000000000", "SELECT n * ? FROM item WHERE id = 2", 100_000L);
    check(
        "107.50", "UPDATE item SET price = price * ? WHERE id = 2 RETURNING price", exact("1.075"));
    check(
        "107.50",
        "INSERT INTO item (id) VALUES (2) ON CONFLICT (id) DO UPDATE SET price = item.price * ? RETURNING price",
        exact("1.075"));
  }

  @Test
  void resultsOfChoicesAndCastsKeepTheirDigits() throws SQLException {
    check(
        "0.005",
        "SELECT CASE WHEN id = 1 THEN ? ELSE price END FROM item WHERE id = 1",
        exact("0.005"));
    check("7.5", "SELECT COALESCE(?, n) FROM item WHERE id = 1", exact("7.5"));
    check("7.5", "SELECT GREATEST(n, ?) FROM item WHERE id = 1", exact("7.5"));
    check("7", "SELECT CAST(NULLIF(n, ?) AS INT) FROM item WHERE id = 1", exact("7.4"));
    check("0.123456789012345678", "SELECT CAST(? AS NUMERIC)", exact("0.123456789012345678"));
    check("92.5 0.25", "SELECT * FROM UNNEST(CAST(? AS NUMERIC[]))", "{92.5,0.25}");
    check("1.01", "SELECT CAST(? AS DECIMAL(5, 2))", exact("1.005"));
  }

  @Test
  void comparisonsDoNotRound() throws SQLException {
    check("", "SELECT id FROM item WHERE price = ?", exact("1.005"));
    check("1 2", "SELECT id FROM item WHERE price > ? ORDER BY 1", "1.005");
    check("1 2", "SELECT id FROM item WHERE price < ? ORDER BY 1", 1_000_000_000_000L);
    check("2", "SELECT id FROM item WHERE id IN (?, ?)", 0.6, 2);
    check("2", "SELECT id FROM item WHERE id BETWEEN ? AND ?", exact("1.4"), exact("2.4"));
    check("2", "SELECT id FROM item WHERE id = ANY (?)", (Object) new Object[] {exact("1.4"), 2});
    check("1", "SELECT id FROM item WHERE id = ANY (?)", (Object) new Object[] {1L, 1L << 40});
    check("", "SELECT id FROM item WHERE (id, n) = (?, ?)", 1, exact("7.4"));
    check("b", "SELECT CASE n WHEN ? THEN 'a' ELSE 'b' END FROM item WHERE id = 1", exact("7.4"));
    check("", "SELECT id FROM item WHERE code = ?", "abcd");
    check("1 2", "SELECT id FROM item WHERE ratio > ? ORDER BY 1", 0.1);
    check("2", "DELETE FROM item WHERE day >= ? RETURNING id", NOON);
    check("1", "SELECT id FROM item WHERE at < ?", NOON.plusNanos(1_000));
  }

  @Test
  void aValueWithMoreDigitsThanADecimalHasIsNotRounded() throws SQLException {
    String justAbove = "100." + "0".repeat(50) + "1";
    check("", "SELECT id FROM item WHERE price = ?", exact(justAbove));
    check("", "SELECT id FROM item WHERE price >= ?", justAbove);
    check("2", "SELECT id FROM item WHERE price + ? > 100", exact("1e-300"));
    check("1 2", "SELECT id FROM item WHERE id < ? ORDER BY 1", exact("1e50"));
    check("", "SELECT price FROM rate WHERE price = ?", exact("1.01" + "0".repeat(50) + "1"));
  }

  @Test
  void aKeyIsFoundByEqualValuesAlone() throws SQLException {
    check("7", "SELECT n FROM item WHERE id = ?", exact("1.0"));
    check("", "SELECT n FROM item WHERE id = ?", exact("1.4"));
    check("", "SELECT n FROM item WHERE id = ?", 1L << 40);
    check("", "SELECT price FROM rate WHERE price = ?", exact("1.005"));
    for (String url : urls()) {
      try (Connection connection = connect(url)) {
        assertEquals(
            query(connection, "EXPLAIN SELECT n FROM item WHERE id = ?", 1),
            query(connection, "EXPLAIN SELECT n FROM item WHERE id = ?", exact("1.0")));
      }
    }
  }

  @Test
  void eachSetOfABatchKeepsItsValues() throws SQLException {
    for (String url : urls()) {
      try (Connection connection = connect(url);
          PreparedStatement insert =
              connection.prepareStatement("INSERT INTO item (id, price) VALUES (?, 10 / ?)")) {
        connection.setAutoCommit(false);
        List<Object> divisors = List.of(4, exact("4.0"), 4, 0.8, exact("0.125"));
        for (int i = 0; i < divisors.size(); i++) {
          insert.setInt(1, 10 + i);
          insert.setObject(2, divisors.get(i));
          insert.addBatch();
        }
        insert.executeBatch();
        assertEquals(
            List.of("2.00", "2.50", "2.00", "12.50", "80.00"),
            query(connection, "SELECT price FROM item WHERE id >= ? ORDER BY id", 10));
        connection.rollback();
      }
    }
  }

  @Test
  void momentsAreReadInTheZoneOfTheSession() throws SQLException {
    for (String url : urls()) {
      try (Connection connection = connect(url)) {
        run(connection, "SET TIME ZONE 'Asia/Tokyo'");
        run(
            connection,
            "CREATE TEMPORARY TABLE moment (zoned TIMESTAMPTZ, plain TIMESTAMP, day DATE)");
        String insert =
            "INSERT INTO moment VALUES (?, ?, ?) RETURNING CAST(zoned AS TEXT), CAST(plain AS TEXT), day";
        OffsetDateTime late = NOON.plusHours(8).atOffset(ZoneOffset.UTC);
        List<String> stored = List.of("2024-01-01 12:00:00+09|2024-01-02 05:00:00|2024-01-02");
        assertEquals(stored, query(connection, insert, NOON, late, late));
        assertEquals(stored, query(connection, insert, "2024-01-01 12:00", late, late));
      }
    }
  }

  @Test
  void executeKeepsTheTypesAndTheOrderOfItsValues() throws SQLException {
    try (Connection connection = connect(urls().getFirst())) {
      run(connection, "PREPARE smaller AS SELECT least($1, $2)");
      run(connection, "PREPARE reversed AS SELECT $2 - $1");
      assertEquals(List.of("20"), query(connection, "EXECUTE smaller (?, ?)", 20, 100));
      assertEquals(List.of("80"), query(connection, "EXECUTE reversed (20, ?)", 100));
      assertEquals(List.of("80"), query(connection, "EXECUTE reversed (?, ?)", 20, 100));
      assertEquals(List.of("80"), query(connection, "EXECUTE reversed (length(?), ?)", "ab", 82));
    }
  }
}
