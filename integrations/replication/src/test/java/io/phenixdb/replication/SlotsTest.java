package io.phenixdb.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.PGConnection;

/** The positions, snapshots, privileges and limits of replication slots. */
@Tag("long")
class SlotsTest {
  private static final String CREATE = "SELECT pg_create_logical_replication_slot('s', 'pgoutput')";
  private static final String STATUS = "SELECT wal_status FROM pg_replication_slots";

  @TempDir Path folder;
  private LocalServer server;
  private Endpoint db;

  @BeforeEach
  void start() throws Exception {
    server = LocalServer.start(folder, true);
    db = server.endpoint();
    db.run(
        "CREATE TABLE t (id INT PRIMARY KEY, v TEXT)",
        "CREATE PUBLICATION p FOR ALL TABLES",
        CREATE);
  }

  @AfterEach
  void stop() {
    server.close();
  }

  private void restart(Path place, boolean feed) throws IOException {
    server.close();
    server = LocalServer.start(place, feed);
    db = server.endpoint();
  }

  private static List<String> changes(Endpoint database, long start) throws SQLException {
    try (SlotClient client = new SlotClient(database, "s", start, "p")) {
      return client.changes();
    }
  }

  private static String refusal(Endpoint database, long start) {
    return assertThrows(SQLException.class, () -> changes(database, start)).getSQLState();
  }

  private String refusal(String command) throws SQLException {
    try (Connection connection = db.connectForReplication()) {
      return assertThrows(SQLException.class, () -> Endpoint.rows(connection, command))
          .getSQLState();
    }
  }

  private double meter(String name) {
    return server.database().metrics().get(name).gauge().value();
  }

  @Test
  void aStreamRepeatsWhatIsNotConfirmedAlsoAfterARestart() throws Exception {
    db.run("INSERT INTO t VALUES (1, 'a')");
    assertEquals(List.of("INSERT t N(1|a)"), changes(db, 0));
    try (SlotClient client = new SlotClient(db, "s", 0, "p")) {
      assertEquals(List.of("INSERT t N(1|a)"), client.changes());
      client.confirm();
      assertEquals("streaming", db.value("SELECT state FROM pg_stat_replication"));
      assertEquals("55006", refusal(db, 0));
      assertEquals("55006", db.refusal("SELECT pg_drop_replication_slot('s')"));
      db.run("INSERT INTO t VALUES (2, 'b')");
      assertEquals(List.of("INSERT t N(2|b)"), client.changes());
    }
    restart(folder, true);
    assertEquals(List.of("INSERT t N(2|b)"), changes(db, 0));
    assertEquals(
        "reserved|t", db.value("SELECT wal_status, safe_wal_size > 0 FROM pg_replication_slots"));
    db.run("SELECT pg_replication_slot_advance('s', pg_current_wal_lsn())");
    assertEquals(List.of(), changes(db, 0));
    assertEquals("55000", db.refusal("SELECT pg_replication_slot_advance('s', '0/1')"));
  }

  @Test
  void positionsGrowAndAStreamFromInsideACommitRepeatsAllOfIt() throws Exception {
    db.run(
        IntStream.range(0, 200)
            .mapToObj(i -> "INSERT INTO t VALUES (%s, 'a'), (-%<s - 1, 'b')".formatted(i))
            .toArray(String[]::new));
    List<Long> positions;
    try (SlotClient client = new SlotClient(db, "s", 0, "p")) {
      assertEquals(400, client.changes().size());
      positions = client.positions;
    }
    assertEquals(positions.stream().sorted().distinct().toList(), positions);
    List<String> last = List.of("INSERT t N(199|a)", "INSERT t N(-200|b)");
    assertEquals(last, changes(db, positions.get(positions.size() - 2)));
    assertEquals(last, changes(db, positions.get(positions.size() - 5)));
    assertEquals(List.of(), changes(db, positions.getLast()));
    assertEquals("55000", refusal(db, 1));
    assertEquals("55000", refusal(db, Long.MAX_VALUE));
  }

