package io.phenixdb.sqltests.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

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
}
