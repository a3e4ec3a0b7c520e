package io.phenixdb.sqltests.twophase;

import static io.phenixdb.sqltests.twophase.Jdbc.OK;
import static io.phenixdb.sqltests.twophase.Jdbc.outcome;
import static io.phenixdb.sqltests.twophase.Jdbc.prepared;
import static io.phenixdb.sqltests.twophase.Jdbc.rows;
import static io.phenixdb.sqltests.twophase.Jdbc.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.server.http.PhenixServer;
import io.phenixdb.server.http.ServerOptions;
import io.phenixdb.storage.engine.HotMemory;
import io.phenixdb.storage.engine.StorageOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Prepared transactions beside backups, branches, erasure and the other work on a database. */
@Tag("long")
class PreparedOperationsTest {
  private static final String TABLE = "CREATE TABLE t (id INT PRIMARY KEY, body TEXT); ";
  private static final String PREPARE =
      "BEGIN; INSERT INTO t VALUES (1, 'one'); PREPARE TRANSACTION 'p'";

  @TempDir private Path folder;

  private Connection open(String name) throws SQLException {
    return DriverManager.getConnection("jdbc:phenix:" + folder.resolve(name));
  }

  private void set(String settings) throws IOException {
    Files.writeString(
        Files.createDirectories(folder.resolve("db")).resolve("settings.properties"), settings);
  }

  @Test
  void aRestoreHasWhatWasPreparedAtItsTime() throws Exception {
    try (Connection db = open("db")) {
      String backup = "BACKUP DATABASE TO '" + folder.resolve("backup") + "'";
      run(db, TABLE + backup + "; " + PREPARE);
      Instant prepared = Instant.now();
      while (System.currentTimeMillis() <= prepared.toEpochMilli()) {
        Thread.onSpinWait(); // A restore takes the commits of a whole millisecond.
      }
      run(db, "COMMIT PREPARED 'p'; " + backup);
      run(
          db,
          "RESTORE DATABASE FROM '%s' TO '%s' UNTIL TIMESTAMP '%s'"
              .formatted(
                  folder.resolve("backup"),
                  folder.resolve("copy"),
                  prepared.toString().replace('T', ' ').replace("Z", "")));
    }
    try (Connection copy = open("copy")) {
      assertEquals(List.of("p"), prepared(copy));
      assertEquals(List.of(), rows(copy, "SELECT id FROM t"));
      run(copy, "COMMIT PREPARED 'p'");
      assertEquals(List.of("1"), rows(copy, "SELECT id FROM t"));
    }
  }

  @Test
  void aDatabaseThatIsOnlyReadListsThemAndEndsNone() throws Exception {
    try (Connection db = open("db")) {
      run(db, TABLE + PREPARE);
    }
    try (Connection db = open("db;readOnly=true")) {
      assertEquals(List.of("p"), prepared(db));
      assertEquals("25006", outcome(db, "COMMIT PREPARED 'p'"));
      assertEquals("25006", outcome(db, "ROLLBACK PREPARED 'unknown'"));
    }
  }

  @Test
  void theChangeFeedHasTheChangesOnceAtTheCommit() throws Exception {
    set("change_feed = on");
    String changes = "SELECT change, id FROM TABLE(CHANGES('t'))";
    try (Connection db = open("db")) {
      run(db, TABLE + PREPARE + "; INSERT INTO t VALUES (2, 'two')");
      run(db, "BEGIN; DELETE FROM t WHERE id = 2; PREPARE TRANSACTION 'q'");
      assertEquals(List.of("INSERT|2"), rows(db, changes));
    }
    try (Connection db = open("db")) {
      run(db, "ROLLBACK PREPARED 'q'; COMMIT PREPARED 'p'");
      assertEquals(List.of("INSERT|2", "INSERT|1"), rows(db, changes));
    }
  }

  @Test
  void erasureReachesTheCopiesOfRows() throws Exception {
    String secret = "wuxqzolamkj";
    try (Connection db = open("db")) {
      run(db, TABLE + "BEGIN; INSERT INTO t VALUES (1, '" + secret + "'); PREPARE TRANSACTION 'p'");
      run(db, "BEGIN; INSERT INTO t VALUES (2, 'two'); PREPARE TRANSACTION 'q'; CHECKPOINT");
      run(db, "ROLLBACK PREPARED 'p'");
      assertFalse(holders(secret).isEmpty());
      run(db, "VACUUM FULL t");
      assertEquals(List.of(), holders(secret));
      run(db, "COMMIT PREPARED 'q'");
      assertEquals(List.of("2"), rows(db, "SELECT id FROM t"));
    }
  }