  @Test
  void theSnapshotAndTheStreamTogetherHaveEachRowOnce() throws Exception {
    db.run("SELECT pg_drop_replication_slot('s')", "INSERT INTO t VALUES (1, 'before')");
    try (Connection creator = db.connectForReplication();
        Connection reader = db.connect()) {
      String snapshot =
          Endpoint.rows(creator, "CREATE_REPLICATION_SLOT s LOGICAL pgoutput")
              .getFirst()
              .split("\\|", -1)[2];
      String use =
          "BEGIN ISOLATION LEVEL REPEATABLE READ; SET TRANSACTION SNAPSHOT '" + snapshot + "'";
      db.run("INSERT INTO t VALUES (2, 'after')");
      var _ = Endpoint.rows(reader, use);
      assertEquals(List.of("1|before"), Endpoint.rows(reader, "SELECT * FROM t"));
      assertTrue(
          Endpoint.rows(creator, "IDENTIFY_SYSTEM")
              .getFirst()
              .matches("\\d+\\|1\\|\\w+/\\w+\\|shop"));
      assertEquals("42704", db.refusal(use));
    }
    assertEquals(List.of("INSERT t N(2|after)"), changes(db, 0));
  }

  /** A stream that keeps up takes commits from memory, and any other reads them from the files. */
  @Test
  void streamsThatKeepUpGetWhatALaterOneReads() throws Exception {
    long seed = Long.getLong("phenix.test.seed", 113);
    Random random = new Random(seed);
    db.run(CREATE.replace("'s'", "'first'"), CREATE.replace("'s'", "'second'"));
    List<String> first = new ArrayList<>();
    List<String> second = new ArrayList<>();
    try (SlotClient one = new SlotClient(db, "first", 0, "p");
        SlotClient other = new SlotClient(db, "second", 0, "p")) {
      for (int id = 0; id < 120; id++) {
        db.run(
            switch (random.nextInt(12)) {
              case 0 -> "INSERT INTO t (id, v) VALUES (%s, repeat('x', 1100000))".formatted(id);
              case 1 -> "CHECKPOINT";
              case 2 -> "ALTER TABLE t ADD c%s INT DEFAULT 7".formatted(id);
              case 3 -> "DELETE FROM t WHERE id %% 5 = %s".formatted(id % 5);
              case 4, 5, 6 -> "UPDATE t SET v = 'v%s' WHERE id %% 3 = %s".formatted(id, id % 3);
              default -> "INSERT INTO t (id, v) VALUES (%s, NULL)".formatted(id);
            });
        if (random.nextInt(4) == 0) {
          first.addAll(one.changes());
          second.addAll(other.changes());
        }
      }
      first.addAll(one.changes());
      second.addAll(other.changes());
    }
    List<String> later = changes(db, 0);
    assertTrue(later.size() > 100 && later.equals(first) && later.equals(second), "seed " + seed);
  }

  @Test
  void aLargeCommitArrivesWholeAndPaired() throws Exception {
    String rows =
        IntStream.range(0, 60_000)
            .mapToObj(i -> i + "\t" + "x".repeat(40) + "\n")
            .collect(Collectors.joining());
    try (Connection connection = db.connect()) {
      var _ =
          connection
              .unwrap(PGConnection.class)
              .getCopyAPI()
              .copyIn("COPY t FROM STDIN", new StringReader(rows));
    }
    db.run(
        "ALTER TABLE t REPLICA IDENTITY FULL",
        "UPDATE t SET v = 'y' WHERE id % 2 = 1; UPDATE t SET v = NULL WHERE id % 2 = 0; DELETE FROM t WHERE id = 0");
    List<String> changes = changes(db, 0);
    assertEquals(
        Map.of("INSERT", 60_000L, "UPDATE", 59_999L, "DELETE", 1L),
        changes.stream()
            .collect(Collectors.groupingBy(line -> line.substring(0, 6), Collectors.counting())));
    assertTrue(changes.contains("UPDATE t O(2|" + "x".repeat(40) + ") N(2|null)"));
  }

  @Test
  void rowsThatRetentionRemovesAreDeletesAndHistoryIsNotSent() throws Exception {
    db.run(
        "CREATE TABLE r (at TIMESTAMP PRIMARY KEY) TIERING ON (at) (HOT, DELETE AFTER INTERVAL '1' DAY)",
        "INSERT INTO r VALUES ('2001-01-01')",
        "CHECKPOINT",
        "CREATE TABLE h (id INT PRIMARY KEY, v INT) WITH SYSTEM VERSIONING",
        "INSERT INTO h VALUES (1, 1)",
        "UPDATE h SET v = 2",
        "CREATE TEMPORARY TABLE own AS SELECT 1 AS n",
        "CREATE MATERIALIZED VIEW m AS SELECT 1 AS n",
        "ALTER TABLE t ADD w INT DEFAULT 3; INSERT INTO t VALUES (1); ALTER TABLE t ADD x INT DEFAULT 4");
    assertEquals(
        List.of(
            "INSERT r N(2001-01-01 00:00:00)",
            "DELETE r K(2001-01-01 00:00:00)",
            "INSERT h N(1|1)",
            "UPDATE h N(1|2)",
            "INSERT t N(1|null|3|4)"),
        changes(db, 0));
  }

