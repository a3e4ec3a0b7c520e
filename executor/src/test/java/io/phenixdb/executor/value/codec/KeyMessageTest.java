package io.phenixdb.executor.value.codec;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeyMessageTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          DATE ARRAY   | {1970-01-01}
          DATE ARRAY   | {1970-01-02,NULL}
          DATE ARRAY   | {}
          DATE         | infinity
          TIMESTAMPTZ  | 2026-01-02 03:04:05.5+00
          BOOLEAN      | t
          DECIMAL(5,2) | 1.50
          DOUBLE       | 1e+15
          CITEXT       | Ida
          INET         | 10.0.0.1
          INTERVAL     | 1 mon 2 days 00:00:03
          """)
  void aDuplicateKeyIsShownWithItsValue(String type, String text) throws SQLException {
    try (Connection connection =
            DriverManager.getConnection("jdbc:phenix:mem:" + UUID.randomUUID());
        Statement statement = connection.createStatement()) {
      statement.execute("SET TIME ZONE 'UTC'");
      statement.execute("CREATE TABLE t (k " + type + ", UNIQUE (k))");
      String insert = "INSERT INTO t VALUES ('" + text + "')";
      statement.execute(insert);
      String message =
          assertThrows(SQLException.class, () -> statement.execute(insert)).getMessage();
      assertTrue(message.contains("(k)=(" + text + ")"), message);
    }
  }
}
