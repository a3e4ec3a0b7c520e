package io.phenixdb.sqltests.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Several databases in one directory, with users, backups and encryption. */
class SeveralDatabasesTest {
  @TempDir private Path folder;

  private Connection open(String properties) throws SQLException {
    return DriverManager.getConnection("jdbc:phenix:" + folder.resolve("db") + properties);
  }

  private static String state(Connection connection, String sql) {
    return assertThrows(SQLException.class, () -> Answers.run(connection, sql)).getSQLState();
  }

  private static void fill(Connection connection) throws SQLException {
    Answers.run(
        connection,
        "CREATE TABLE note (words VARCHAR)",
        "INSERT INTO note VALUES ('Sonnenschein')");
  }

  private static void assertFilled(Connection connection) throws SQLException {
    assertEquals(List.of("Sonnenschein | "), Answers.rows(connection, "SELECT words FROM note"));
  }

  @Test
  void theSizeOfADatabaseIsTheSameFromEveryOther() throws SQLException {
    try (Connection main = open("")) {
      Answers.run(main, "CREATE DATABASE shop");
      try (Connection shop = open(";database=shop")) {
        fill(shop);
        Answers.run(
            shop,
            "CREATE INDEX ON note (words)",
            "CREATE FULLTEXT INDEX ON note (words)",
            "CHECKPOINT");
        List<String> own = Answers.rows(shop, "SELECT pg_database_size('shop')");
        assertEquals(
            own,
            Answers.rows(
                main,
                "SELECT pg_database_size(oid) FROM pg_database WHERE pg_database_size(datname) > 0"));
      }
      assertEquals("3D000", state(main, "SELECT pg_database_size('nowhere')"));
    }
  }

  @Test
  void aLocaleThatWouldNotOrderTheTextsIsRefused() throws SQLException {
    try (Connection main = open("")) {
      assertEquals("0A000", state(main, "CREATE DATABASE words LOCALE 'en_US.UTF-8'"));
      assertEquals("0A000", state(main, "CREATE DATABASE words LC_COLLATE 'de_DE'"));
      Answers.run(main, "CREATE DATABASE words LOCALE 'C.UTF-8'");
    }
  }

  @Test
  void eachHasItsOwnTablesAndLastsUntilItIsDropped() throws SQLException {
    try (Connection main = open("")) {
      Answers.run(main, "CREATE DATABASE shop");
      try (Connection shop = open(";database=shop")) {
        fill(shop);
        assertEquals(List.of("shop | "), Answers.rows(shop, "SELECT current_database()"));
        assertEquals("55006", state(shop, "DROP DATABASE shop"));
      }
      assertEquals("42P01", state(main, "SELECT * FROM note"));
      assertEquals("42P04", state(main, "CREATE DATABASE shop"));
    }
    try (Connection shop = open(";database=shop")) {
      assertFilled(shop);
    }
    try (Connection main = open("")) {
      Answers.run(main, "DROP DATABASE shop", "DROP DATABASE IF EXISTS shop");
      assertEquals(
          "3D000", assertThrows(SQLException.class, () -> open(";database=shop")).getSQLState());
      assertFalse(Files.exists(folder.resolve("db/databases/shop")));
    }
  }

  @Test
  void rolesBelongToAllAndPrivilegesToOne() throws SQLException {
    try (Connection main = open("")) {
      Answers.run(main, "CREATE USER ann", "CREATE DATABASE shop");
      try (Connection shop = open(";database=shop")) {
        fill(shop);
        Answers.run(shop, "CREATE USER bob", "GRANT SELECT ON note TO ann", "SET ROLE ann");
        assertFilled(shop);
        assertEquals("42501", state(shop, "CREATE DATABASE mine"));
        assertEquals("42501", state(shop, "DELETE FROM note"));
        Answers.run(main, "DROP USER bob");
        assertEquals(
            List.of("0 | "),
            Answers.rows(shop, "SELECT count(*) FROM pg_roles WHERE rolname = 'bob'"));
      }
    }
  }

  @Test
  void aTemplateIsCopiedAndABackupHoldsOneDatabase() throws SQLException {
    Path backup = folder.resolve("backup");
    try (Connection main = open("")) {
      Answers.run(main, "CREATE DATABASE shop");
      try (Connection shop = open(";database=shop")) {
        fill(shop);
        Answers.run(shop, "BACKUP DATABASE TO '" + backup + "'");
      }
      Answers.run(
          main,
          "CREATE DATABASE twin TEMPLATE shop",
          "DROP DATABASE shop",
          "RESTORE DATABASE FROM '"
              + backup
              + "' TO '"
              + folder.resolve("db/databases/again")
              + "'");
    }
    for (String name : List.of("twin", "again")) {
      try (Connection copy = open(";database=" + name)) {
        assertFilled(copy);
      }
    }
  }

