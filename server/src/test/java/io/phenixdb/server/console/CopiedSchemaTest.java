package io.phenixdb.server.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.phenixdb.server.SchemaFeatures;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Inheritance, partitions, constraints and triggers come back from every kind of copy. */
@Tag("long")
class CopiedSchemaTest {
  @TempDir private Path folder;

  private Connection open(String name) throws SQLException {
    return DriverManager.getConnection("jdbc:phenix:" + folder.resolve(name));
  }

  private void console(String database, String... arguments) {
    StringWriter err = new StringWriter();
    List<String> all = new ArrayList<>(List.of(folder.resolve(database).toString()));
    all.addAll(List.of(arguments));
    int exitCode =
        ConsoleCommand.run(
            InputStream.nullInputStream(),
            new PrintWriter(new StringWriter()),
            new PrintWriter(err, true),
            all);
    assertEquals(0, exitCode, err::toString);
  }

  @Test
  void aReopenedDatabaseABackupAndADumpAreAlike() throws SQLException {
    try (Connection connection = open("source")) {
      SchemaFeatures.create(connection);
    }
    Path backup = folder.resolve("backup");
    Path dump = folder.resolve("dump.sql");
    console(
        "source",
        "-e",
        "BACKUP DATABASE TO '" + backup + "'",
        "-e",
        "RESTORE DATABASE FROM '" + backup + "' TO '" + folder.resolve("restored") + "'",
        "-e",
        ".dump > " + dump);
    console("reloaded", "-f", dump.toString());
    for (String name : List.of("source", "restored", "reloaded")) {
      try (Connection connection = open(name);
          Statement check = connection.createStatement()) {
        SchemaFeatures.assertRows(connection);
        SchemaFeatures.assertRules(connection);
        assertFalse(check.executeQuery("CHECK DATABASE").next(), name);
      }
    }
  }
}