  @Test
  void aPreparedTransactionIsSentWhenItCommits() throws Exception {
    db.run(
        "CREATE TABLE u AS SELECT 1 AS n",
        "BEGIN; INSERT INTO t VALUES (1, 'a'); PREPARE TRANSACTION 'kept'",
        "BEGIN; INSERT INTO t VALUES (2, 'b'); PREPARE TRANSACTION 'undone'",
        "BEGIN; TRUNCATE u; PREPARE TRANSACTION 'empties'",
        "INSERT INTO t VALUES (3, 'c')");
    restart(folder, true);
    db.run(
        "ROLLBACK PREPARED 'undone'",
        "COMMIT PREPARED 'kept'",
        "BEGIN; TRUNCATE t; PREPARE TRANSACTION 'later'",
        "CREATE TABLE other (n INT)",
        "COMMIT PREPARED 'empties'",
        "COMMIT PREPARED 'later'");
    assertEquals(
        List.of("INSERT u N(1)", "INSERT t N(3|c)", "INSERT t N(1|a)", "TRUNCATE u", "TRUNCATE t"),
        changes(db, 0));
  }

  @Test
  void aTemporarySlotEndsWithItsSession() throws Exception {
    try (Connection connection = db.connectForReplication()) {
      var _ =
          Endpoint.rows(
              connection,
              "CREATE_REPLICATION_SLOT brief TEMPORARY LOGICAL pgoutput NOEXPORT_SNAPSHOT");
      assertEquals(
          "t|t",
          db.value("SELECT temporary, active FROM pg_replication_slots WHERE slot_name = 'brief'"));
    }
    db.await("count(*) = 1 FROM pg_replication_slots");
  }

  @Test
  void aSlotIsLostIfTheDatabaseWasWrittenWithoutTheFeed() throws Exception {
    restart(folder, false);
    assertEquals("replica", db.value("SHOW wal_level"));
    assertEquals("55000", db.refusal(CREATE.replace("'s'", "'other'")));
    db.run("INSERT INTO t VALUES (1, 'unseen')");
    restart(folder, true);
    assertEquals("lost", db.value(STATUS));
    assertEquals(1, meter("phenix.replication.slots.lost"));
    assertEquals("55000", refusal(db, 0));
    assertEquals(
        "55000", db.refusal("SELECT pg_replication_slot_advance('s', pg_current_wal_lsn())"));
    db.run("SELECT pg_drop_replication_slot('s')", CREATE, "INSERT INTO t VALUES (2, 'seen')");
    assertEquals(List.of("INSERT t N(2|seen)"), changes(db, 0));
  }

  @Test
  void aSlotIsLostIfADayOfTheFeedIsGone() throws Exception {
    db.run("INSERT INTO t VALUES (1, 'old')");
    server.close();
    Path feed = folder.resolve("shop/journal/changes");
    List<Path> old;
    try (Stream<Path> files = Files.list(feed)) {
      old = files.filter(file -> file.toString().endsWith(".cq4")).toList();
    }
    Files.delete(
        Path.of(old.getFirst() + ".seal")); // As after a crash, the next commit begins a day.
    server = LocalServer.start(folder, true);
    server.endpoint().run("INSERT INTO t VALUES (2, 'new')");
    assertEquals(2, changes(server.endpoint(), 0).size());
    server.close();
    Files.delete(old.getFirst());
    Files.delete(Path.of(old.getFirst() + ".seal"));
    server = LocalServer.start(folder, true);
    assertEquals("lost", server.endpoint().value(STATUS));
    assertEquals("55000", refusal(server.endpoint(), 0));
  }

