package io.phenixdb.sqltests.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.server.http.PhenixServer;
import io.phenixdb.server.http.ServerOptions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients choose a class by the reported scale, so only a declared one is reported. */
class ComputedNumbersTest {
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void onlyColumnsAndCastsHaveAPrecisionAndAScale(boolean postgresPort) throws SQLException {
    try (Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
        PhenixServer server =
            PhenixServer.start(database, ServerOptions.onLoopback(0).withPostgresPort(0));
        Connection connection =
            DriverManager.getConnection(
                postgresPort
                    ? "jdbc:postgresql://127.0.0.1:" + server.postgresPort() + "/memory?user=phenix"
                    : server.jdbcUrl());
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE sale (price NUMERIC(8, 2))");
      statement.execute("INSERT INTO sale VALUES (1.25)");
      List<String> described = new ArrayList<>();
      try (ResultSet rows =
          statement.executeQuery(
              "SELECT price, price::NUMERIC(5, 1), sum(price), price * 2, extract(year FROM DATE '2026-01-01') FROM sale GROUP BY price")) {
        rows.next();
        ResultSetMetaData columns = rows.getMetaData();
        for (int i = 1; i <= columns.getColumnCount(); i++) {
          described.add(
              "%s (%s, %s)"
                  .formatted(rows.getObject(i), columns.getPrecision(i), columns.getScale(i)));
        }
      }
      assertEquals(
          List.of("1.25 (8, 2)", "1.3 (5, 1)", "1.25 (0, 0)", "2.50 (0, 0)", "2026 (0, 0)"),
          described);
    }
  }
}
