package io.phenixdb.server.postgres;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** DISABLE TRIGGER ALL beside other sessions, and across a restart. */
class DisabledTriggersTest {
  private static final String KEEPER = "CREATE TABLE keeper (id INT PRIMARY KEY)";
  private static final String PET = "CREATE TABLE pet (keeper INT REFERENCES keeper)";

  @Test
  void aConcurrentWriterDoesNotMakeTheCommitCheckExemptRows() throws SQLException {
    try (RunningServer server = RunningServer.start();
        Connection connection = server.connect();
        Statement loader = connection.createStatement()) {
      server.run(KEEPER, PET);
      loader.execute(
          "BEGIN; ALTER TABLE pet DISABLE TRIGGER ALL; INSERT INTO pet VALUES (404); ALTER TABLE pet ENABLE TRIGGER ALL");
      server.run("INSERT INTO keeper VALUES (1)", "DELETE FROM keeper");
      loader.execute("COMMIT");
      assertEquals(1, loader.executeUpdate("DELETE FROM pet"));
    }
  }

  @Test
  void aKeyStaysDisabledAfterARestart(@TempDir Path folder) throws SQLException {
    String url = "jdbc:phenix:" + folder.resolve("pets");
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      for (String sql : List.of(KEEPER, PET, "ALTER TABLE pet DISABLE TRIGGER ALL", "CHECKPOINT")) {
        statement.execute(sql);
      }
    }
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      assertEquals(1, statement.executeUpdate("INSERT INTO pet VALUES (404)"));
    }
  }
}