  @Test
  void aSlotIsLostInABranchAndInARestoredBackup() throws Exception {
    Path restored = Files.createDirectory(folder.resolve("restored"));
    db.run(
        "INSERT INTO t VALUES (1, 'a')",
        "BACKUP DATABASE TO '" + folder.resolve("backup") + "'",
        "RESTORE DATABASE FROM '"
            + folder.resolve("backup")
            + "' TO '"
            + restored.resolve("shop")
            + "'",
        "CREATE DATABASE branch TEMPLATE shop");
    Endpoint branch = server.endpoint("branch", "postgres");
    assertEquals("lost", branch.value(STATUS));
    assertEquals("55000", refusal(branch, 0));
    assertEquals(List.of("INSERT t N(1|a)"), changes(db, 0));
    restart(restored, true);
    assertEquals("p", db.value("SELECT pubname FROM pg_publication"));
    assertEquals("lost", db.value(STATUS));
    assertEquals("55000", refusal(db, 0));
  }

  @Test
  void aDumpRestoresPublicationsAndIdentitiesButNoSlots() throws Exception {
    db.run(
        "CREATE SCHEMA old",
        "CREATE TABLE old.u (code INT NOT NULL)",
        "CREATE UNIQUE INDEX \"By code\" ON old.u (code)",
        "ALTER TABLE old.u REPLICA IDENTITY USING INDEX \"By code\"",
        "ALTER TABLE t REPLICA IDENTITY FULL",
        "CREATE PUBLICATION \"Some\" FOR TABLE old.u WITH (publish = 'insert')",
        "ALTER SCHEMA old RENAME TO other");
    try (LocalServer copy = LocalServer.start(folder.resolve("copy"), true)) {
      Endpoint restored = copy.endpoint();
      restored.run(
          db.rows(
                  "SELECT statement FROM sys.dump WHERE statement IS NOT NULL AND rows_query IS NULL ORDER BY step")
              .toArray(String[]::new));
      assertEquals(
          List.of("Some|f|u|i", "p|t|t|f", "p|t|u|i"),
          restored.rows(
              "SELECT pubname, pubdelete, relname, relreplident FROM pg_publication JOIN pg_publication_tables USING (pubname) JOIN pg_class ON relname = tablename ORDER BY 1, 3"));
      assertEquals(List.of(), restored.rows(STATUS));
    }
  }

  @Test
  void erasureWaitsForASlotAndEndsATemporaryOne() throws Exception {
    try (Connection temporary = db.connectForReplication();
        Connection connection = db.connect();
        Statement vacuum = connection.createStatement()) {
      var _ =
          Endpoint.rows(
              temporary,
              "CREATE_REPLICATION_SLOT brief TEMPORARY LOGICAL pgoutput (SNAPSHOT 'nothing')");
      db.run(
          "CREATE TABLE gone AS SELECT 1 AS n",
          "DROP TABLE gone",
          "INSERT INTO t VALUES (1, 'a')",
          "DELETE FROM t");
      vacuum.execute("VACUUM FULL");
      assertTrue(vacuum.getWarnings().getMessage().contains("replication slots"));
      try (SlotClient client = new SlotClient(db, "s", 0, "p")) {
        assertEquals(
            List.of("INSERT gone N(1)", "INSERT t N(1|a)", "DELETE t K(1|null)"), client.changes());
        client.confirm();
        vacuum.execute("VACUUM FULL");
        assertFalse(vacuum.getWarnings().getMessage().contains("replication slots"));
        db.run("INSERT INTO t VALUES (2, 'b')");
        assertEquals(List.of("INSERT t N(2|b)"), client.changes());
      }
      assertEquals(List.of("lost", "reserved"), db.rows(STATUS));
    }
  }

