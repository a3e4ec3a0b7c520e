package io.phenixdb.cluster;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Result;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.database.DatabaseFiles;
import io.phenixdb.storage.engine.ShardControl;
import io.phenixdb.storage.engine.SharedLog;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.engine.report.ShardReplica;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.shard.replication.ClusterOptions;
import io.phenixdb.storage.shard.replication.ClusterOptions.Node;
import io.phenixdb.storage.shard.replication.ClusterProvider;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Nodes in this process, over the loopback address, for tests. Confined to one thread. */
final class LocalNodes implements AutoCloseable {
  private static final int ELECTION_MILLIS = 500;
  private static final long PATIENCE_NANOS = 120_000_000_000L;

  private final Path folder;
  private final int kept;
  private int electionMillis = ELECTION_MILLIS;
  private BiFunction<Integer, StorageOptions, StorageOptions> configuration =
      (_, options) -> options;
  private Function<DatabaseOptions, Database> opener = EmbeddedDatabase::open;
  private final List<Node> addresses = new ArrayList<>();
  private final List<@Nullable Database> databases = new ArrayList<>();
  private final Map<Integer, RaftLog> logs = new ConcurrentHashMap<>();
  private final Map<Integer, String> keys = new ConcurrentHashMap<>();
  private final Map<Integer, String> zones = new ConcurrentHashMap<>();

  /**
   * Nodes n1, n2 and so on, none of which runs.
   *
   * @param kept how many entries of the log they keep for others
   */
  LocalNodes(Path folder, int count, int kept) throws IOException {
    this.folder = folder;
    this.kept = kept;
    List<ServerSocket> taken = new ArrayList<>();
    for (int i = 1; i <= count; i++) {
      ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
      taken.add(socket);
      addresses.add(new Node("n" + i, "127.0.0.1", socket.getLocalPort()));
      databases.add(null);
    }
    for (ServerSocket socket : taken) {
      socket.close();
    }
  }

  @Override
  public void close() {
    for (int i = 0; i < databases.size(); i++) {
      close(i);
    }
  }

  Path data(int node) {
    // Not normalized, like the ./data of the manual.
    return folder.resolve("./data" + node);
  }

  Node address(int node) {
    return addresses.get(node);
  }

  /** Opens a node that was told of some. */
  void open(int node, int... listed) {
    open(node, options(node, listed));
  }

  /** Opens one that never votes. */
  void openReplica(int node, int... listed) {
    open(node, options(node, listed).asReplica());
  }

  private ClusterOptions options(int node, int... listed) {
    List<Node> nodes = IntStream.of(listed).mapToObj(addresses::get).toList();
    return new ClusterOptions(
        data(node),
        addresses.get(node).id(),
        nodes,
        null,
        electionMillis,
        false,
        kept,
        keys.getOrDefault(node, ""),
        zones.getOrDefault(node, ""));
  }

  private void open(int node, ClusterOptions options) {
    SharedLog log = ClusterProvider.joinCluster(options);
    logs.put(node, (RaftLog) log);
    StorageOptions storage = configuration.apply(node, StorageOptions.at(data(node)).sharedBy(log));
    storage = storage.with(storage.operations().withEncryptionKey(options.masterKeys()));
    databases.set(node, opener.apply(new DatabaseOptions(storage, 64 << 20)));
  }

  /** Opens nodes that know each other. */
  void openTogether(int... nodes) {
    List<CompletableFuture<Void>> opening = new ArrayList<>();
    for (int node : nodes) {
      opening.add(CompletableFuture.runAsync(() -> open(node, nodes), Thread::startVirtualThread));
    }
    opening.forEach(CompletableFuture::join);
  }

  void close(int node) {
    Database database = databases.set(node, null);
    if (database != null) {
      database.close();
    }
  }

  Database database(int node) {
    return Objects.requireNonNull(databases.get(node));
  }

  /** The log that a node was opened with. */
  RaftLog log(int node) {
    return Objects.requireNonNull(logs.get(node));
  }

