package io.phenixdb.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.engine.NodeRecovery.Health;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that cannot follow gets well by itself. */
@Tag("long")
class RecoveryTest {
  private static final int ROWS = 20_000;
  private static final String SUM = "SELECT SUM(CHAR_LENGTH(content)) FROM t";

  @TempDir private Path folder;
  private LocalNodes nodes;
  private int ill;

  @BeforeEach
  void begin() throws IOException {
    nodes = new LocalNodes(folder, 3, 16);
    nodes.openTogether(0, 1, 2);
    nodes.write("CREATE TABLE t (id INTEGER, content VARCHAR)");
    nodes.write(
        "INSERT INTO t SELECT n, MD5(CAST(n AS VARCHAR)) FROM generate_series(1, "
            + ROWS
            + ") AS g(n)");
    ill = (nodes.leader() + 1) % 3;
    nodes.waitForCount(ill, "t", ROWS);
  }

  @AfterEach
  void close() {
    nodes.close();
  }

  private Health health() {
    return nodes.database(ill).engine().health();
  }

  private void awaitRenewals(long count) {
    LocalNodes.waitUntil(() -> health().renewals() >= count && health().standstill() == null);
  }

  private void requireFollowing() {
    nodes.write("INSERT INTO t VALUES (0, '')");
    nodes.waitForCount(ill, "t", ROWS + 1);
  }

  /** Until every node has the rows in a file; a checkpoint counts where its node leads. */
  private void freeze() {
    LocalNodes.waitUntil(() -> {
      nodes.write("CHECKPOINT");
      return List.of(0, 1, 2).stream().noneMatch(node -> nodes.files(node, ".seg").isEmpty());
    });
  }

  private static void damage(Path file, long offsetBytes) throws IOException {
    try (RandomAccessFile opened = new RandomAccessFile(file.toFile(), "rw")) {
      opened.seek(offsetBytes);
      int was = opened.read();
      opened.seek(offsetBytes);
      opened.write(~was);
    }
  }

  private Path damageSegment(int node) throws IOException {
    Path segment = nodes.files(node, ".seg").getFirst();
    damage(segment, Files.size(segment) / 2);
    return segment;
  }

  @Test
  void aDamagedSegmentIsFetchedFromWhoHasItWhole() throws IOException {
    freeze();
    byte[] whole = Files.readAllBytes(nodes.files(ill, ".seg").getFirst());
    nodes.close(ill);
    Path segment = damageSegment(ill);
    damageSegment(ill == 0 ? 1 : 0); // Of the node that is asked first.
    nodes.open(ill, 0, 1, 2);
    assertEquals(32L * ROWS, nodes.run(ill, SUM));
    assertEquals(ByteBuffer.wrap(whole), ByteBuffer.wrap(Files.readAllBytes(segment)));
    assertEquals(new Health(null, 0, 1, 0), health());

    // What is in memory is not read again, but checked.
    damage(segment, Files.size(segment) - 1);
    assertEquals(List.of(), nodes.database(ill).engine().check().problems());
    assertEquals(new Health(null, 0, 2, 0), health());
  }

  @Test
  void withoutTheSameFileTheDatabaseIsExchangedUnderItsSessions() throws IOException {
    nodes.write("CREATE TABLE k (id INTEGER PRIMARY KEY, v BIGINT)");
    nodes.write("INSERT INTO k VALUES (1, 1)");
    freeze();
    nodes.waitForCount(ill, "k", 1);
    moveToColdOnTheOthers();
    try (Session idle = nodes.database(ill).connect("me");
        Session reading = nodes.database(ill).connect("me");
        PreparedStatement lookup = idle.prepare("SELECT v FROM k WHERE id = 1")) {
      LocalNodes.run(idle, "SET lock_timeout = 7");
      assertEquals(1, LocalNodes.run(lookup));
      LocalNodes.run(reading, "BEGIN");
      assertEquals(1, LocalNodes.run(reading, "SELECT COUNT(*) FROM k"));
      for (Path segment : nodes.files(ill, ".seg")) {
        if (segment.toString().contains("main.t-")) {
          damage(segment, Files.size(segment) / 2);
        }
      }
      LocalNodes.waitUntil(() -> isCheckedWhole() && health().renewals() > 0);

      DatabaseException ended =
          assertThrows(DatabaseException.class, () -> LocalNodes.run(reading, SUM));
      assertEquals(SqlState.SERIALIZATION_FAILURE, ended.state());
      LocalNodes.run(reading, "ROLLBACK");
      assertEquals(32L * ROWS, LocalNodes.run(reading, SUM));
      assertEquals(
          7,
          LocalNodes.run(
              idle, "SELECT CAST(setting AS BIGINT) FROM pg_settings WHERE name = 'lock_timeout'"));
      nodes.write("UPDATE k SET v = 2");
      LocalNodes.waitUntil(() -> LocalNodes.run(lookup) == 2);
      assertEquals(0, health().fetchedFiles());
    }
  }

