package io.phenixdb.sqltests.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.storage.engine.StorageOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Groups that lose their shards go away, but not before their readers are done. */
class GroupRemovalTest {
  private static final String STATE = "SELECT COUNT(*), SUM(balance) FROM account";
  private static final String ONE_GROUP = "ALTER DATABASE SET shard_groups = 1";
  private static final String REBALANCE = "ALTER DATABASE REBALANCE SHARDS";

  @TempDir private Path folder;

  private Connection open(String name) throws SQLException {
    return DriverManager.getConnection("jdbc:phenix:" + folder.resolve(name));
  }

  private Connection filled(String settings) throws IOException, SQLException {
    Path database = Files.createDirectories(folder.resolve("db"));
    Files.writeString(database.resolve("settings.properties"), settings);
    Connection connection = open("db");
    Answers.run(
        connection,
        "SET TIME ZONE 'UTC'",
        "ALTER DATABASE ADD SHARDS 3",
        "CREATE TABLE account (id INT PRIMARY KEY, balance INT, at TIMESTAMP) DISTRIBUTED BY (id)",
        "INSERT INTO account SELECT x, 10, '2020-01-01' FROM generate_series(1, 300) AS g (x)");
    return connection;
  }

  private boolean hasThirdGroup() {
    return Files.exists(folder.resolve("db/shards/3"));
  }

  private void removeGroups(Connection connection) throws SQLException {
    Answers.run(connection, ONE_GROUP);
    while (hasThirdGroup()) { // Background work may hold a snapshot.
      Answers.run(connection, REBALANCE);
    }
  }

  private static String one(Connection connection, String sql) throws SQLException {
    return Answers.rows(connection, sql).getFirst().replaceFirst(" \\| $", "");
  }

  @Test
  void anOldSnapshotKeepsTheGroupsThatHadItsRows() throws Exception {
    try (Connection connection = filled("");
        Connection reader = open("db")) {
      Answers.run(reader, "BEGIN ISOLATION LEVEL REPEATABLE READ", "SELECT 1 FROM account LIMIT 1");
      Answers.run(connection, ONE_GROUP, "UPDATE account SET balance = 20", REBALANCE);
      assertTrue(hasThirdGroup());
      assertEquals("300 | 3000", one(reader, STATE));
      Answers.run(reader, "COMMIT");
      removeGroups(connection);
    }
    try (Connection connection = open("db")) {
      assertEquals("300 | 6000", one(connection, STATE));
      assertEquals("3 | 1", one(connection, "SELECT MAX(shard), MAX(shard_group) FROM sys.shards"));
      assertEquals(List.of(), Answers.rows(connection, "CHECK DATABASE"));
    }
  }

  @Test
  void theChangeFeedKeepsTheGroupsThatHaveItsChanges() throws Exception {
    try (Connection connection = filled("change_feed = on")) {
      Answers.run(connection, "UPDATE account SET balance = 20", ONE_GROUP, REBALANCE);
      assertTrue(hasThirdGroup());
      assertEquals("600", one(connection, "SELECT COUNT(*) FROM TABLE(CHANGES('account'))"));
    }
  }

  @Test
  void aPositionFromBeforeARemovalIsRefusedAndMovedRowsAreNoInserts() throws Exception {
    String position;
    try (Connection connection = filled("change_feed = on")) {
      position = one(connection, "SELECT MAX(commit_id) FROM TABLE(CHANGES('account'))");
      Answers.run(connection, ONE_GROUP, REBALANCE);
    }
    InstantSource later = InstantSource.offset(InstantSource.system(), Duration.ofDays(31));
    StorageOptions given = StorageOptions.at(folder.resolve("db"));
    StorageOptions options =
        new StorageOptions(
            given.directory(),
            false,
            given.durability(),
            given.groupMillis(),
            given.segmentRows(),
            null,
            false,
            later.withZone(ZoneOffset.UTC),
            given.operations(),
            given.hotMemory(),
            false);
    try (Database database = EmbeddedDatabase.open(new DatabaseOptions(options, 64 << 20))) {
      while (hasThirdGroup()) {
        database.engine().shards().rebalance(_ -> true);
      }
    }
    try (Connection connection = open("db")) {
      Answers.run(connection, "DELETE FROM account WHERE id <= 7");
      assertEquals("7", one(connection, "SELECT COUNT(*) FROM TABLE(CHANGES('account'))"));
      String resumed = "SELECT * FROM TABLE(CHANGES('account', AFTER => " + position + "))";
      assertEquals(
          "55000",
          assertThrows(SQLException.class, () -> Answers.rows(connection, resumed)).getSQLState());
    }
  }

