package io.phenixdb.executor.replication;

import static io.phenixdb.executor.database.Sessions.assertState;
import static io.phenixdb.executor.database.Sessions.rows;
import static io.phenixdb.executor.database.Sessions.run;
import static io.phenixdb.executor.database.Sessions.value;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.replication.SharedLogInMemory.Member;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.text.analysis.TextOptions;
import io.phenixdb.storage.runtime.protocol.Since;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Engines that share a log hold the same, whoever leads and whenever each of them checkpoints. */
@Tag("long")
class ReplicationTest {
  private static final String TABLES =
      "SELECT schema_name, table_name FROM sys.tables WHERE schema_name = 'main' ORDER BY 2";

  @TempDir private Path folder;
  private final SharedLogInMemory shared = new SharedLogInMemory();
  private final List<Node> nodes = new ArrayList<>();

  /** A machine, as far as a test needs one. */
  private final class Node {
    private final Path data;
    private Member member;
    private Database database;
    private Session session;

    Node(String name) {
      data = folder.resolve(name);
      open(name, 0);
    }

    private void open(String name, long kept) {
      member = shared.new Member(name, kept);
      StorageOptions storage =
          new StorageOptions(data, true, Durability.ON, 10, 1024, null, false, Clock.systemUTC())
              .sharedBy(member);
      database = EmbeddedDatabase.open(new DatabaseOptions(storage, 64 << 20));
      session = database.connect("me");
    }

    void restart() {
      long kept = member.keep();
      database.close();
      open(data.getFileName().toString(), kept);
    }

    /** Restarts from the files as they are, without the checkpoint at closing. */
    void crash() throws IOException {
      long kept = member.keep();
      Path image = Files.createTempDirectory(folder, "image").resolve("data");
      try (Stream<Path> files = Files.walk(data)) {
        for (Path file : files.toList()) {
          Files.copy(file, image.resolve(data.relativize(file)));
        }
      }
      restartFrom(image, kept);
    }

    /** Restarts from a copy of another node, as a damaged replica does. */
    void replaceByCopyOf(Node source) throws IOException {
      Path image = Files.createTempDirectory(folder, "image").resolve("data");
      Path backup = image.resolveSibling("backup");
      source.member.readOn(Integer.MAX_VALUE);
      long kept = source.member.keep();
      byte[] unused = source.member.reader().copyTo(backup);
      run(source.session, "RESTORE DATABASE FROM '%s' TO '%s'".formatted(backup, image));
      restartFrom(image, kept);
    }

    /** Has the first checkpoint fail, because a file is in the place of the segments' folder. */
    void failCheckpoint() throws IOException {
      Path tables = data.resolve("tables");
      Files.deleteIfExists(tables);
      Files.createFile(tables);
      assertState(SqlState.IO_ERROR, () -> database.engine().checkpoint());
      Files.delete(tables);
    }

    private void restartFrom(Path image, long kept) throws IOException {
      database.close();
      Files.move(data, image.resolveSibling("closed"));
      Files.move(image, data);
      open(data.getFileName().toString(), kept);
    }

    /** Everything that can be seen of the tables. */
    String contents() {
      member.readOn(Integer.MAX_VALUE);
      StringBuilder all = new StringBuilder();
      for (List<Object> table : rows(session, TABLES)) {
        all.append(table).append(rows(session, "SELECT * FROM " + table.get(1) + " ORDER BY 1"));
        all.append('\n');
      }
      return all.toString();
    }
  }

  private Node node(String name) {
    Node node = new Node(name);
    nodes.add(node);
    return node;
  }

  @AfterEach
  void close() {
    nodes.forEach(node -> node.database.close());
  }

  private void assertEqualContents() {
    String first = nodes.getFirst().contents();
    for (Node node : nodes) {
      assertEquals(first, node.contents(), node.data.toString());
      assertEquals(List.of(), node.database.engine().check().problems());
    }
  }

