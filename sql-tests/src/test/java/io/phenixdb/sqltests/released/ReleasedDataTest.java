package io.phenixdb.sqltests.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.phenixdb.server.demo.LocalCluster;
import io.phenixdb.server.demo.NodeProcess;
import io.phenixdb.storage.database.backup.BackupRestore;
import io.phenixdb.storage.runtime.file.LocalDisk;
import io.phenixdb.storage.tier.encryption.Encryption;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Array;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What commit 835ff1d5 stored, by the statements of {@code released/835ff1d5.sql}. The answers are
 * those that it gave itself.
 */
@Tag("required")
class ReleasedDataTest {
  private static final Map<String, String> ANSWERS = new LinkedHashMap<>();

  static {
    ANSWERS.put(
        "SELECT id, name, born, balance FROM shop.customer WHERE id IN (1, 20, 21, 301) ORDER BY 1",
        "1|Kundin 1|1970-01-31|2.25 20|Kundin 20 Müller|1971-08-24|26.00"
            + " 21|Kundin 21|1971-09-23|26.25 301|Die Letzte|2001-02-03|7.50");
    ANSWERS.put(
        "SELECT COUNT(*), ROUND(SUM(price), 2), ROUND(SUM(net), 2), MIN(at), MAX(at) FROM shop.sale",
        "2900|44865.5|35892.4|2024-01-01 01:00:00|2024-05-05 00:00:00");
    ANSWERS.put(
        "SELECT id, tags, open FROM shop.sale WHERE at = TIMESTAMP '2024-01-02 01:00:00'",
        "25|[a, b0]|false");
    ANSWERS.put("SELECT COUNT(*) FROM shop.sale WHERE customer = 7", "10");
    ANSWERS.put(
        "SELECT id FROM shop.item ORDER BY embedding <-> CAST('[3,4,1,1]' AS VECTOR(4)), id LIMIT 3",
        "193 403 4");
    ANSWERS.put(
        "SELECT COUNT(*) FROM GRAPH_TABLE (shop.buying"
            + " MATCH (a IS customer WHERE a.id = 9)-[IS bought]->(b IS item) COLUMNS (b.id AS b))",
        "3");
    ANSWERS.put("SELECT COUNT(*) FROM shop.rich", "60");
    ANSWERS.put("SELECT COUNT(*), SUM(value_read) FROM shop.event", "2000|250125.0");
  }

  @TempDir Path folder;