  @Test
  void aContinuousAggregateLearnsOfChangesInRemovedGroups() throws Exception {
    try (Connection connection = filled("")) {
      Answers.run(
          connection,
          "CREATE MATERIALIZED VIEW daily REFRESH CONTINUOUS AS SELECT TIME_BUCKET('1 day', at) AS d, SUM(balance) AS total FROM account GROUP BY 1",
          "UPDATE account SET at = '2020-02-02' WHERE SHARD_OF(account) = 3",
          "DELETE FROM account WHERE SHARD_OF(account) > 1");
      removeGroups(connection);
      Answers.run(connection, "REFRESH MATERIALIZED VIEW daily");
      assertEquals(
          one(connection, "SELECT 1, SUM(balance) FROM account"),
          one(connection, "SELECT COUNT(*), SUM(total) FROM daily"));
    }
  }

  @Test
  void aGraphDoesNotTakeTheRowsOfANewGroupForThoseOfARemovedOne() throws Exception {
    String reached =
        "SELECT SUM(id) FROM GRAPH_TABLE (web MATCH (x WHERE x.id < 50)-[]->{2,2}(y) COLUMNS (y.id))";
    try (Connection connection = filled("")) {
      Answers.run(
          connection,
          "CREATE TABLE link (source INT PRIMARY KEY, target INT) DISTRIBUTED BY (source)",
          "INSERT INTO link SELECT id, id + 1 FROM account",
          """
          CREATE PROPERTY GRAPH web VERTEX TABLES (account KEY (id) PROPERTIES (id))
          EDGE TABLES (link SOURCE KEY (source) REFERENCES account (id)
            DESTINATION KEY (target) REFERENCES account (id) NO PROPERTIES)\
          """);
      assertEquals("1323", one(connection, reached));
      removeGroups(connection);
      Answers.run(
          connection, "UPDATE link SET target = source + 2", "ALTER DATABASE SET shard_groups = 3");
      assertEquals("1421", one(connection, reached));
    }
  }

  @Test
  void pointInTimeRecoveryPassesARemovalButNotANewGroupWithTheSameNumber() throws Exception {
    try (Connection connection = filled("log_archive = " + folder.resolve("archive"))) {
      Answers.run(connection, "BACKUP DATABASE TO '" + folder.resolve("backup") + "'");
      Answers.run(connection, "UPDATE account SET balance = 20");
      removeGroups(connection);
      Answers.run(connection, "UPDATE account SET balance = 30");
      restore(connection, "backup", "removed");
      Answers.run(
          connection, "ALTER DATABASE SET shard_groups = 3", "UPDATE account SET balance = 40");
      assertEquals(
          "22023",
          assertThrows(SQLException.class, () -> restore(connection, "backup", "mixed"))
              .getSQLState());
      Answers.run(
          connection,
          "BACKUP DATABASE TO '" + folder.resolve("backup") + "'",
          "UPDATE account SET balance = 50");
      restore(connection, "backup", "again");
    }
    try (Connection removed = open("removed");
        Connection again = open("again")) {
      assertEquals("300 | 9000", one(removed, STATE));
      assertEquals("300 | 15000", one(again, STATE));
    }
  }

  private void restore(Connection connection, String backup, String target) throws SQLException {
    Answers.run(
        connection,
        "RESTORE DATABASE FROM '%s' TO '%s' WITH (log_archive = '%s', log = '%s')"
            .formatted(
                folder.resolve(backup),
                folder.resolve(target),
                folder.resolve("archive"),
                folder.resolve("db/wal")));
  }
}