  private List<Path> holders(String text) throws IOException {
    List<Path> found = new ArrayList<>();
    try (Stream<Path> files = Files.walk(folder.resolve("db"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(text)) {
          found.add(file);
        }
      }
    }
    return found;
  }

  @Test
  void destroyingTheKeyOfASchemaShredsItsPreparedRowsInBackups() throws Exception {
    Path key =
        Files.writeString(
            folder.resolve("master.key"), "QkJCQkJCQkJCQkJCQkJCQkJCQkJCQkJCQkJCQkJCQkI=\n");
    Path backup = folder.resolve("backup");
    try (Connection db = open("db;encryptionKey=" + key)) {
      run(db, TABLE + "CREATE SCHEMA s; CREATE TABLE s.t (id INT PRIMARY KEY, body TEXT)");
      run(db, "BEGIN; INSERT INTO s.t VALUES (1, 'wuxqzolamkj'); INSERT INTO t VALUES (1, 'one')");
      run(db, "PREPARE TRANSACTION 'p'; CHECKPOINT; BACKUP DATABASE TO '" + backup + "'");
      assertEquals(List.of(), holders("wuxqzolamkj"));
      run(db, "COMMIT PREPARED 'p'; DROP SCHEMA s CASCADE");
      run(db, "ALTER DATABASE DESTROY ENCRYPTION KEY FOR SCHEMA s");
    }
    try (Connection db = open("db")) {
      run(
          db,
          "RESTORE DATABASE FROM '%s' TO '%s' WITH (destroyed_schemas = 'empty')"
              .formatted(backup, folder.resolve("copy")));
    }
    try (Connection copy = open("copy;encryptionKey=" + key)) {
      run(copy, "COMMIT PREPARED 'p'");
      assertEquals(List.of(), rows(copy, "SELECT id FROM s.t"));
      assertEquals(List.of("1"), rows(copy, "SELECT id FROM t"));
    }
  }

  @Test
  void aBranchHasNoneAndADatabaseWithOneCannotBeDropped() throws Exception {
    DatabaseOptions options =
        new DatabaseOptions(StorageOptions.at(folder.resolve("db")), 64 << 20);
    try (Database database = EmbeddedDatabase.open(options);
        PhenixServer server = PhenixServer.start(database, ServerOptions.onLoopback(0));
        Connection main = DriverManager.getConnection(server.jdbcUrl())) {
      run(main, "CREATE DATABASE a");
      try (Connection a = DriverManager.getConnection(server.jdbcUrl() + "?database=a")) {
        run(a, TABLE + PREPARE);
      }
      assertEquals("42704", outcome(main, "COMMIT PREPARED 'p'"));
      run(main, "CREATE DATABASE b TEMPLATE a");
      try (Connection b = DriverManager.getConnection(server.jdbcUrl() + "?database=b")) {
        assertEquals(List.of(), prepared(b));
        run(b, "INSERT INTO t VALUES (1, 'other')");
      }
      assertTrue(database.databases().get("a").hasTimedWork());
      assertEquals(1, database.metrics().get("phenix.transactions.prepared").gauge().value());
    }
    try (Database database = EmbeddedDatabase.open(options);
        PhenixServer server = PhenixServer.start(database, ServerOptions.onLoopback(0));
        Connection main = DriverManager.getConnection(server.jdbcUrl())) {
      assertEquals("55006", outcome(main, "DROP DATABASE a WITH (FORCE)"));
      try (Connection a = DriverManager.getConnection(server.jdbcUrl() + "?database=a")) {
        run(a, "COMMIT PREPARED 'p'");
      }
      assertEquals(OK, outcome(main, "DROP DATABASE a WITH (FORCE); DROP DATABASE b WITH (FORCE)"));
    }
  }

  @Test
  void shardsAndPreparedTransactionsExcludeEachOther() throws Exception {
    try (Connection db = open("db")) {
      run(db, TABLE + PREPARE);
      assertEquals("55006", outcome(db, "ALTER DATABASE ADD SHARDS 2"));
      run(db, "COMMIT PREPARED 'p'; ALTER DATABASE ADD SHARDS 2");
      assertEquals("0A000", outcome(db, "BEGIN; DELETE FROM t; PREPARE TRANSACTION 'q'"));
      assertEquals("42704", outcome(db, "COMMIT PREPARED 'q'"));
    }
    try (Connection db = open("db")) {
      assertEquals(List.of(), prepared(db));
      assertEquals(List.of("1"), rows(db, "SELECT id FROM t"));
      assertEquals(List.of(), rows(db, "CHECK DATABASE"));
    }
  }

