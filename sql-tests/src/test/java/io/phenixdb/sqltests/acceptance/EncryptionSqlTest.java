package io.phenixdb.sqltests.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An encrypted database as its users see it, and as whoever takes its disk does. */
@Tag("long")
class EncryptionSqlTest {
  private static final String KEY = "QkJCQkJCQkJCQkJCQkJCQkJCQkJCQkJCQkJCQkJCQkI=\n";
  private static final String STATE =
      "SELECT encrypted, complete, key_location FROM sys.encryption";

  /** Parts of what {@link #fill} writes: of rows, of a default, of a view and of a comment. */
  private static final List<String> PARTS =
      List.of("onnensch", "ilhelmine", "Geheimn", "Akteneins", "erschwiegen");

  @TempDir private Path folder;
  private Path key;

  @BeforeEach
  void makeKey() throws IOException {
    key = folder.resolve("master.key");
    Files.writeString(key, KEY);
  }

  private Connection open(String properties) throws SQLException {
    return DriverManager.getConnection("jdbc:phenix:" + folder.resolve("db") + properties);
  }

  private void keepJournals() throws IOException {
    Files.createDirectories(folder.resolve("db"));
    Files.writeString(
        folder.resolve("db/settings.properties"),
        "change_feed = on\naudit = on\naccess_events = on\n");
  }

  private static void fill(Connection connection) throws SQLException {
    Answers.run(
        connection,
        "CREATE TABLE patient (id INT PRIMARY KEY, name VARCHAR UNIQUE, note VARCHAR DEFAULT"
            + " 'Geheimnis', place VECTOR(4), friend INT REFERENCES patient (id))",
        "INSERT INTO patient (id, name, place) SELECT x, 'Wilhelmine Sonnenschein ' || x,"
            + " CAST('[' || x || ',1,2,3]' AS VECTOR(4)) FROM generate_series(1, 20000) AS g(x)",
        "UPDATE patient SET friend = id - 1 WHERE id > 1 AND id % 7 = 0",
        "CREATE INDEX patient_note ON patient (note, name)",
        "CREATE VECTOR INDEX ON patient (place)",
        "CREATE PROPERTY GRAPH friends VERTEX TABLES (patient) EDGE TABLES (patient AS knows KEY (id)"
            + " SOURCE KEY (id) REFERENCES patient (id)"
            + " DESTINATION KEY (friend) REFERENCES patient (id))",
        "CREATE VIEW files AS SELECT id FROM patient WHERE note = 'Akteneinsicht'",
        "COMMENT ON TABLE patient IS 'verschwiegen'",
        "ANALYZE",
        "CHECKPOINT",
        "ALTER TABLE patient SET TIER COLD WHERE id % 3 = 0",
        "ALTER TABLE patient SET TIER WARM WHERE id % 3 = 1",
        "DELETE FROM patient WHERE id = 7 AND friend IS NULL",
        "INSERT INTO patient (id, name) VALUES (30001, 'Wilhelmine Sonnenschein')");
  }

