package io.phenixdb.sqltests.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.phenixdb.storage.catalog.Sharding;
import io.phenixdb.storage.error.SqlState;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/**
 * A database with shards in a directory: its files, its backups, and sessions that race across
 * shards.
 */
class ShardsSqlTest {
  private static final String STATE =
      "SELECT COUNT(*), SUM(balance), COUNT(DISTINCT SHARD_OF(account)) FROM account";
  private static final List<String> FILLED = List.of("300 | 3000 | 3 | ");

  @TempDir private Path folder;

  private Connection open(String name) throws SQLException {
    return DriverManager.getConnection("jdbc:phenix:" + folder.resolve(name));
  }

  private static void fill(Connection connection) throws SQLException {
    Answers.run(
        connection,
        "ALTER DATABASE ADD SHARDS 3",
        "CREATE TABLE account (id INT PRIMARY KEY, owner VARCHAR UNIQUE, balance INT) DISTRIBUTED BY (id)",
        "CREATE TABLE card (id INT PRIMARY KEY, account INT REFERENCES account) DISTRIBUTED BY (id)",
        "INSERT INTO account SELECT x, 'Wilhelmine ' || x, 10 FROM generate_series(1, 300) AS g (x)");
  }

  private static void refused(String state, Executable action) {
    assertEquals(state, assertThrows(SQLException.class, action).getSQLState());
  }

  private static String one(Connection connection, String sql) throws SQLException {
    return Answers.rows(connection, sql).getFirst().split(" \\| ", -1)[0];
  }

  /** An account on a shard. */
  private static String accountOn(Connection connection, int shard) throws SQLException {
    return one(connection, "SELECT MIN(id) FROM account WHERE SHARD_OF(account) = " + shard);
  }

  private void assertHolds(String name, List<String> state) throws SQLException {
    try (Connection connection = open(name)) {
      assertEquals(state, Answers.rows(connection, STATE));
      assertEquals(List.of(), Answers.rows(connection, "CHECK DATABASE"));
    }
  }

  @Test
  void aMissingCopyOfAReplicatedRowIsReportedAsCorruption() throws Exception {
    try (Connection connection = open("db")) {
      Answers.run(
          connection,
          "ALTER DATABASE ADD SHARDS 1",
          "CREATE TABLE rate (id INT PRIMARY KEY, n INT) DISTRIBUTED REPLICATED");
    }
    Path shard = Sharding.folder(folder.resolve("db"), 1);
    Path stale = folder.resolve("stale");
    try (Stream<Path> files = Files.walk(shard)) {
      for (Path file : files.toList()) {
        Files.copy(file, stale.resolve(shard.relativize(file)));
      }
    }
    try (Connection connection = open("db")) {
      Answers.run(connection, "INSERT INTO rate VALUES (1, 7)");
      Answers.run(connection, "BEGIN", "UPDATE rate SET n = 9");
      refused("0A000", () -> Answers.run(connection, "ALTER TABLE rate ALTER id TYPE VARCHAR"));
      Answers.run(connection, "ROLLBACK");
    }
    Files.move(shard, folder.resolve("lost"));
    Files.move(stale, shard);
    try (Connection connection = open("db")) {
      refused("XX001", () -> Answers.run(connection, "UPDATE rate SET n = 8"));
      Answers.run(connection, "CREATE TABLE saved AS SELECT * FROM rate");
      assertEquals("7", one(connection, "SELECT n FROM saved"));
    }
  }

  @Test
  void itIsOpenedAgainAlsoForReadingAndNeverWithoutOneOfItsShards() throws Exception {
    try (Connection connection = open("db")) {
      fill(connection);
    }
    assertHolds("db", FILLED);
    try (Connection reader = open("db;readOnly=true")) {
      assertEquals(FILLED, Answers.rows(reader, STATE));
      refused("25006", () -> Answers.run(reader, "ALTER DATABASE ADD SHARDS 1"));
    }
    Files.move(folder.resolve("db/shards/2"), folder.resolve("away"));
    refused("XX001", () -> open("db").close());
    Files.move(folder.resolve("away"), folder.resolve("db/shards/2"));
    assertHolds("db", FILLED);
  }