  /**
   * A cold file is another one than a warm one. On the ill node a file is in the folder's place.
   */
  private void moveToColdOnTheOthers() throws IOException {
    Files.createFile(Files.createDirectories(nodes.data(ill).resolve("cold")).resolve("tables"));
    nodes.write("ALTER TABLE t SET TIER COLD");
    nodes.waitForCount((ill + 1) % 3, "t FOR TIER (COLD)", ROWS);
    nodes.waitForCount((ill + 2) % 3, "t FOR TIER (COLD)", ROWS);
  }

  private boolean isCheckedWhole() {
    return health().standstill() == null
        && nodes.database(ill).engine().check().problems().isEmpty();
  }

  /** The check command of release 0cf23f79 wrote such a checkpoint. */
  @Test
  void aNodeWithACheckpointOfItsOwnCopiesTheDatabaseInsteadOfDroppingRows() throws IOException {
    nodes.close(ill);
    Path membership = nodes.data(ill).resolve(Membership.FOLDER);
    Path aside = Files.move(membership, folder.resolve("aside"));
    try (Database alone = EmbeddedDatabase.open(DatabaseOptions.at(nodes.data(ill)))) {
      alone.engine().checkpoint();
    }
    Files.move(aside, membership);
    nodes.write("INSERT INTO t VALUES (0, '')");
    LocalNodes.waitUntil(this::opens);
    awaitRenewals(1);
    nodes.waitForCount(ill, "t", ROWS + 1);
  }

  @Test
  void whateverBefallsTheSharedLogIsMadeGood() throws IOException {
    long term = nodes.term(ill);
    nodes.close(ill);
    // As Ratis leaves them on a full disk.
    for (String name : List.of(RaftMetadataBackup.VOTE, RaftMetadataBackup.NODES)) {
      Files.write(nodes.files(ill, name).getFirst(), new byte[0]);
    }
    nodes.open(ill, 0, 1, 2);
    assertTrue(nodes.term(ill) > term);
    assertEquals(3, nodes.database(ill).engine().members().size());

    nodes.log(ill).client().server().raft().close(); // As it does after some failures.
    awaitRenewals(1);
    requireFollowing();

    nodes.close(ill);
    for (Path file : nodes.files(ill, "")) {
      if (file.getFileName().toString().startsWith("log_")) {
        damage(file, 20);
      }
    }
    LocalNodes.waitUntil(this::opens);
    assertEquals(1, health().renewals());
    assertEquals(ROWS + 1, nodes.run(ill, "SELECT COUNT(*) FROM t"));
  }

  /** Not while the others have no leader: then they give no copy. */
  private boolean opens() {
    try {
      nodes.open(ill, 0, 1, 2);
      return true;
    } catch (DatabaseException e) {
      assertEquals(SqlState.DATA_CORRUPTED, e.state());
      return false;
    }
  }

  @Test
  void anEntryOfALaterReleaseStopsANodeButNotItsQueries() {
    assertNull(health().standstill());
    byte[] entry = new byte[64];
    entry[0] = 99;
    LocalNodes.waitUntil(() -> {
      for (int node = 0; node < 3; node++) {
        if (nodes.database(node).engine().mayWrite()) {
          nodes.log(node).append(ByteBuffer.wrap(entry)).exceptionally(refused -> null).join();
        }
      }
      return stopped() >= 0;
    });
    ill = stopped();
    LocalNodes.waitUntil(() -> nodes.log(ill).client().isClosed()); // It neither leads nor counts.
    assertFalse(nodes.database(ill).engine().mayWrite());
    assertEquals(ROWS, nodes.run(ill, "SELECT COUNT(*) FROM t"));
    DatabaseException refused =
        assertThrows(DatabaseException.class, () -> nodes.run(ill, "DELETE FROM t"));
    assertEquals(SqlState.READ_ONLY_TRANSACTION, refused.state());
    assertTrue(
        String.valueOf(refused.getMessage()).contains("format version 99"), refused::toString);
    assertEquals(0, health().renewals());
  }

  private int stopped() {
    for (int node = 0; node < 3; node++) {
      if (nodes.database(node).engine().health().standstill() instanceof DatabaseException why) {
        assertEquals(SqlState.FEATURE_NOT_SUPPORTED, why.state());
        return node;
      }
    }
    return -1;
  }
}
