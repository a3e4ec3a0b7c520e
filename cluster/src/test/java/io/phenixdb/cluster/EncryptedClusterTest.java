package io.phenixdb.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each node has the master key in a place of its own, as on three machines. */
@Tag("long")
class EncryptedClusterTest {
  private static final String SECRET = "nobody-may-read-this";

  @TempDir private Path folder;
  private LocalNodes nodes;

  @BeforeEach
  void prepare() throws IOException {
    nodes = new LocalNodes(folder, 3, 16);
    for (int node = 0; node < 3; node++) {
      Files.writeString(key(node), Base64.getEncoder().encodeToString(new byte[32]) + "\n");
    }
  }

  @AfterEach
  void close() {
    nodes.close();
  }

  private Path key(int node) {
    return folder.resolve("master" + node + ".key");
  }

  private List<Path> withSecret(int node) {
    return nodes.files(node, "").stream().filter(EncryptedClusterTest::hasSecret).toList();
  }

  private static boolean hasSecret(Path file) {
    try {
      return Files.readString(file, StandardCharsets.ISO_8859_1).contains(SECRET);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The parts of schemas' keys that a node has not destroyed. */
  private long parts(int node) {
    try (Stream<Path> all = Files.list(Path.of(key(node) + ".schemas"))) {
      return all.filter(file -> file.toFile().length() > 0).count();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** What a restore tells, which names the schemas that nobody can read any more. */
  private String restore(int node, Path backup, String name) {
    return nodes.warnings(
        node,
        "RESTORE DATABASE FROM '"
            + backup
            + "' TO '"
            + folder.resolve(name)
            + "' WITH (destroyed_schemas = 'empty')");
  }

  @Test
  void noNodeHasRowsInTheOpenAndEachDestroysItsOwnKeys() throws IOException {
    for (int node = 0; node < 3; node++) {
      nodes.useKey(node, key(node));
    }
    nodes.openTogether(0, 1, 2);
    for (String schema : List.of("kept", "gone")) {
      nodes.write("CREATE SCHEMA " + schema);
      nodes.write("CREATE TABLE " + schema + ".t (content VARCHAR)");
      nodes.write("INSERT INTO " + schema + ".t VALUES ('" + SECRET + "')");
    }
    int copying = (nodes.leader() + 1) % 3;
    nodes.waitForCount(copying, "gone.t", 1);
    assertEquals(2, parts(copying));
    Path backup = folder.resolve("backup");
    nodes.run(copying, "BACKUP DATABASE TO '" + backup + "'");

    for (int node = 0; node < 3; node++) {
      Files.writeString(key(node), "ab".repeat(32) + "\n", StandardOpenOption.APPEND);
      nodes.run(node, "ALTER DATABASE ROTATE ENCRYPTION KEY");
    }

    // It misses a drop, and then has to copy the database.
    nodes.close(copying);
    nodes.write("DROP SCHEMA gone CASCADE");
    nodes.write("ALTER DATABASE DESTROY ENCRYPTION KEY FOR SCHEMA gone");
    Files.writeString(nodes.data(copying).resolve("cluster").resolve(Membership.STALE), "");
    nodes.open(copying, 0, 1, 2);
    assertEquals(1, parts(copying));
    nodes.write("INSERT INTO kept.t VALUES ('" + SECRET + "')");
    nodes.waitForCount(copying, "kept.t WHERE content = '" + SECRET + "'", 2);
    assertEquals(
        List.of("kept"),
        Objects.requireNonNull(nodes.database(copying).engine().encryption()).schemas());
    String told = restore(copying, backup, "first");
    assertTrue(told.contains("gone") && !told.contains("kept"), told);

    nodes.write("DROP SCHEMA kept CASCADE");
    nodes.write("ALTER DATABASE DESTROY ENCRYPTION KEY FOR SCHEMA kept");
    LocalNodes.waitUntil(
        () -> parts(0) + parts(1) + parts(2) == 1); // That of the restored database.
    // The rows were in the follower's own log, under the key of their schema.
    told = restore(copying, backup, "second");
    assertTrue(told.contains("kept"), told);
    nodes.close();
    for (int node = 0; node < 3; node++) {
      assertEquals(List.of(), withSecret(node));
    }
  }

  /** A key file that cannot be read fails as an expired token for Vault does. */
  @Test
  void followersWithoutTheirMasterKeyGoOnThroughCreateSchema() throws IOException {
    for (int node = 0; node < 3; node++) {
      nodes.useKey(node, key(node));
    }
    nodes.useElectionMillis(2_000);
    nodes.openTogether(0, 1, 2);
    int leader = nodes.leader();
    int follower = (leader + 1) % 3;
    Files.delete(key(follower));
    Files.delete(key((leader + 2) % 3));
    nodes.write("CREATE SCHEMA customer");
    nodes.write("CREATE TABLE customer.t AS SELECT '" + SECRET + "' AS content");
    nodes.database(follower).engine().catchUp(0);
    assertEquals(1, nodes.run(follower, "SELECT COUNT(*) FROM customer.t"));
    assertEquals(0, nodes.database(follower).engine().health().renewals());

    // With the master key back, the schema gets its own key, and a backup says where that is.
    nodes.close(follower);
    assertEquals(List.of(), withSecret(follower));
    Files.copy(key(leader), key(follower));
    nodes.open(follower, 0, 1, 2);
    assertEquals(1, parts(follower));
    String told = nodes.warnings(follower, "BACKUP DATABASE TO '" + folder.resolve("backup") + "'");
    assertTrue(
        told.contains(key(follower) + ".schemas, which has the keys of the schemas customer"),
        told);

    // A node that has to open its database again and cannot is reported as dead.
    Files.delete(key(follower));
    nodes.log(follower).recovery().halt(new DatabaseException(SqlState.IO_ERROR, "a failed write"));
    LocalNodes.waitUntil(() -> nodes.database(follower).engine().health().failedOpenings() > 0);
  }

  @Test
  void oneNodeOfAPlainClusterIsNotEncryptedAlone() {
    nodes.openTogether(0, 1, 2);
    nodes.write("CREATE TABLE t (content VARCHAR)");
    nodes.write("INSERT INTO t VALUES ('" + SECRET + "')");
    nodes.waitForCount(2, "t", 1);
    String set = "ALTER SYSTEM SET encryption_key = '" + key(2) + "'";
    assertEquals(
        SqlState.FEATURE_NOT_SUPPORTED,
        assertThrows(DatabaseException.class, () -> nodes.run(2, set)).state());
    nodes.close();
    assertTrue(withSecret(2).stream().anyMatch(file -> file.toString().contains("log_")));
    nodes.useKey(2, key(2));
    assertEquals(
        SqlState.FEATURE_NOT_SUPPORTED,
        assertThrows(DatabaseException.class, () -> nodes.open(2, 0, 1, 2)).state());
  }
}
