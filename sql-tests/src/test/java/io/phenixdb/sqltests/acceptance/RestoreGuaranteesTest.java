package io.phenixdb.sqltests.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A restore gives all rows and the settings of its own database, or it fails. */
class RestoreGuaranteesTest {
  private static final String DESTROY = "ALTER DATABASE DESTROY ENCRYPTION KEY FOR SCHEMA shop";

  @TempDir private Path folder;

  private Connection open(String directory) throws SQLException {
    return DriverManager.getConnection("jdbc:phenix:" + folder + "/" + directory);
  }

  /** Runs statements, in which {@code @} stands for the folder of the test. */
  private void run(String directory, String... statements) throws SQLException {
    try (Connection connection = open(directory)) {
      for (String sql : statements) {
        Answers.run(connection, sql.replace("@", folder.toString()));
      }
    }
  }

  private String state(String directory, String... statements) {
    return assertThrows(SQLException.class, () -> run(directory, statements)).getSQLState();
  }

  private void assertAnswer(String answer, String directory, String query) throws SQLException {
    try (Connection connection = open(directory)) {
      assertEquals(List.of(answer + " | "), Answers.rows(connection, query));
    }
  }

  private void fillEncrypted(String... first) throws IOException, SQLException {
    Path key = Files.writeString(folder.resolve("key"), "A".repeat(43) + "=\n");
    run("db;encryptionKey=" + key, first);
    run(
        "db",
        "CREATE ROLE ann",
        "CREATE SCHEMA shop AUTHORIZATION ann",
        "CREATE TABLE shop.sale (id INT PRIMARY KEY)",
        "INSERT INTO shop.sale VALUES (1), (2)",
        "CREATE TABLE other AS SELECT 7 AS id",
        "BACKUP DATABASE TO '@/backup'");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "DROP SCHEMA shop CASCADE",
        "DROP TABLE shop.sale;ALTER SCHEMA shop RENAME TO store",
        "DROP OWNED BY ann CASCADE",
        "BEGIN;DROP SCHEMA shop CASCADE;CREATE SCHEMA shop;COMMIT",
        "BEGIN;DROP SCHEMA shop CASCADE;" + DESTROY + ";ROLLBACK;DROP SCHEMA shop CASCADE",
        "CREATE DATABASE twin TEMPLATE db;DROP DATABASE twin"
      })
  void anEncryptedBackupUndoesADrop(String statements) throws Exception {
    fillEncrypted();
    run("db", statements.split(";"));
    run("db", "RESTORE DATABASE FROM '@/backup' TO '@/again'");
    assertAnswer("2", "again", "SELECT count(*) FROM shop.sale");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT 1",
        "ALTER DATABASE ADD SHARDS 2;ALTER SYSTEM SET distribute_new_tables = on"
      })
  void aRestoreWithADestroyedKeyFailsUnlessItMayLeaveTablesEmpty(String setup) throws Exception {
    fillEncrypted(setup.split(";"));
    assertEquals("2BP01", state("db", DESTROY));
    run("db", "DROP SCHEMA shop CASCADE");
    assertEquals("42501", state("db", "SET ROLE ann", DESTROY));
    run("db", DESTROY);
    assertEquals("42704", state("db", DESTROY));

    String restore = "RESTORE DATABASE FROM '@/backup' TO '@/again'";
    assertEquals("55000", state("db", restore));
    assertFalse(Files.exists(folder.resolve("again")));
    run("db", restore + " WITH (destroyed_schemas = 'empty')");
    assertAnswer("0 | 7", "again", "SELECT (SELECT count(*) FROM shop.sale), id FROM other");
  }

  @Test
  void aRestoredDatabaseHasTheSettingsButNotTheArchive() throws Exception {
    Files.createDirectory(folder.resolve("db"));
    Files.writeString(folder.resolve("db/settings.properties"), "audit = on\nlog_archive = ../a\n");
    run(
        "db",
        "ALTER DATABASE db SET timezone = 'Asia/Tokyo'",
        "ALTER DATABASE db SET default_transaction_isolation = 'serializable'",
        "ALTER SYSTEM SET change_feed = on",
        "BACKUP DATABASE TO '@/backup'",
        "RESTORE DATABASE FROM '@/backup' TO '@/again'");
    assertAnswer(
        "Asia/Tokyo | serializable | on | on | ",
        "again",
        "SELECT current_setting('timezone'), current_setting('default_transaction_isolation'),"
            + " current_setting('audit'), current_setting('change_feed'), current_setting('log_archive')");
  }

  @Test
  void theLogOfABranchOrOfARestoredCopyIsRefused() throws SQLException {
    run(
        "db",
        "CREATE TABLE t (origin TEXT)",
        "BACKUP DATABASE TO '@/backup'",
        "CREATE DATABASE twin TEMPLATE db",
        "RESTORE DATABASE FROM '@/backup' TO '@/copy'",
        "INSERT INTO t VALUES ('own')");
    run("db;database=twin", "INSERT INTO t VALUES ('branch')");
    run("copy", "ALTER SYSTEM SET log_archive = '@/archive'");
    run("copy", "INSERT INTO t VALUES ('copy')");
    String restore = "RESTORE DATABASE FROM '@/backup' TO '@/again' WITH (log = '@/%s')";
    for (String foreign : List.of("db/databases/twin/wal", "copy/wal", "archive")) {
      assertEquals("22023", state("db", restore.formatted(foreign)), foreign);
    }
    run("db", restore.formatted("db/wal"));
    assertAnswer("own", "again", "SELECT origin FROM t");
  }

  @Test
  @Tag("long")
  void databasesThatShareAnArchiveEachGetTheirOwnRows() throws Exception {
    List<String> names = List.of("shop", "trial");
    for (String name : names) {
      run(
          name,
          "ALTER SYSTEM SET log_archive = '@/archive'",
          "CREATE TABLE t (origin TEXT, b TEXT)");
      run(name, "BACKUP DATABASE TO '@/backup-" + name + "'");
      String insert =
          "INSERT INTO t SELECT '%s', repeat('x', 1 << 20) FROM generate_series(1, 10)"
              .formatted(name);
      run(name, Stream.generate(() -> insert).limit(8).toArray(String[]::new));
    }
    for (String name : names) {
      assertTrue(Files.notExists(folder.resolve(name + "/wal/0000000000000001.log")));
      run(
          name,
          "RESTORE DATABASE FROM '@/backup-%1$s' TO '@/again-%1$s' WITH (log_archive = '@/archive', log = '@/%1$s/wal')"
              .formatted(name));
      assertAnswer(name + " | 80", "again-" + name, "SELECT origin, count(*) FROM t GROUP BY 1");
    }
  }
}