  @Test
  void aRoleReadsOnlyTablesOfWhichItMaySelectAllRows() throws Exception {
    db.run(
        "CREATE ROLE postgres LOGIN SUPERUSER PASSWORD 'secret'",
        "CREATE ROLE reader LOGIN PASSWORD 'secret'",
        "INSERT INTO t VALUES (1, 'a')");
    Endpoint reader = server.endpoint("shop", "reader");
    assertEquals("42501", refusal(reader, 0));
    assertEquals("42501", reader.refusal("SELECT pg_drop_replication_slot('s')"));
    assertEquals("42501", reader.refusal(CREATE));
    assertEquals("42501", reader.refusal("CREATE PUBLICATION q"));
    assertEquals("42501", reader.refusal("DROP PUBLICATION p"));
    assertEquals("42501", reader.refusal("ALTER TABLE t REPLICA IDENTITY FULL"));
    db.run("ALTER ROLE reader REPLICATION", "GRANT CREATE ON DATABASE shop TO reader");
    assertEquals("42501", reader.refusal("CREATE PUBLICATION q FOR TABLE t"));
    assertEquals("42501", reader.refusal("CREATE PUBLICATION q FOR ALL TABLES"));
    assertEquals("42501", refusal(reader, 0));
    db.run("GRANT SELECT ON t TO reader");
    assertEquals(List.of("INSERT t N(1|a)"), changes(reader, 0));
    db.run("ALTER TABLE t ENABLE ROW LEVEL SECURITY");
    assertEquals("42501", refusal(reader, 0));
    db.run("ALTER ROLE reader BYPASSRLS");
    try (SlotClient client = new SlotClient(reader, "s", 0, "p")) {
      assertEquals(List.of("INSERT t N(1|a)"), client.changes());
      client.confirm();
      db.run("REVOKE SELECT ON t FROM reader", "INSERT INTO t VALUES (2, 'b')");
      assertEquals("42501", assertThrows(SQLException.class, client::changes).getSQLState());
    }
    db.run("DROP TABLE t");
    assertEquals("42501", refusal(reader, 0));
    db.run("GRANT pg_read_all_data TO reader");
    assertEquals(List.of("INSERT t N(2|b)"), changes(reader, 0));
    reader.run("CREATE PUBLICATION q");
    assertEquals(
        "2BP01", db.refusal("REVOKE CREATE ON DATABASE shop FROM reader; DROP ROLE reader"));
    db.run("DROP OWNED BY reader", "DROP ROLE reader");
    assertEquals(List.of("p"), db.rows("SELECT pubname FROM pg_publication"));
  }

  @Test
  void shardsEndAStreamAndRefuseSlots() throws Exception {
    try (SlotClient client = new SlotClient(db, "s", 0, "p")) {
      db.run("ALTER DATABASE ADD SHARDS 2");
      assertEquals("0A000", assertThrows(SQLException.class, client::changes).getSQLState());
    }
    assertEquals("lost", db.value(STATUS));
    db.run("SELECT pg_drop_replication_slot('s')");
    assertEquals("0A000", db.refusal(CREATE));
  }

  @Test
  void whatIsLeftOutOrWrongIsRefused() throws Exception {
    String start = "START_REPLICATION SLOT s LOGICAL 0/0 (proto_version '1', publication_names 'p'";
    for (String command :
        List.of(
            start + ", binary 'true')",
            start + ", two_phase 'on')",
            "START_REPLICATION 0/0",
            "BASE_BACKUP",
            "CREATE_REPLICATION_SLOT x PHYSICAL",
            "CREATE_REPLICATION_SLOT x LOGICAL wal2json",
            "CREATE_REPLICATION_SLOT x LOGICAL pgoutput (TWO_PHASE)",
            "CREATE PUBLICATION q FOR TABLE t (id)",
            "CREATE PUBLICATION q FOR TABLE t WHERE (id > 0)",
            "CREATE PUBLICATION q FOR TABLES IN SCHEMA public",
            "CREATE SUBSCRIPTION q CONNECTION '' PUBLICATION p",
            "SELECT * FROM pg_logical_slot_get_changes('s', NULL, NULL)",
            "SELECT pg_create_physical_replication_slot('x')")) {
      assertEquals("0A000", refusal(command), command);
    }
    assertEquals("42704", refusal(start.replace("'p'", "'absent'") + ")"));
    assertEquals("42704", refusal("DROP_REPLICATION_SLOT absent WAIT"));
    assertEquals("42710", refusal("CREATE_REPLICATION_SLOT s LOGICAL pgoutput"));
    assertEquals("42602", refusal("CREATE_REPLICATION_SLOT \"S\" LOGICAL pgoutput"));
    assertEquals("25P01", refusal("CREATE_REPLICATION_SLOT x LOGICAL pgoutput (SNAPSHOT 'use')"));
    assertEquals("22023", refusal(start + ", colour 'red')"));
    assertEquals("42601", refusal(start));
    assertEquals(List.of("s"), db.rows("SELECT slot_name FROM pg_replication_slots"));
  }

  @Test
  void aStreamEndsWhenItsSessionIsTerminated() throws Exception {
    SlotClient client = new SlotClient(db, "s", 0, "p");
    db.run("SELECT pg_terminate_backend(active_pid) FROM pg_replication_slots");
    db.await("NOT active FROM pg_replication_slots");
    db.run("INSERT INTO t VALUES (1, 'a')");
    assertThrows(
        SQLException.class,
        () -> {
          try (client) {
            var _ = client.changes();
          }
        });
    assertEquals(List.of("INSERT t N(1|a)"), changes(db, 0));
  }
}