  @Test
  void theMetricsCountThemAndGiveTheAgeOfTheOldest() throws Exception {
    String metrics =
        "SELECT sign(metric_value) FROM sys.metrics WHERE name LIKE 'phenix.transactions.prepared%'";
    try (Connection db = open("db")) {
      run(db, TABLE + PREPARE);
    }
    try (Connection db = open("db")) {
      assertEquals(List.of("1", "1"), rows(db, metrics));
      run(db, "COMMIT PREPARED 'p'");
      assertEquals(List.of("0", "0"), rows(db, metrics));
    }
  }

  @Test
  void retentionSkipsItsRowsInsteadOfWaiting() throws Exception {
    try (Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
        PhenixServer server = PhenixServer.start(database, ServerOptions.onLoopback(0));
        Connection db = DriverManager.getConnection(server.jdbcUrl())) {
      run(
          db,
          "CREATE TABLE log (at TIMESTAMP NOT NULL, n INT); INSERT INTO log VALUES ('2001-01-01', 0)");
      run(db, "BEGIN; UPDATE log SET n = 1; PREPARE TRANSACTION 'p'");
      run(db, "ALTER TABLE log SET TIERING ON (at) (HOT, DELETE AFTER INTERVAL '1' DAY)");
      assertEquals(0, database.engine().applyTierPolicies());
      run(db, "COMMIT PREPARED 'p'");
      var _ = database.engine().applyTierPolicies();
      assertEquals(List.of(), rows(db, "SELECT n FROM log"));
    }
  }

  /** One thread does not wait for its own transactions, so only validation keeps them apart. */
  @Test
  void aTransactionThatHasPassedALockNeitherPreparesNorOvertakes() throws Exception {
    try (Connection one = open("db");
        Connection other = open("db")) {
      run(one, TABLE + "CREATE TABLE child (id INT REFERENCES t); INSERT INTO t VALUES (0, '')");
      for (List<String> pair :
          List.of(
              List.of("UPDATE t SET body = 'a'", "UPDATE t SET body = 'b'"),
              List.of("INSERT INTO t VALUES (1, 'a')", "INSERT INTO t VALUES (1, 'b')"),
              List.of("DELETE FROM t WHERE id = 1", "INSERT INTO child VALUES (1)"),
              List.of("INSERT INTO child VALUES (0)", "DELETE FROM t"))) {
        run(one, "BEGIN; " + pair.getFirst());
        assertEquals(
            "40001", outcome(other, "BEGIN; " + pair.getLast() + "; PREPARE TRANSACTION 'q'"));
        run(other, "BEGIN; " + pair.getLast());
        run(one, "PREPARE TRANSACTION 'p'");
        assertEquals("40001", outcome(other, "COMMIT"), pair.toString());
        run(other, "COMMIT PREPARED 'p'");
      }
      assertEquals(List.of("0|a"), rows(one, "SELECT * FROM t"));
    }
  }

  @Test
  void serializableTransactionsOnOtherRowsArePreparedTogether() throws Exception {
    try (Connection db = open("db")) {
      run(db, TABLE + "INSERT INTO t VALUES (1, ''), (2, '')");
      for (int id = 1; id <= 2; id++) {
        run(db, "BEGIN ISOLATION LEVEL SERIALIZABLE; UPDATE t SET body = 'x' WHERE id = " + id);
        run(db, "PREPARE TRANSACTION 'p" + id + "'");
      }
      run(db, "COMMIT PREPARED 'p2'; COMMIT PREPARED 'p1'");
      assertEquals(List.of("x", "x"), rows(db, "SELECT body FROM t"));
    }
  }

  @Test
  void aTransactionThatHasSpilledIsPreparedAndRestored() throws Exception {
    DatabaseOptions options =
        new DatabaseOptions(
            StorageOptions.at(folder.resolve("db"))
                .with(new HotMemory(64 << 20, HotMemory.Overflow.FREEZE)),
            64 << 20);
    try (Database database = EmbeddedDatabase.open(options);
        PhenixServer server = PhenixServer.start(database, ServerOptions.onLoopback(0));
        Connection db = DriverManager.getConnection(server.jdbcUrl())) {
      run(db, TABLE + "BEGIN");
      run(
          db,
          "INSERT INTO t SELECT i, repeat(md5(i::text), 10) FROM generate_series(1, 80000) AS i");
      run(db, "PREPARE TRANSACTION 'p'");
    }
    try (Database database = EmbeddedDatabase.open(options);
        PhenixServer server = PhenixServer.start(database, ServerOptions.onLoopback(0));
        Connection db = DriverManager.getConnection(server.jdbcUrl())) {
      run(db, "CHECKPOINT; COMMIT PREPARED 'p'");
      assertEquals(
          List.of("80000"),
          rows(db, "SELECT count(*) FROM t WHERE body = repeat(md5(id::text), 10)"));
    }
  }
}