  @Test
  void aBackupIsRestoredToAnyMomentWithAllShardsAtThatMoment() throws Exception {
    String backup = "'" + folder.resolve("backup") + "'";
    try (Connection connection = open("db")) {
      fill(connection);
      Answers.run(
          connection,
          "SET TIME ZONE 'UTC'",
          "BACKUP DATABASE TO " + backup,
          "UPDATE account SET balance = 20",
          "BACKUP DATABASE TO " + backup);
      String moment = pastMoment(connection);
      Answers.run(
          connection,
          "UPDATE account SET balance = 30",
          "ALTER DATABASE ADD SHARDS 1",
          "BACKUP DATABASE TO " + backup,
          "BACKUP VERIFY " + backup,
          "RESTORE DATABASE FROM "
              + backup
              + " TO '"
              + folder.resolve("then")
              + "' UNTIL TIMESTAMP '"
              + moment
              + "'",
          "RESTORE DATABASE FROM " + backup + " TO '" + folder.resolve("last") + "'");
      Files.writeString(folder.resolve("backup/shards/3/BACKUP.json"), "{}");
      refused("XX001", () -> Answers.run(connection, "BACKUP VERIFY " + backup));
    }
    assertHolds("then", List.of("300 | 6000 | 3 | "));
    assertHolds("last", List.of("300 | 9000 | 4 | "));
  }

  private static String pastMoment(Connection connection) throws SQLException {
    String now = "SELECT to_char(clock_timestamp(), 'YYYY-MM-DD HH24:MI:SS.MS')";
    String moment = one(connection, now);
    while (moment.equals(one(connection, now))) {
      Thread.onSpinWait(); // Moments are milliseconds.
    }
    return moment;
  }

  @Test
  void idleShardsDoNotLimitPointInTimeRecovery() throws Exception {
    try (Connection connection = open("db")) {
      fill(connection);
      Answers.run(
          connection,
          "SET TIME ZONE 'UTC'",
          "BACKUP DATABASE TO '" + folder.resolve("backup") + "'",
          "UPDATE account SET balance = 20");
      String restore =
          "RESTORE DATABASE FROM '%s' TO '%s' UNTIL TIMESTAMP '%s' WITH (log = '%s')"
              .formatted(
                  folder.resolve("backup"),
                  folder.resolve("then"),
                  pastMoment(connection),
                  folder.resolve("db/wal"));
      Answers.run(connection, "UPDATE account SET balance = 0 WHERE id = 1", restore);
    }
    assertHolds("then", List.of("300 | 6000 | 3 | "));
  }