  static Path unzipped(String name, Path target) throws IOException {
    InputStream resource = ReleasedDataTest.class.getResourceAsStream("/released/" + name);
    try (ZipInputStream zip = new ZipInputStream(Objects.requireNonNull(resource, name))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        Path file = target.resolve(entry.getName());
        if (entry.isDirectory()) {
          Files.createDirectories(file);
        } else {
          Files.createDirectories(file.getParent());
          Files.copy(zip, file);
        }
      }
    }
    return target;
  }

  static String answer(Statement statement, String query) throws SQLException {
    List<String> rows = new ArrayList<>();
    try (ResultSet result = statement.executeQuery(query)) {
      int width = result.getMetaData().getColumnCount();
      while (result.next()) {
        List<String> values = new ArrayList<>();
        for (int column = 1; column <= width; column++) {
          Object value = result.getObject(column);
          values.add(
              value instanceof Array array
                  ? Arrays.deepToString((Object[]) array.getArray())
                  : String.valueOf(value));
        }
        rows.add(String.join("|", values).replace(":00.0", ":00"));
      }
    }
    return String.join(" ", rows);
  }

  /** Adds shards, distributes some tables by their ids, and moves all shards into one group. */
  static Path regrouped(Path directory, String... tables) throws SQLException {
    try (Connection connection = DriverManager.getConnection("jdbc:phenix:" + directory);
        Statement statement = connection.createStatement()) {
      statement.execute("ALTER DATABASE ADD SHARDS 2");
      for (String table : tables) {
        statement.execute("ALTER TABLE " + table + " SET DISTRIBUTED BY (id)");
      }
      statement.execute("ALTER DATABASE SET shard_groups = 1");
      statement.execute("ALTER DATABASE REBALANCE SHARDS");
      assertEquals(
          "0 1", answer(statement, "SELECT DISTINCT shard_group FROM sys.shards ORDER BY 1"));
    }
    return directory;
  }

  private static void checkAnswers(Statement statement) throws SQLException {
    for (Map.Entry<String, String> each : ANSWERS.entrySet()) {
      assertEquals(each.getValue(), answer(statement, each.getKey()), each.getKey());
    }
  }

  private static void checkAnswers(Statement statement, int customers) throws SQLException {
    checkAnswers(statement);
    String count = answer(statement, "SELECT COUNT(*) FROM shop.customer");
    assertEquals(String.valueOf(customers), count);
    assertEquals("true", answer(statement, "SELECT NEXT VALUE FOR shop.ticket > 100"));
    statement.execute("CHECK DATABASE");
  }

  /** Answers are the same once new files have taken the place of the old ones. */
  private static void use(Path database, int customers) throws SQLException {
    String url = "jdbc:phenix:" + database;
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      checkAnswers(statement, customers);
      statement.execute("INSERT INTO shop.customer VALUES (900, 'new', NULL, 0, NULL)");
      for (String table : List.of("sale", "customer", "event", "item", "bought")) {
        statement.execute("ALTER TABLE shop." + table + " SET TIER COLD");
      }
      statement.execute("ALTER TABLE shop.sale SET TIER HOT");
      checkAnswers(statement, customers + 1);
    }
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      checkAnswers(statement, customers + 1);
    }
  }

  @Test
  void aDatabaseThatWasOpenWhenItWasCopiedOpensWithItsLastCommit() throws Exception {
    use(unzipped("database-835ff1d5.zip", folder.resolve("database")), 302);
  }

  @Test
  @Tag("long")
  void aDatabaseBecomesThatOfThreeMachines() throws Exception {
    Path unused = unzipped("database-835ff1d5.zip", folder.resolve("node2"));
    List<String> flags = List.of("-XX:TieredStopAtLevel=1", "-Xmx400m");
    try (LocalCluster cluster = LocalCluster.start(folder, flags, List.of())) {
      try (Connection connection = DriverManager.getConnection(cluster.url());
          Statement statement = connection.createStatement()) {
        checkAnswers(statement, 302);
        statement.execute("INSERT INTO shop.customer VALUES (900, 'new', NULL, 0, NULL)");
      }
      for (NodeProcess node : cluster.nodes()) {
        try (Connection connection = DriverManager.getConnection(node.url());
            Statement statement = connection.createStatement()) {
          statement.execute("SET read_consistency = linearizable");
          checkAnswers(statement);
          assertEquals("303", answer(statement, "SELECT COUNT(*) FROM shop.customer"));
        }
      }
    }
  }

  @Test
  void aBackupIsRestored() throws Exception {
    Path backup = unzipped("backup-835ff1d5.zip", folder.resolve("backup"));
    Path database = folder.resolve("restored");
    BackupRestore.restore(
        Encryption.none(new LocalDisk()),
        new BackupRestore.Request(backup, database, List.of(), null),
        (done, all) -> {});
    use(database, 301);
  }

  /**
   * Commit c61b3bed counted uses of edges without half-lives; the last of them is in its log alone.
   */
  @Test
  void whatEdgesHadLearnedGoesOn() throws Exception {
    Path database = unzipped("learned-edges-c61b3bed.zip", folder.resolve("learned"));
    String learned =
        "SELECT source_key, destination_key, times_used, probability > 0.5, last_used <"
            + " TIMESTAMP '2026-12-22 00:00:00' FROM sys.learned_edges ORDER BY 1, 2";
    String url = "jdbc:phenix:" + database;
    String before = "1|2|1|false|true 1|3|6|true|true 3|4|1|true|true";
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      assertEquals(before, answer(statement, learned));
      statement.execute("CHECKPOINT");
      for (int i = 0; i < 8; i++) {
        answer(statement, "SELECT body FROM note WHERE id = 1");
        answer(statement, "SELECT body FROM note WHERE id = 2");
      }
    }
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      assertEquals(
          "true",
          answer(statement, "SELECT MAX(times_used) > 6 FROM sys.learned_edges"),
          "what was read is counted on top");
      assertEquals("", answer(statement, "CHECK DATABASE"));
    }
  }

  /** Release 0.5.0 learned under row security, and kept the count of a deleted edge. */
  @Test
  void countsOfTheFifthReleaseFollowTheirEdges() throws Exception {
    Path database = unzipped("learned-edges-a6149935.zip", folder.resolve("learned"));
    try (Connection connection = DriverManager.getConnection("jdbc:phenix:" + database);
        Statement statement = connection.createStatement()) {
      statement.execute("VACUUM FULL relation");
      statement.execute("INSERT INTO relation VALUES ('north', 'Ann', 'Gone')");
      statement.execute("CALL reinforce_edge('g', ('north', 'Ann'), ('north', 'Bob'))");
      statement.execute("UPDATE entity SET name = 'Rob' WHERE name = 'Bob'");
      statement.execute("UPDATE relation SET b = 'Rob' WHERE b = 'Bob'");
      assertEquals(
          "(north,Cid)|0 (north,Gone)|0 (north,Rob)|3",
          answer(
              statement, "SELECT destination_key, times_used FROM sys.learned_edges ORDER BY 1"));
      assertEquals("", answer(statement, "CHECK DATABASE"));
    }
  }

  /** Commit 6a97b0a1 saved posting lists with other English stems, "boi" for "boys". */
  @Test
  void postingListsWithOlderStemsAreMadeAnew() throws Exception {
    Path database = unzipped("text-index-6a97b0a1.zip", folder.resolve("texts"));
    try (Connection connection = DriverManager.getConnection("jdbc:phenix:" + database);
        Statement statement = connection.createStatement()) {
      assertEquals(
          "The boys play",
          answer(statement, "SELECT text FROM note WHERE MATCH (text) AGAINST ('boy')"));
      assertEquals("", answer(statement, "CHECK DATABASE"));
    }
  }

  /** Commit 92eab17a encrypted all schemas with one key; from now on each has its own. */
  @Test
  void whatWasEncryptedWithOneKeyGetsAnotherForEachSchema() throws Exception {
    Path all = unzipped("encrypted-92eab17a.zip", folder.resolve("encrypted"));
    String key = ";encryptionKey=" + all.resolve("master.key");
    String url = "jdbc:phenix:" + all.resolve("database") + key;
    String people = "SELECT COUNT(*), MAX(name) FROM shop.customer";
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      assertEquals("300|Kundin 99", answer(statement, people));
      assertEquals("200", answer(statement, "SELECT COUNT(*) FROM city"));
      assertEquals("shop", answer(statement, "SELECT schemas_with_keys FROM sys.encryption"));
      statement.execute("INSERT INTO shop.customer VALUES (302, 'X')");
      statement.execute("CHECK DATABASE");
      statement.execute(
          "RESTORE DATABASE FROM '"
              + all.resolve("backup")
              + "' TO '"
              + all.resolve("restored")
              + "'");
      statement.execute("DROP SCHEMA shop CASCADE");
      statement.execute("ALTER DATABASE DESTROY ENCRYPTION KEY FOR SCHEMA shop");
    }
    try (Connection connection =
            DriverManager.getConnection("jdbc:phenix:" + all.resolve("restored") + key);
        Statement statement = connection.createStatement()) {
      // That backup is older than the key that was destroyed.
      assertEquals("299|Kundin 99", answer(statement, people));
    }
  }

  @Test
  void viewsWithStarsKeepTheirMeaningWhenATableGetsAColumn() throws Exception {
    String url = "jdbc:phenix:" + unzipped("views-0cf23f79.zip", folder.resolve("database"));
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      statement.execute("ALTER TABLE b ADD COLUMN x INT DEFAULT 0");
      assertEquals("1|10|100", answer(statement, "SELECT * FROM natural_join"));
      assertEquals("1|10 1|100", answer(statement, "SELECT * FROM both_tables ORDER BY x"));
      assertEquals("10|100", answer(statement, "SELECT * FROM unqualified"));
    }
  }

  /** Release 0cf23f79 stored the label of an added column's default where its code belongs. */
  @Test
  void columnsOfAnEnumerationThatWereAddedWithADefaultOpenWhole() throws Exception {
    String url = "jdbc:phenix:" + unzipped("enum-default-0cf23f79.zip", folder.resolve("database"));
    for (int opening = 0; opening < 2; opening++) {
      try (Connection connection = DriverManager.getConnection(url);
          Statement statement = connection.createStatement()) {
        assertEquals(
            "1|done|done 2|done|done",
            answer(statement, "SELECT id, st, seen[1] FROM frozen ORDER BY 1"));
        assertEquals(
            "1|done 2|done 3|open",
            answer(statement, "SELECT id, st FROM logged FOR SYSTEM_TIME ALL ORDER BY 1"));
        statement.execute("CHECKPOINT");
        statement.execute("BACKUP DATABASE TO '" + folder.resolve("backup" + opening) + "'");
        assertEquals(
            "aged|retention|42804",
            answer(statement, "SELECT table_name, task, sqlstate FROM sys.upkeep_failures"));
        assertEquals("1", answer(statement, "SELECT COUNT(*) FROM aged"));
      }
    }
  }

  @Test
  @Tag("long")
  void aDirectoryGetsAGroupOfShards() throws Exception {
    use(regrouped(unzipped("database-835ff1d5.zip", folder.resolve("database")), "shop.sale"), 302);
  }

  @Test
  void aLabelThatWasRenamedAfterItsCheckpointIsFoundUnderItsOldName() throws Exception {
    String url = "jdbc:phenix:" + unzipped("enum-default-0cf23f79.zip", folder.resolve("database"));
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      SQLException unknown =
          assertThrows(SQLException.class, () -> answer(statement, "SELECT d FROM stale"));
      assertEquals("55000", unknown.getSQLState());
      statement.execute("ALTER TYPE door RENAME VALUE 'locked' TO 'shut'");
      statement.execute("ALTER TYPE door RENAME VALUE 'shut' TO 'locked'");
      statement.execute("INSERT INTO stale (id) VALUES (2)");
      assertEquals("locked locked", answer(statement, "SELECT d FROM stale"));
    }
  }
}