  /** The term that a node is in, by the log that it was opened with. */
  long term(int node) {
    try {
      return log(node).client().division().getInfo().getCurrentTerm();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Has the options of each node changed when it is opened from now on. */
  void configure(BiFunction<Integer, StorageOptions, StorageOptions> change) {
    configuration = change;
  }

  /** Has the engine of each node wrapped when it is opened from now on. */
  void wrapEngines(UnaryOperator<StorageEngine> wrapper) {
    opener =
        options ->
            EmbeddedDatabase.over(wrapper.apply(DatabaseFiles.open(options.storage())), options);
  }

  /** Has nodes opened with another election timeout from now on. */
  void useElectionMillis(int millis) {
    electionMillis = millis;
  }

  /** Has a node opened with a file of master keys from now on. */
  void useKey(int node, Path file) {
    keys.put(node, file.toString());
  }

  /** Has a node opened in a zone from now on. */
  void useZone(int node, String zone) {
    zones.put(node, zone);
  }

  ShardControl shards(int node) {
    return database(node).engine().shards();
  }

  /** What hosts the shards of a node, by the log that it was opened with. */
  RaftShards hosting(int node) {
    return Objects.requireNonNull(log(node).hosting());
  }

  /** The node that leads a shard, as soon as one does. */
  int shardLeader(int shard) {
    int[] found = {-1};
    waitUntil(() -> {
      for (int i = 0; i < databases.size(); i++) {
        if (databases.get(i) != null && address(i).id().equals(shards(i).leader(shard))) {
          found[0] = i;
        }
      }
      return found[0] >= 0;
    });
    return found[0];
  }

  /**
   * Waits until a node sees that shards 0 to {@code count} have leaders and all replicas are open.
   */
  void waitForShards(int node, int count) {
    waitUntil(() -> {
      LockSupport.parkNanos(100_000_000); // Each survey asks all nodes.
      List<ShardReplica> replicas = shards(node).survey();
      return replicas.stream().filter(ShardReplica::leads).count() == count + 1
          && replicas.stream().allMatch(replica -> replica.problem() == null);
    });
  }

  /** The files of a node whose names end so; others may come and go meanwhile. */
  List<Path> files(int node, String ending) {
    List<Path> found = new ArrayList<>();
    find(data(node).toFile(), ending, found);
    return found;
  }

  private static void find(File place, String ending, List<Path> found) {
    File[] entries = place.listFiles();
    if (entries != null) {
      Stream.of(entries).sorted().forEach(entry -> find(entry, ending, found));
    } else if (place.getName().endsWith(ending)) {
      found.add(place.toPath());
    }
  }

  /** What a statement tells besides its result. */
  String warnings(int node, String sql) {
    try (Session session = database(node).connect("me");
        PreparedStatement statement = session.prepare(sql);
        Result result = statement.execute(List.of(), 0, 0)) {
      return result.warnings().toString();
    }
  }

  static void waitUntil(BooleanSupplier condition) {
    long end = System.nanoTime() + PATIENCE_NANOS;
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() > end) {
        throw new AssertionError("it did not come to that");
      }
      LockSupport.parkNanos(5_000_000);
    }
  }

  /** The node that leads, as soon as one does. */
  int leader() {
    int[] found = {-1};
    waitUntil(() -> {
      for (int i = 0; i < databases.size(); i++) {
        Database database = databases.get(i);
        if (database != null && database.engine().mayWrite()) {
          found[0] = i;
        }
      }
      return found[0] >= 0;
    });
    return found[0];
  }

  long run(int node, String sql) {
    try (Session session = database(node).connect("me")) {
      return run(session, sql);
    }
  }

  static long run(Session session, String sql) {
    try (PreparedStatement statement = session.prepare(sql)) {
      return run(statement);
    }
  }

  static long run(PreparedStatement statement) {
    try (Result result = statement.execute(List.of(), 0, 0)) {
      return result.next() instanceof Batch batch
          ? ((LongColumn) batch.column(0)).values()[0]
          : result.updateCount();
    }
  }

  /** Runs a statement on whoever leads; on a busy machine that changes now and then. */
  void write(String sql) {
    while (true) {
      try {
        run(leader(), sql);
        return;
      } catch (DatabaseException e) {
        if (e.state() != SqlState.READ_ONLY_TRANSACTION
            && e.state() != SqlState.SERIALIZATION_FAILURE) {
          throw e;
        }
      }
    }
  }

  void waitForCount(int node, String table, long count) {
    waitUntil(() -> {
      try {
        return run(node, "SELECT COUNT(*) FROM " + table) == count;
      } catch (DatabaseException e) {
        if (e.state() != SqlState.UNDEFINED_TABLE) {
          throw e;
        }
        return false;
      }
    });
  }
}
