package io.phenixdb.cluster;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.database.backup.BackupRestore;
import io.phenixdb.storage.engine.JournalOptions;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.runtime.file.LocalDisk;
import io.phenixdb.storage.tier.encryption.Encryption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Five encrypted nodes with three shards, so that each shard is missing on two nodes. */
final class ShardedCluster implements AutoCloseable {
  static final int NODES = 5;
  static final int SHARDS = 3;

  final LocalNodes nodes;
  private final Path folder;
  private final List<FaultyCalls> faults = Stream.generate(FaultyCalls::new).limit(NODES).toList();
  private final List<AtomicLong> skewMillis =
      Stream.generate(AtomicLong::new).limit(NODES).toList();

  ShardedCluster(Path folder) throws IOException {
    nodes = new LocalNodes(folder, NODES, 64);
    this.folder = folder;
    for (int node = 0; node < NODES; node++) {
      nodes.useKey(node, Files.writeString(key(node), "A".repeat(43) + "=\n"));
    }
    nodes.useElectionMillis(2_000);
    nodes.configure(this::configured);
    nodes.openTogether(0, 1, 2, 3, 4);
    nodes.write("ALTER DATABASE ADD SHARDS " + SHARDS);
    nodes.write("ALTER DATABASE SET shard_balancing = off");
    nodes.waitForShards(0, SHARDS);
  }

  private StorageOptions configured(int node, StorageOptions given) {
    InstantSource skewed = () -> Instant.now().plusMillis(skewMillis.get(node).get());
    return new StorageOptions(
            given.directory(),
            given.create(),
            given.durability(),
            given.groupMillis(),
            given.segmentRows(),
            given.coldDirectory(),
            given.background(),
            skewed.withZone(given.clock().getZone()),
            given.operations().withJournal(JournalOptions.off().withChanges(true)),
            given.hotMemory(),
            false)
        .sharedBy(faults.get(node).around(given.shared()));
  }

  Path key(int node) {
    return folder.resolve("master" + node + ".key");
  }

  FaultyCalls faults(int node) {
    return faults.get(node);
  }

  void skew(int node, Duration by) {
    skewMillis.get(node).set(by.toMillis());
  }

  /** Creates a table of 60 rows with the columns id and balance, each balance 100. */
  void createAccounts(String table) {
    nodes.write(
        "CREATE TABLE " + table + " (id INT PRIMARY KEY, balance BIGINT) DISTRIBUTED BY (id)");
    nodes.write("INSERT INTO " + table + " SELECT n, 100 FROM generate_series(1, 60) AS g (n)");
  }

  /** An id of a table's row on a shard. */
  long idOn(String table, int shard) {
    return read(0, "SELECT MIN(id) FROM " + table + " t WHERE SHARD_OF(t) = " + shard);
  }

  /** A node that leads none of some shards. */
  int leadingNone(int... shards) {
    return IntStream.range(0, NODES)
        .filter(node -> IntStream.of(shards).allMatch(shard -> nodes.shardLeader(shard) != node))
        .findFirst()
        .orElseThrow();
  }

  Session connect(int node, String... statements) {
    Session session = nodes.database(node).connect("me");
    Stream.of(statements).forEach(sql -> LocalNodes.run(session, sql));
    return session;
  }

  /** A linearizable query, which is repeated if a leader changes under it. */
  long read(int node, String sql) {
    long[] value = new long[1];
    LocalNodes.waitUntil(() -> {
      try (Session session = connect(node, "SET read_consistency = linearizable")) {
        value[0] = LocalNodes.run(session, sql);
        return true;
      } catch (DatabaseException e) {
        assertTrue(Set.of("40001", "55000").contains(e.code()), e.toString());
        return false;
      }
    });
    return value[0];
  }

  /** Restores what a node has backed up to {@code folder/backup}, and queries the result. */
  long readRestored(
      int node, Path folder, List<Path> logs, @Nullable Long untilMillis, String sql) {
    String key = key(node).toString();
    Path backup = folder.resolve("backup");
    Path restored = folder.resolve(UUID.randomUUID().toString());
    BackupRestore.restore(
        Encryption.found(new LocalDisk(), backup, key, false),
        new BackupRestore.Request(backup, restored, logs, untilMillis),
        (_, _) -> {});
    StorageOptions options = StorageOptions.at(restored);
    try (Database database =
            EmbeddedDatabase.open(
                new DatabaseOptions(
                    options.with(options.operations().withEncryptionKey(key)), 64 << 20));
        Session session = database.connect("me")) {
      return LocalNodes.run(session, sql);
    }
  }

  /** The SQLSTATE of a statement; empty if it succeeds. */
  static String state(Session session, String sql) {
    try {
      LocalNodes.run(session, sql);
      return "";
    } catch (DatabaseException e) {
      return e.code();
    }
  }

  static <T> CompletableFuture<T> inThread(Supplier<T> work) {
    return CompletableFuture.supplyAsync(work, Thread.ofPlatform()::start);
  }

  @Override
  public void close() {
    nodes.close();
  }
}