  @Test
  void whoFollowsReadsAndTheNextLeaderGoesOn() {
    Node one = node("one");
    Node two = node("two");
    shared.elect(one.member);
    run(
        one.session,
        "CREATE TABLE t (id INTEGER GENERATED ALWAYS AS IDENTITY PRIMARY KEY, x INTEGER)");
    run(one.session, "INSERT INTO t (x) VALUES (1), (2), (3)");
    two.member.readOn(Integer.MAX_VALUE);
    assertEquals(3L, value(two.session, "SELECT COUNT(*) FROM t"));
    assertState(SqlState.READ_ONLY_TRANSACTION, () -> run(two.session, "DELETE FROM t"));

    shared.elect(two.member);
    assertState(
        SqlState.READ_ONLY_TRANSACTION, () -> run(one.session, "INSERT INTO t (x) VALUES (4)"));
    run(two.session, "INSERT INTO t (x) VALUES (4)");
    run(two.session, "CREATE TABLE u (id INTEGER PRIMARY KEY)");
    run(two.session, "INSERT INTO u VALUES (7)");
    assertEquals(1L, value(two.session, "SELECT COUNT(*) FROM u"));
    assertEquals(4L, value(two.session, "SELECT COUNT(DISTINCT id) FROM t"));
    assertEqualContents();
  }

  @Test
  void aTextIndexIsBuiltAsTheOldestNodeBuildsIt() {
    Node one = node("one");
    Node two = node("two");
    shared.elect(one.member);
    shared.oldestRevision = TextOptions.MARKUP_REVISION - 1;
    run(one.session, "CREATE TABLE t (body TEXT)");
    run(one.session, "INSERT INTO t VALUES ('<table>')");
    run(one.session, "CREATE FULLTEXT INDEX words ON t (body)");
    String tags = "SELECT COUNT(*) FROM t WHERE MATCH (body) AGAINST ('table')";
    assertEqualContents();
    assertEquals(0L, value(two.session, tags));

    shared.oldestRevision = TextOptions.MARKUP_REVISION;
    run(one.session, "DROP INDEX words");
    run(one.session, "CREATE FULLTEXT INDEX ON t (body)");
    assertEqualContents();
    two.restart();
    assertEqualContents();
    assertEquals(1L, value(two.session, tags));
  }

  @Test
  void connectIsRevokedOnlyOnceAllNodesKnowIt() {
    Node one = node("one");
    Node two = node("two");
    shared.elect(one.member);
    String revoke = "REVOKE CONNECT ON DATABASE \"current_catalog\" FROM PUBLIC";
    run(one.session, "CREATE ROLE ann");
    shared.oldestRevision = Since.OLDEST;
    assertState(SqlState.FEATURE_NOT_SUPPORTED, () -> run(one.session, revoke));

    shared.oldestRevision = Since.CURRENT;
    run(one.session, revoke);
    assertEqualContents();
    assertEquals(
        false,
        value(two.session, "SELECT has_database_privilege('ann', current_database(), 'CONNECT')"));
  }

  @Test
  void whoAsksForTheLatestStateWaitsForIt() {
    Node one = node("one");
    Node two = node("two");
    shared.elect(one.member);
    run(one.session, "CREATE TABLE t (id INTEGER PRIMARY KEY)");
    run(two.session, "SET read_consistency = linearizable");
    assertEquals(0L, value(two.session, "SELECT COUNT(*) FROM t"));
    run(one.session, "INSERT INTO t VALUES (1)");
    assertEquals(1L, value(two.session, "SELECT COUNT(*) FROM t"));
    run(one.session, "INSERT INTO t VALUES (2)");
    assertEquals(2, value(two.session, "SELECT id FROM t WHERE id = ?", 2));
    run(two.session, "SET read_consistency = local");
    run(one.session, "INSERT INTO t VALUES (3)");
    assertEquals(2L, value(two.session, "SELECT COUNT(*) FROM t"));
  }

  @Test
  void aBoundOnStalenessHasTheOthersAskedOnceInThatTime() {
    Node one = node("one");
    Node two = node("two");
    shared.elect(one.member);
    run(one.session, "CREATE TABLE t (id INTEGER PRIMARY KEY)");
    run(two.session, "SET max_staleness = '1h'");
    assertEquals(0L, value(two.session, "SELECT COUNT(*) FROM t"));
    run(one.session, "INSERT INTO t VALUES (1)");
    assertEquals(0L, value(two.session, "SELECT COUNT(*) FROM t"));
    run(two.session, "SET max_staleness = 1");
    long acknowledged = System.nanoTime();
    while (System.nanoTime() - acknowledged <= 1_000_000) {
      Thread.onSpinWait();
    }
    assertEquals(1, value(two.session, "SELECT id FROM t WHERE id = ?", 1));
  }