  @Test
  void aBranchSharesTheFilesOfItsTemplate() throws Exception {
    try (Connection main = open("")) {
      fill(main);
      Answers.run(
          main,
          "CREATE FULLTEXT INDEX ON note (words)",
          "CREATE TABLE old AS SELECT x FROM generate_series(1, 100) AS s (x)",
          "ALTER TABLE old SET TIER COLD",
          "DELETE FROM old WHERE x = 1",
          "CREATE DATABASE twin TEMPLATE db");
    }
    Path twin = folder.resolve("db/databases/twin");
    for (String kind : List.of(".seg", ".ends", ".vix")) {
      try (Stream<Path> all = Files.walk(twin)) {
        List<Path> files = all.filter(file -> file.toString().endsWith(kind)).toList();
        assertFalse(files.isEmpty(), kind);
        for (Path file : files) {
          assertTrue(
              Files.isSameFile(file, folder.resolve("db").resolve(twin.relativize(file))),
              file::toString);
        }
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aBranchGetsWhatIsCommittedAndContinuesItsSequences(boolean inMemory) throws SQLException {
    String url = "jdbc:phenix:" + (inMemory ? "mem:committed-branch" : folder.resolve("db"));
    try (Connection main = DriverManager.getConnection(url);
        Connection other = DriverManager.getConnection(url)) {
      Answers.run(
          main,
          "CREATE TABLE t (id SERIAL PRIMARY KEY, n INT) WITH SYSTEM VERSIONING",
          "CREATE TABLE part (n INT) PARTITION BY RANGE (n)",
          "CREATE TABLE part_low PARTITION OF part FOR VALUES FROM (0) TO (10)",
          "CREATE VIEW v AS SELECT id, t.n FROM t JOIN part ON part.n = t.n",
          "CREATE TEMPORARY TABLE scratch (n INT)",
          "CREATE TABLE plain AS SELECT 1 AS n",
          "INSERT INTO part VALUES (7)",
          "INSERT INTO t (n) VALUES (5)",
          "UPDATE t SET n = 6");
      other.setAutoCommit(false);
      Answers.run(other, "DELETE FROM t", "ALTER TABLE plain ADD COLUMN secret INT DEFAULT 9");
      Answers.run(main, "CREATE DATABASE twin TEMPLATE postgres");
      other.commit();

      try (Connection twin = DriverManager.getConnection(url + ";database=twin")) {
        Answers.run(twin, "INSERT INTO t (n) VALUES (7)", "ALTER TABLE plain ADD COLUMN own INT");
        assertEquals(List.of("2 | 7 | "), Answers.rows(twin, "SELECT * FROM v"));
        assertEquals(
            List.of("5 | ", "6 | ", "7 | "),
            Answers.rows(twin, "SELECT n FROM t FOR SYSTEM_TIME ALL ORDER BY n"));
        assertEquals(
            List.of("1 | 0 | "), Answers.rows(twin, "SELECT count(*), count(own) FROM plain"));
        assertEquals("42703", state(twin, "SELECT secret FROM plain"));
        assertEquals("42P01", state(twin, "SELECT * FROM scratch"));
      }
      assertEquals(List.of(), Answers.rows(main, "SELECT * FROM t"));
    }
  }

  @Test
  void whatCannotBeSharedIsRefusedAndLeavesNothing() throws Exception {
    try (Connection main = open("")) {
      Answers.run(
          main, "CREATE TIER archive WITH (location = '" + folder.resolve("archive") + "')");
      assertEquals("0A000", state(main, "CREATE DATABASE twin TEMPLATE db"));
      Answers.run(main, "DROP TIER archive", "CREATE DATABASE twin TEMPLATE db");
    }
    try (Connection memory = DriverManager.getConnection("jdbc:phenix:mem:")) {
      Answers.run(memory, "ALTER DATABASE ADD SHARDS 2");
      assertEquals("0A000", state(memory, "CREATE DATABASE twin TEMPLATE postgres"));
      Answers.run(memory, "CREATE DATABASE twin");
    }
  }

  @Test
  void theKeyOfTheMainDatabaseEncryptsTheOthers() throws Exception {
    String key =
        ";encryptionKey="
            + Files.writeString(
                folder.resolve("master.key"), "QkJCQkJCQkJCQkJCQkJCQkJCQkJCQkJCQkJCQkJCQkI=\n");
    try (Connection main = open(key)) {
      Answers.run(main, "CREATE DATABASE shop");
      try (Connection shop = open(key + ";database=shop")) {
        fill(shop);
      }
      Answers.run(main, "CREATE DATABASE twin TEMPLATE shop");
    }
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        assertFalse(
            Files.readString(file, StandardCharsets.ISO_8859_1).contains("onnensch"),
            file.toString());
      }
    }
    try (Connection twin = open(key + ";database=twin")) {
      assertFilled(twin);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ";database=shop"})
  void rotatingTheMasterKeyCoversAllDatabases(String where) throws Exception {
    Path file = Files.writeString(folder.resolve("master.key"), "A".repeat(43) + "=\n");
    String newer = "B".repeat(42) + "A=\n";
    String rotate = "ALTER DATABASE ROTATE ENCRYPTION KEY";
    try (Connection main = open(";encryptionKey=" + file)) {
      fill(main);
      Answers.run(main, "CREATE SCHEMA s", "CREATE DATABASE shop TEMPLATE db");
      Answers.run(main, "CREATE DATABASE closed TEMPLATE shop");
    }
    Files.writeString(file, Files.readString(file) + newer);
    try (Connection connection = open(where)) {
      Answers.run(connection, rotate);
      assertEquals("55000", state(connection, rotate));
    }
    Files.writeString(file, newer);
    for (String name : List.of("db", "shop", "closed")) {
      try (Connection each = open(";database=" + name)) {
        assertFilled(each);
      }
    }
  }

  @Test
  void aRestoredFolderIsNeitherAdoptedNorReplacedByANewDatabase() throws SQLException {
    Path backup = folder.resolve("backup");
    try (Connection main = open("")) {
      fill(main);
      Answers.run(
          main,
          "BACKUP DATABASE TO '%s'".formatted(backup),
          "RESTORE DATABASE FROM '%s' TO '%s'"
              .formatted(backup, folder.resolve("db/databases/shop")));
      assertEquals("42P04", state(main, "CREATE DATABASE shop"));
      assertEquals("42P04", state(main, "CREATE DATABASE shop TEMPLATE db"));
    }
    try (Connection shop = open(";database=shop")) {
      assertFilled(shop);
    }
  }
}
