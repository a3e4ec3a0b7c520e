package io.phenixdb.server.postgres;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDateTime;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Parameters, portals and prepared statements behave as those of PostgreSQL 15 do. */
class PreparedValuesTest {
  private static RunningServer server;

  @BeforeAll
  static void start() {
    server = RunningServer.start();
    server.run(
        "CREATE TABLE item (id INT PRIMARY KEY, price DECIMAL(10, 2), day DATE, note TEXT)",
        "INSERT INTO item VALUES (1, 100, '2024-01-01', NULL)");
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  private static String first(Connection connection, String sql, Object... values)
      throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < values.length; i++) {
        statement.setObject(i + 1, values[i]);
      }
      try (ResultSet rows = statement.executeQuery()) {
        return rows.next() ? rows.getString(1) : "no row";
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"true", "false"})
  void declaredParametersKeepTheirValues(String binary) throws SQLException {
    try (Connection connection =
        server.connect("binaryTransfer", binary, "prepareThreshold", "1")) {
      assertEquals(
          "107.50000", first(connection, "SELECT price * ? FROM item", new BigDecimal("1.075")));
      assertEquals(
          "1.40000", first(connection, "SELECT price * ? FROM item", new BigDecimal("0.014")));
      assertEquals("1.5", first(connection, "SELECT id * ? FROM item", new BigDecimal("1.5")));
      assertEquals(
          "no row", first(connection, "SELECT id FROM item WHERE id = ?", new BigDecimal("1.4")));
      assertEquals("no row", first(connection, "SELECT id FROM item WHERE id = ?", 1L << 40));
      assertEquals(
          "1",
          first(
              connection,
              "SELECT id FROM item WHERE day < ?",
              LocalDateTime.of(2024, 1, 1, 12, 0)));
      assertEquals(
          "1.5",
          first(connection, "UPDATE item SET note = ? RETURNING note", new BigDecimal("1.5")));
      for (String number : List.of("0.123456789012345678", "1000000000000000000000000")) {
        assertEquals(number, first(connection, "SELECT ?", new BigDecimal(number)));
      }
      Object array =
          connection.createArrayOf(
              "numeric", new Object[] {new BigDecimal("0.123456789012345678")});
      assertEquals("0.123456789012345678", first(connection, "SELECT unnest(?)", array));
    }
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '"',
      value = {
        "'GMT-08:00', 2024-01-01 08:00:00+08",
        "'UTC+3', 2023-12-31 21:00:00-03",
        "'+03:00', 2023-12-31 21:00:00-03",
        "'<+03>-03', 2024-01-01 03:00:00+03",
        "3, 2024-01-01 03:00:00+03",
        "INTERVAL '+02:00' HOUR TO MINUTE, 2024-01-01 02:00:00+02"
      })
  void offsetsOfZonesHavePostgresSign(String zone, String shown) throws SQLException {
    try (Connection connection = server.connect();
        Statement statement = connection.createStatement()) {
      statement.execute("SET TIME ZONE " + zone);
      String midnight = "SELECT CAST(TIMESTAMPTZ '2024-01-01 00:00Z' AS TEXT)";
      assertEquals(shown, first(connection, midnight));
      statement.execute("SELECT set_config('timezone', current_setting('timezone'), false)");
      assertEquals(shown, first(connection, midnight));
    }
  }

  @Test
  void aFinishedPortalDoesNotRunAgain() throws IOException {
    server.run("CREATE TABLE counter (n INT)", "INSERT INTO counter VALUES (0)");
    try (WireClient client = new WireClient(server.port())) {
      client.begin("user", "tester", "database", "memory");
      client.query("BEGIN");
      client.parse("", "UPDATE counter SET n = n + 1 RETURNING n").bind("p", "");
      assertEquals("12DCZ", WireClient.types(client.execute("p", 100).sync()));
      assertEquals(List.of("UPDATE 0"), client.execute("p", 100).sync().getFirst().strings());
      assertEquals("TDCZ", WireClient.types(client.query("SELECT 1 FROM counter WHERE n = 1")));
      client.parse("", "SELECT id FROM item WHERE id = 1").bind("k", "");
      assertEquals("12DCCZ", WireClient.types(client.execute("k", 0).execute("k", 0).sync()));
      client.parse("", "UPDATE counter SET n = n + 1").bind("q", "").execute("q", 0);
      assertEquals("55000", WireClient.state(client.execute("q", 0).sync()));
    }
  }

  @Test
  void aChangedResultTypeIsRefusedAndDriversPrepareAgain() throws IOException, SQLException {
    server.run("CREATE TABLE drift (id INT PRIMARY KEY, n INT)", "INSERT INTO drift VALUES (1, 7)");
    try (WireClient client = new WireClient(server.port());
        Connection connection = server.connect("prepareThreshold", "1")) {
      client.begin("user", "tester", "database", "memory");
      client.parse("all", "SELECT * FROM drift").parse("key", "SELECT n FROM drift WHERE id = 1");
      client.parse("same", "SELECT id FROM drift").sync();
      for (int i = 0; i < 3; i++) {
        assertEquals("7", first(connection, "SELECT n FROM drift"));
      }
      server.run("ALTER TABLE drift ALTER n TYPE REAL");
      assertEquals("0A000", WireClient.state(client.bind("", "all").execute("", 0).sync()));
      assertEquals("0A000", WireClient.state(client.bind("", "key").execute("", 0).sync()));
      assertEquals("2DCZ", WireClient.types(client.bind("", "same").execute("", 0).sync()));
      assertEquals(7.0, Double.parseDouble(first(connection, "SELECT n FROM drift")));
    }
  }

  @Test
  void deallocateClosesAStatementOfParse() throws IOException {
    try (WireClient client = new WireClient(server.port())) {
      client.begin("user", "tester", "database", "memory");
      client.parse("_pg3_0", "SELECT 1").parse("S_1", "SELECT 2").parse("kept", "SELECT 3").sync();
      assertEquals("CZ", WireClient.types(client.query("DEALLOCATE _pg3_0")));
      assertEquals("26000", WireClient.state(client.query("DEALLOCATE _pg3_0")));
      assertEquals("26000", WireClient.state(client.query("DEALLOCATE S_1")));
      client.query("BEGIN");
      client.parse("", "DEALLOCATE PREPARE \"S_1\"").bind("", "");
      assertEquals("12CZ", WireClient.types(client.execute("", 0).sync()));
      client.query("ROLLBACK");
      assertEquals("26000", WireClient.state(client.bind("", "S_1").sync()));
      client.query("PREPARE named AS SELECT 4");
      assertEquals("CZ", WireClient.types(client.query("DEALLOCATE named")));
      assertEquals("CZ", WireClient.types(client.query("DISCARD PLANS")));
      assertEquals("2DCZ", WireClient.types(client.bind("", "kept").execute("", 0).sync()));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"DEALLOCATE ALL", "DISCARD ALL"})
  void aResetClosesAllStatementsOfParse(String reset) throws IOException {
    try (WireClient client = new WireClient(server.port())) {
      client.begin("user", "tester", "database", "memory");
      client.parse("s", "SELECT 1").sync();
      assertEquals("CZ", WireClient.types(client.query(reset)));
      assertEquals("11Z", WireClient.types(client.parse("s", "SELECT 2").parse("r", reset).sync()));
      assertEquals("2CZ", WireClient.types(client.bind("", "r").execute("", 0).sync()));
      assertEquals("26000", WireClient.state(client.bind("", "s").sync()));
      assertEquals("26000", WireClient.state(client.bind("", "r").sync()));
    }
  }
}