  @Test
  void aBackupOnAnyNodeHasEveryCommitThatWasAcknowledged() {
    Node one = node("one");
    Node two = node("two");
    shared.elect(one.member);
    run(one.session, "CREATE TABLE t (id INTEGER PRIMARY KEY)");
    run(one.session, "INSERT INTO t VALUES (1), (2)");
    run(two.session, "BACKUP DATABASE TO '" + folder.resolve("backup") + "'");
    run(one.session, "INSERT INTO t VALUES (3)");
    Path restored = folder.resolve("restored");
    run(
        two.session,
        "RESTORE DATABASE FROM '" + folder.resolve("backup") + "' TO '" + restored + "'");
    try (Database alone = EmbeddedDatabase.open(DatabaseOptions.at(restored));
        Session session = alone.connect("me")) {
      assertEquals(2L, value(session, "SELECT COUNT(*) FROM t"));
    }
  }

  /** Once the next leader is known it is certain, even while nobody writes anything else. */
  @Test
  void whoLosesTheLeadInACommitHearsThatNothingCameOfIt() throws InterruptedException {
    Node one = node("one");
    Node two = node("two");
    shared.elect(one.member);
    run(one.session, "CREATE TABLE t (id INTEGER PRIMARY KEY)");
    run(one.session, "BEGIN");
    run(one.session, "INSERT INTO t SELECT n FROM generate_series(1, 9999) AS g(n)");
    CountDownLatch tried = new CountDownLatch(1);
    one.member.cutOff = tried;
    CompletableFuture<Void> committing =
        CompletableFuture.runAsync(() -> run(one.session, "COMMIT"));
    tried.await();
    shared.elect(two.member);
    assertState(
        SqlState.SERIALIZATION_FAILURE,
        () -> {
          try {
            committing.join();
          } catch (CompletionException e) {
            throw (DatabaseException) e.getCause();
          }
        });
    assertEqualContents();
  }

  @Test
  void whoFollowsGivesOutNoValuesAndDeletesNothing() {
    Node one = node("one");
    Node two = node("two");
    shared.elect(one.member);
    run(one.session, "CREATE SEQUENCE s");
    run(
        one.session,
        "CREATE TABLE t (id INTEGER PRIMARY KEY, at TIMESTAMP) TIERING ON (at) (HOT, DELETE AFTER"
            + " INTERVAL '1' DAY)");
    run(one.session, "INSERT INTO t VALUES (1, TIMESTAMP '2020-01-01 00:00:00'), (2, NULL)");
    two.member.readOn(Integer.MAX_VALUE);
    assertState(SqlState.READ_ONLY_TRANSACTION, () -> value(two.session, "SELECT nextval('s')"));
    two.database.engine().applyTierPolicies();
    assertEquals(2L, value(two.session, "SELECT COUNT(*) FROM t"));
    one.database.engine().applyTierPolicies();
    assertEquals(1L, value(one.session, "SELECT COUNT(*) FROM t"));
    assertEquals(1L, value(one.session, "SELECT nextval('s')"));
    assertEqualContents();
  }

  /** How a follower comes to lack a checkpoint that the leader has. */
  enum MissedCheckpoint {
    CRASHED,
    FAILED,
    COPIED
  }

  static Stream<Arguments> missedCheckpointsAndWrites() {
    return Stream.of(MissedCheckpoint.values())
        .flatMap(missed ->
            Stream.of(
                    "INSERT INTO t VALUES (2, 0)",
                    "INSERT INTO t SELECT n, 0 FROM generate_series(2, 5000) AS g (n)",
                    "UPDATE t SET x = x + 1")
                .map(write -> Arguments.of(missed, write)));
  }

  @ParameterizedTest
  @MethodSource("missedCheckpointsAndWrites")
  void aLeaderThatMissedACheckpointWritesRowsThatAllNodesKeep(MissedCheckpoint missed, String write)
      throws IOException {
    Node one = node("one");
    Node two = node("two");
    shared.elect(one.member);
    run(one.session, "CREATE TABLE t (id INTEGER PRIMARY KEY, x INTEGER)");
    run(one.session, "INSERT INTO t VALUES (1, 0)");
    run(one.session, "CHECKPOINT");
    two.member.readOn(Integer.MAX_VALUE);
    switch (missed) {
      case CRASHED -> two.crash();
      case FAILED -> {
        two.failCheckpoint();
        two.crash();
      }
      case COPIED -> two.replaceByCopyOf(node("three"));
    }
    shared.elect(two.member);
    run(two.session, write);
    assertEqualContents();
  }