  /** Files in which a part stands, in any encoding, or backwards where numbers are written so. */
  private static List<String> readable(Path place) throws IOException {
    List<String> found = new ArrayList<>();
    List<Path> all;
    try (Stream<Path> files = Files.walk(place)) {
      all = files.filter(Files::isRegularFile).toList();
    }
    for (Path file : all) {
      String bytes;
      try {
        bytes = new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1);
      } catch (NoSuchFileException e) {
        continue; // The database goes on with its work.
      }
      for (String part : PARTS) {
        for (Charset charset :
            List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
          if (bytes.contains(new String(part.getBytes(charset), StandardCharsets.ISO_8859_1))) {
            found.add(place.relativize(file) + " has " + part);
          }
        }
      }
    }
    return found;
  }

  @Test
  void nobodyReadsAnythingInItsFiles() throws Exception {
    keepJournals();
    try (Connection connection = open(";encryptionKey=" + key);
        Connection reader = open("");
        Statement statement = reader.createStatement()) {
      fill(connection);
      assertEquals(List.of("true | true | " + key + " | "), state(connection));
      Answers.run(reader, "SET work_mem = '64kB'");
      statement.setFetchSize(10);
      try (ResultSet rows =
          statement.executeQuery("SELECT name, note FROM patient ORDER BY note, name DESC")) {
        assertTrue(rows.next());
        try (Stream<Path> spilled = Files.list(folder.resolve("db/tmp"))) {
          assertTrue(spilled.anyMatch(file -> file.toString().endsWith(".spill")));
        }
        assertEquals(List.of(), readable(folder.resolve("db")));
        assertEquals("Wilhelmine Sonnenschein 9999", rows.getString(1));
      }
      Answers.run(connection, "BACKUP DATABASE TO '" + folder.resolve("backup") + "'");
      assertEquals(List.of(), Answers.rows(connection, "CHECK DATABASE"));
    }
    assertEquals(List.of(), readable(folder.resolve("db")));
    assertEquals(List.of(), readable(folder.resolve("backup")));
    try (Connection connection = open("")) {
      assertEquals(
          List.of("Wilhelmine Sonnenschein 5 | "),
          Answers.rows(connection, "SELECT name FROM patient WHERE id = 5"));
      assertEquals(
          List.of("20001 | "),
          Answers.rows(
              connection,
              "SELECT COUNT(*) FROM TABLE(CHANGES('patient')) WHERE change = 'INSERT'"));
      assertEquals(List.of(), Answers.rows(connection, "CHECK DATABASE"));
    }
  }

  private static List<String> state(Connection connection) throws SQLException {
    return Answers.rows(connection, STATE);
  }

  @Test
  void aDatabaseFromBeforeIsEncryptedInTheBackground() throws Exception {
    try (Connection connection = open("")) {
      fill(connection);
      assertEquals(List.of("false | false | null | "), state(connection));
    }
    assertTrue(readable(folder.resolve("db")).size() > 3);
    try (Connection connection = open(";encryptionKey=" + key)) {
      while (!state(connection).equals(List.of("true | true | " + key + " | "))) {
        Answers.run(connection, "UPDATE patient SET note = 'Akteneinsicht' WHERE id = 2");
      }
      assertEquals(List.of(), readable(folder.resolve("db")));
      assertEquals(List.of(), Answers.rows(connection, "CHECK DATABASE"));
    }
  }

  @Test
  void theMasterKeyIsChangedByAStatement() throws Exception {
    try (Connection connection = open(";encryptionKey=" + key)) {
      Answers.run(connection, "CREATE TABLE t (a INT)", "INSERT INTO t VALUES (1)");
      refused("55000", connection, "ALTER DATABASE ROTATE ENCRYPTION KEY");
      String other = KEY.replace('Q', 'R');
      Files.writeString(key, KEY + other);
      Answers.run(connection, "ALTER DATABASE ROTATE ENCRYPTION KEY");
      Files.writeString(key, other);
    }
    try (Connection connection = open("")) {
      assertEquals(List.of("1 | "), Answers.rows(connection, "SELECT a FROM t"));
      refused("0A000", connection, "ALTER DATABASE x SET y = 1");
      refused("58P01", connection, "ALTER SYSTEM SET encryption_key = '/no/such/key'");
      Path wrong = Files.writeString(folder.resolve("wrong.key"), KEY.replace('Q', 'S'));
      refused("55000", connection, "ALTER SYSTEM SET encryption_key = '" + wrong + "'");
    }
    Files.writeString(key, KEY);
    assertEquals("55000", assertThrows(SQLException.class, () -> open("").close()).getSQLState());
  }

  private static void refused(String state, Connection connection, String sql) {
    SQLException e = assertThrows(SQLException.class, () -> Answers.run(connection, sql));
    assertEquals(state, e.getSQLState(), e.getMessage());
  }
}
