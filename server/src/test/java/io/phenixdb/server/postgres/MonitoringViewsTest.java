package io.phenixdb.server.postgres;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Test;

/** What monitoring tools read about connections, prepared statements and tables. */
class MonitoringViewsTest {
  @Test
  void anotherSessionIsShownWithItsAddressAndLastStatement() throws SQLException {
    try (RunningServer server = RunningServer.start();
        Connection watched = server.connect();
        Connection watcher = server.connect()) {
      String pid = value(watched, "SELECT pg_backend_pid()");
      String port = value(watched, "SELECT inet_client_port()");
      assertEquals(
          "127.0.0.1 " + port + " idle SELECT inet_client_port() t f",
          value(
              watcher,
              "SELECT concat_ws(' ', host(client_addr), client_port, state, query, state_change >= query_start, ssl) FROM pg_stat_activity JOIN pg_stat_ssl USING (pid) WHERE pid = "
                  + pid));
      assertEquals(server.port() + "", value(watcher, "SHOW port"));
      assertEquals("t", value(watcher, "SELECT pg_terminate_backend(" + pid + ", 60000)"));
      assertEquals("0", value(watcher, "SELECT count(*) FROM pg_stat_activity WHERE pid = " + pid));
    }
  }

  @Test
  void statementsOfTheProtocolAreListed() throws SQLException {
    try (RunningServer server = RunningServer.start();
        Connection connection = server.connect("prepareThreshold", "1");
        PreparedStatement twice = connection.prepareStatement("SELECT 2 * ?")) {
      twice.setLong(1, 4);
      twice.executeQuery().close();
      assertEquals(
          "{bigint} false",
          value(
              connection,
              "SELECT parameter_types::text || ' ' || from_sql FROM pg_prepared_statements WHERE statement = 'SELECT 2 * $1'"));
    }
  }

  @Test
  void changesAreCountedSinceTheLastAnalyze() throws SQLException {
    try (RunningServer server = RunningServer.start();
        Connection connection = server.connect()) {
      server.run(
          "CREATE TABLE item (id INT PRIMARY KEY)",
          "INSERT INTO item SELECT * FROM generate_series(1, 9)",
          "ALTER TABLE item SET TIER WARM",
          "ANALYZE item",
          "DELETE FROM item WHERE id = 1");
      assertEquals(
          "1 1 9 1 t",
          value(
              connection,
              "SELECT concat_ws(' ', analyze_count, n_mod_since_analyze, n_ins_since_vacuum, n_dead_tup, last_analyze <= now()) FROM pg_stat_user_tables"));
    }
  }

  private static String value(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      assertTrue(rows.next(), sql);
      return rows.getString(1);
    }
  }
}