  /** A follower's checkpoint must not freeze row ids that the leader has yet to assign. */
  @Test
  void aFollowersCheckpointLosesNoRow() {
    Node one = node("one");
    Node two = node("two");
    shared.elect(one.member);
    run(one.session, "CREATE TABLE t (id INTEGER PRIMARY KEY)");
    run(one.session, "INSERT INTO t VALUES (1), (2)");
    two.member.readOn(Integer.MAX_VALUE);
    two.database.engine().checkpoint();
    run(one.session, "INSERT INTO t VALUES (3), (4), (5)");
    one.database.engine().checkpoint();
    run(one.session, "INSERT INTO t VALUES (6)");
    two.member.readOn(Integer.MAX_VALUE);
    two.database.engine().checkpoint();
    assertEqualContents();
    two.restart();
    assertEquals(6L, value(two.session, "SELECT COUNT(*) FROM t"));
    assertEqualContents();
  }

  @ParameterizedTest
  @ValueSource(longs = 1)
  void enginesAreEqualAfterAnyHistory(long seed) throws IOException {
    Random random = new Random(seed);
    node("one");
    node("two");
    node("three");
    Node leader = nodes.getFirst();
    shared.elect(leader.member);
    run(
        leader.session,
        "CREATE TABLE t0 (id BIGINT GENERATED ALWAYS AS IDENTITY PRIMARY KEY, x INTEGER, s VARCHAR)");
    int tables = 1;
    for (int step = 0; step < 120; step++) {
      String table = "t" + random.nextInt(tables);
      try {
        switch (random.nextInt(12)) {
          case 0, 1, 2 ->
              run(
                  leader.session,
                  "INSERT INTO "
                      + table
                      + " (x, s) SELECT n, 'row ' || n FROM generate_series(1, "
                      + (1 + random.nextInt(random.nextBoolean() ? 5 : 3000))
                      + ") AS g(n)");
          case 3 ->
              run(
                  leader.session,
                  "UPDATE " + table + " SET x = x + 1 WHERE id % 7 = " + random.nextInt(7));
          case 4 ->
              run(
                  leader.session,
                  "DELETE FROM " + table + " WHERE id % 11 = " + random.nextInt(11));
          case 5 -> {
            run(
                leader.session,
                "CREATE TABLE t"
                    + tables
                    + " (id BIGINT GENERATED ALWAYS AS IDENTITY PRIMARY KEY, x INTEGER, s VARCHAR)");
            tables++;
          }
          case 6 ->
              run(
                  leader.session,
                  "ALTER TABLE " + table + " ADD COLUMN c" + step + " INTEGER DEFAULT " + step);
          case 7 -> run(leader.session, "CREATE INDEX i" + step + " ON " + table + " (x)");
          case 8 -> nodes.get(random.nextInt(3)).database.engine().checkpoint();
          case 9 -> nodes.get(random.nextInt(3)).member.readOn(random.nextInt(20));
          case 10 -> {
            leader = nodes.get(random.nextInt(3));
            shared.elect(leader.member);
          }
          case 11 -> {
            Node restarted = nodes.get(random.nextInt(3));
            switch (random.nextInt(3)) {
              case 0 -> restarted.crash();
              case 1 -> restarted.replaceByCopyOf(nodes.get(random.nextInt(3)));
              default -> restarted.restart();
            }
            if (restarted == leader) {
              leader = nodes.get(random.nextInt(3));
              shared.elect(leader.member);
            }
          }
          default -> throw new AssertionError();
        }
      } catch (DatabaseException e) {
        throw new AssertionError("seed " + seed + ", step " + step, e);
      }
      if (step % 10 == 9) {
        assertEqualContents();
      }
    }
    assertEqualContents();
  }

  @ParameterizedTest
  @ValueSource(longs = {2, 3, 4, 5, 6, 7, 8})
  void enginesAreEqualAfterAnyHistoryWithMoreSeeds(long seed) throws IOException {
    enginesAreEqualAfterAnyHistory(seed);
  }
}
