package io.phenixdb.tests.script;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.storage.engine.SharedLog;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.shard.replication.ClusterOptions;
import io.phenixdb.storage.shard.replication.ClusterOptions.Node;
import io.phenixdb.storage.shard.replication.ClusterProvider;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** A new cluster in this process and in a temporary folder. Closed by its user. */
public final class ThreeNodes implements AutoCloseable {
  /** Long enough that a busy machine causes no failover. */
  private static final int ELECTION_MILLIS = 2_000;

  private final Path folder;
  private final List<Database> databases;

  /** Starts the nodes. */
  public ThreeNodes() {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    List<Node> nodes;
    try (ServerSocket a = new ServerSocket(0, 1, loopback);
        ServerSocket b = new ServerSocket(0, 1, loopback);
        ServerSocket c = new ServerSocket(0, 1, loopback)) {
      folder = Files.createTempDirectory("phenix-nodes");
      nodes =
          Stream.of(a, b, c)
              .map(ServerSocket::getLocalPort)
              .map(port -> new Node("n" + port, "127.0.0.1", port))
              .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    List<CompletableFuture<Database>> opening =
        nodes.stream()
            .map(node ->
                CompletableFuture.supplyAsync(() -> open(node, nodes), Thread.ofPlatform()::start))
            .toList();
    databases = opening.stream().map(CompletableFuture::join).toList();
  }

  private Database open(Node node, List<Node> nodes) {
    Path directory = folder.resolve(node.id());
    SharedLog log =
        ClusterProvider.joinCluster(
            new ClusterOptions(directory, node.id(), nodes, null, ELECTION_MILLIS));
    return EmbeddedDatabase.open(
        new DatabaseOptions(StorageOptions.at(directory).sharedBy(log), 256 << 20));
  }

  /** The leader of shard 0, as soon as there is one. */
  public Database leader() {
    while (!Thread.currentThread().isInterrupted()) {
      for (Database database : databases) {
        if (database.engine().mayWrite()) {
          return database;
        }
      }
      LockSupport.parkNanos(5_000_000);
    }
    throw new AssertionError("no leader was elected");
  }

  @Override
  public void close() throws IOException {
    CompletableFuture.allOf(
            databases.stream()
                .map(database ->
                    CompletableFuture.runAsync(database::close, Thread.ofPlatform()::start))
                .toArray(CompletableFuture[]::new))
        .join();
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }
}