  @Test
  void allShardsAndTheirBackupAreEncrypted() throws Exception {
    Path key =
        Files.writeString(
            folder.resolve("master.key"), Base64.getEncoder().encodeToString(new byte[32]));
    try (Connection connection = open("db;encryptionKey=" + key)) {
      fill(connection);
      Answers.run(
          connection,
          "BACKUP DATABASE TO '" + folder.resolve("backup") + "'",
          "RESTORE DATABASE FROM '"
              + folder.resolve("backup")
              + "' TO '"
              + folder.resolve("restored")
              + "'");
    }
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        assertFalse(
            Files.readString(file, StandardCharsets.ISO_8859_1).contains("ilhelmine"),
            file::toString);
      }
    }
    assertHolds("db", FILLED);
    assertHolds("restored", FILLED);
  }

  @Test
  void aDumpRecreatesTheShardsAndTheDistributions() throws Exception {
    try (Connection connection = open("db");
        Connection copy = open("copy")) {
      fill(connection);
      Answers.run(
          connection, "ALTER DATABASE SET shard_groups = 2", "ALTER DATABASE ADD SHARDS 40");
      for (String step :
          Answers.rows(
              connection,
              "SELECT statement FROM sys.dump WHERE rows_query IS NULL ORDER BY step")) {
        Answers.run(copy, step.substring(0, step.length() - " | ".length()));
      }
      for (String sql :
          List.of(
              "SELECT * FROM sys.distributed_tables ORDER BY 2",
              "SELECT shard, ring_share FROM sys.shards",
              "SELECT MAX(shard_group) FROM sys.shards")) {
        assertEquals(Answers.rows(connection, sql), Answers.rows(copy, sql));
      }
    }
  }

  @Test
  void rowsOfEveryShardGoToACustomTierStayThereWhenTheyMoveAndExpire() throws Exception {
    try (Connection connection = open("db")) {
      fill(connection);
      Answers.run(
          connection,
          "CREATE TIER archive WITH (location = '" + folder.resolve("archive") + "')",
          "ALTER TABLE account SET TIER archive WHERE id > 100",
          "CREATE TABLE event (id INT, at DATE) TIERING ON (at) (HOT, COLD AFTER INTERVAL '5' DAY, DELETE AFTER INTERVAL '10' DAY) DISTRIBUTED BY (id)",
          "INSERT INTO event SELECT x, CURRENT_DATE - x % 3 * 7 FROM generate_series(1, 90) AS g (x)",
          "CHECKPOINT");
      assertEquals(
          List.of("COLD | 30 | ", "HOT | 30 | "),
          Answers.rows(
              connection, "SELECT TIER_OF(event), COUNT(*) FROM event GROUP BY 1 ORDER BY 1"));
      assertEquals("200", one(connection, "SELECT COUNT(*) FROM account FOR TIER (COLD)"));
      String tiers =
          "SELECT TIER_OF(account), COUNT(*), SUM(id) FROM account GROUP BY 1 ORDER BY 1";
      Answers.run(connection, "ALTER TABLE account SET TIER WARM WHERE id <= 50");
      List<String> before = Answers.rows(connection, tiers);
      for (String move :
          List.of(
              "ALTER DATABASE ADD SHARDS 1", "ALTER TABLE account SET DISTRIBUTED BY (owner)")) {
        Answers.run(connection, move);
        assertEquals(before, Answers.rows(connection, tiers), move);
      }
      refused("2BP01", () -> Answers.run(connection, "DROP TIER archive"));
    }
    assertHolds("db", List.of("300 | 3000 | 4 | "));
  }

  @Test
  void ofTwoTransactionsThatViolateAConstraintAcrossShardsTheSecondFails() throws Exception {
    try (Connection first = open("db");
        Connection second = open("db")) {
      fill(first);
      String a = accountOn(first, 1);
      String b = accountOn(first, 2);
      race(
          first,
          "UPDATE account SET owner = 'same' WHERE id = " + a,
          second,
          "UPDATE account SET owner = 'same' WHERE id = " + b,
          "23505");
      race(
          first,
          "INSERT INTO card VALUES (" + a + ", " + b + ")",
          second,
          "DELETE FROM account WHERE id = " + b,
          "23503");
      race(
          first,
          "DELETE FROM account WHERE id = " + a,
          second,
          "INSERT INTO card VALUES (" + b + ", " + a + ")",
          "23503");
    }
  }

  private static void race(
      Connection first, String one, Connection second, String other, String state)
      throws SQLException {
    Answers.run(first, "BEGIN", one);
    Answers.run(second, "BEGIN", other);
    Answers.run(first, "COMMIT");
    refused(state, () -> Answers.run(second, "COMMIT"));
  }

  @Test
  void writeSkewAcrossShardsIsNotSerializable() throws Exception {
    try (Connection first = open("db");
        Connection second = open("db")) {
      fill(first);
      String skew =
          "UPDATE account SET balance = (SELECT balance + 1 FROM account WHERE id = %s) WHERE id = %s";
      String a = accountOn(first, 1);
      String b = accountOn(first, 2);
      first.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
      second.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
      race(first, skew.formatted(a, b), second, skew.formatted(b, a), "40001");
    }
  }

  @Test
  void aSnapshotOutlivesAMoveAndAWriterFromBeforeItFails() throws Exception {
    try (Connection admin = open("db");
        Connection reader = open("db");
        Connection writer = open("db")) {
      fill(admin);
      Answers.run(reader, "BEGIN ISOLATION LEVEL REPEATABLE READ", "SELECT 1");
      Answers.run(writer, "BEGIN", "INSERT INTO account VALUES (301, 'late', 0)");
      Answers.run(admin, "ALTER DATABASE ADD SHARDS 2", "UPDATE account SET balance = 0");
      assertEquals(FILLED, Answers.rows(reader, STATE));
      refused("40001", () -> Answers.run(writer, "COMMIT"));
    }
  }

  @Test
  void aDeadlockAcrossShardsIsDetected() throws Exception {
    try (Connection first = open("db");
        Connection second = open("db");
        ExecutorService threads = Executors.newFixedThreadPool(2)) {
      fill(first);
      String touchA = "UPDATE account SET balance = 0 WHERE id = " + accountOn(first, 1);
      String touchB = "UPDATE account SET balance = 0 WHERE id = " + accountOn(first, 2);
      CyclicBarrier bothLocked = new CyclicBarrier(2);
      List<String> states = new ArrayList<>();
      for (Future<String> end :
          threads.invokeAll(
              List.of(
                  crossing(first, touchA, touchB, bothLocked),
                  crossing(second, touchB, touchA, bothLocked)))) {
        states.add(end.get());
      }
      assertEquals(
          List.of("", SqlState.DEADLOCK_DETECTED.code()), states.stream().sorted().toList());
    }
  }

  private static Callable<String> crossing(
      Connection connection, String own, String other, CyclicBarrier bothLocked) {
    return () -> {
      Answers.run(connection, "BEGIN", own);
      bothLocked.await();
      try {
        Answers.run(connection, other, "COMMIT");
        return "";
      } catch (SQLException e) {
        return e.getSQLState();
      }
    };
  }

  @Test
  void aGraphOverShardsFollowsSnapshotsAndOwnWrites() throws SQLException {
    String edges =
        "SELECT COUNT(x) FROM GRAPH_TABLE (g MATCH (a WHERE a.id = 1)-[e]->{1,9}(b) COLUMNS (b.id AS x))";
    try (Connection writer = open("db");
        Connection reader = open("db")) {
      Answers.run(
          writer,
          "ALTER DATABASE ADD SHARDS 3",
          "CREATE TABLE v (id INT PRIMARY KEY)",
          "CREATE TABLE link (s INT PRIMARY KEY, d INT) DISTRIBUTED BY (s)",
          "INSERT INTO v SELECT x FROM generate_series(1, 9) AS n (x)",
          "INSERT INTO link SELECT id, id + 1 FROM v WHERE id < 9",
          "CREATE PROPERTY GRAPH g VERTEX TABLES (v) EDGE TABLES (link SOURCE KEY (s) REFERENCES v (id) DESTINATION KEY (d) REFERENCES v (id))");
      reader.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
      reader.setAutoCommit(false);
      writer.setAutoCommit(false);
      assertEquals("8", one(reader, edges));
      Answers.run(writer, "UPDATE link SET d = 5 WHERE s = 2");
      assertEquals("6", one(writer, edges));
      Answers.run(writer, "DELETE FROM v WHERE id = 8");
      assertEquals("4", one(writer, edges));
      writer.commit();
      assertEquals("4", one(writer, edges));
      assertEquals("8", one(reader, edges));
    }
  }
}
