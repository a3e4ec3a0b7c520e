package io.phenixdb.sqltests.index;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A serializable transaction conflicts with changes in the part of an index that it has read. */
class SerializableRangeTest {
  private static final String URL = "jdbc:phenix:mem:serializable_ranges";

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '"',
      textBlock =
          """
          a = 1 AND b > 20 AND b < 40;            INSERT INTO t VALUES (1, 35, NULL);  true
          a = 1 AND b > 20 AND b < 40;            DELETE FROM t WHERE b = 30;          true
          a = 1 AND b > 20 AND b < 40;            DELETE FROM t WHERE b IN (20, 40);   false
          a = 1 AND b > 20 AND b < 40;            INSERT INTO t VALUES (2, 35, NULL);  false
          a = 1 AND (b < 20 OR b > 80);           INSERT INTO t VALUES (1, 55, NULL);  false
          a = 1 ORDER BY b LIMIT 2;               INSERT INTO t VALUES (1, 15, NULL);  true
          a = 1 ORDER BY b LIMIT 2;               DELETE FROM t WHERE b = 20;          true
          a = 1 ORDER BY b LIMIT 2;               INSERT INTO t VALUES (1, 21, NULL);  false
          a = 1 ORDER BY b DESC LIMIT 2;          DELETE FROM t WHERE b = 80;          true
          a = 1 ORDER BY b DESC LIMIT 2;          INSERT INTO t VALUES (1, 79, NULL);  false
          tags @> ARRAY[30];                      INSERT INTO t VALUES (2, 2, ARRAY[1, 30]); true
          tags @> ARRAY[30];                      INSERT INTO t VALUES (2, 2, ARRAY[31]);    false
          """)
  void aChangeConflictsOnlyInsideTheRange(String read, String change, boolean conflicts)
      throws SQLException {
    assertConflict(
        conflicts,
        "SELECT b FROM t WHERE " + read,
        change,
        "CREATE TABLE t (a INT, b INT, tags INT[], PRIMARY KEY (a, b))",
        "CREATE INDEX ON t USING gin (tags)",
        "INSERT INTO t SELECT 1, i, ARRAY[i] FROM generate_series(10, 90, 10) g(i)");
  }

  private static void assertConflict(
      boolean conflicts, String query, String change, String... setUp) throws SQLException {
    try (Connection reader = DriverManager.getConnection(URL);
        Connection writer = DriverManager.getConnection(URL);
        Statement reading = reader.createStatement();
        Statement writing = writer.createStatement()) {
      for (String sql : setUp) {
        writing.execute(sql);
      }
      writing.execute("CREATE TABLE log (n INT)");
      reader.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
      reader.setAutoCommit(false);
      reading.execute("INSERT INTO log VALUES (0)");
      reading.execute("INSERT INTO log " + query);
      writing.execute(change);
      if (conflicts) {
        assertEquals("40001", assertThrows(SQLException.class, reader::commit).getSQLState());
      } else {
        reader.commit();
      }
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '"',
      textBlock =
          """
          NUMERIC(19, 4); v < 100;       -50;        true
          NUMERIC(19, 4); v > -10;       200;        true
          NUMERIC(19, 4); v > 100;       -50;        false
          NUMERIC;        v = 1.5;       1.50;       true
          CITEXT;         v = 'ida';     'Ida';      true
          INTERVAL;       v <= '1 day';  '24 hours'; true
          DOUBLE;         v > 1;         'NaN';      true
          """)
  void theRangeOfAScanFollowsTheOrderOfItsType(
      String type, String read, String value, boolean conflicts) throws SQLException {
    assertConflict(
        conflicts,
        "SELECT 1 FROM t WHERE " + read,
        "INSERT INTO t VALUES (" + value + ")",
        "CREATE TABLE t (v " + type + ")");
  }
}
