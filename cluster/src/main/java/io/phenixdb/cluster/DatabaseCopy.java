package io.phenixdb.cluster;

import io.phenixdb.cluster.rpc.RpcNode;
import io.phenixdb.storage.database.backup.BackupRestore;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.manifest.DurableFiles;
import io.phenixdb.storage.log.manifest.ManifestFile;
import io.phenixdb.storage.runtime.file.FileTrees;
import io.phenixdb.storage.runtime.file.LocalDisk;
import io.phenixdb.storage.runtime.file.PrivateFiles;
import io.phenixdb.storage.shard.replication.ClusterOptions;
import io.phenixdb.storage.shard.replication.ClusterOptions.Node;
import io.phenixdb.storage.tier.encryption.KeyHandover;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Puts the database of another node in the place of this node's, if it has one:
 *
 * <ol>
 *   <li>A backup is fetched into {@code cluster/copy}, and restored there.
 *   <li>The old database is marked as stale, and deleted with its log.
 *   <li>The new one is moved into the directory, its manifest last; then the mark goes.
 * </ol>
 *
 * <p>{@link Joining#clearInterrupted} takes away what a crash has left. Confined to one thread.
 */
final class DatabaseCopy {
  private static final Logger LOGGER = LoggerFactory.getLogger(DatabaseCopy.class);

  /** A file beside a backup with the state of commits across shards; it belongs to the copy. */
  private static final String DISTRIBUTED_COMMITS = "distributed-commits";

  private final ReplicaSite site;
  private final ClusterOptions options;
  private final @Nullable NodeServer server;
  private final Path data;
  private final Path own;
  private final Path copy;
  private final KeyHandover keys;
  private @Nullable LogReservation reservation;

  /** A node that answers. */
  record Source(Node node, NodeStatus status) {}

  /**
   * A copy for a node.
   *
   * @param server what listens for it already, or null
   */
  DatabaseCopy(ReplicaSite site, @Nullable NodeServer server) {
    this.site = site;
    this.options = site.options();
    this.server = server;
    this.data = options.directory();
    this.own = data.resolve(Membership.FOLDER);
    this.copy = own.resolve(Joining.COPY);
    this.keys = new KeyHandover(new LocalDisk(), data, options.masterKeys());
  }

  /** Those of some nodes that answer; 0A000 if one of them is older than the previous release. */
  static List<Source> ask(List<Node> nodes, ReplicaSite site) {
    List<Source> answers = new ArrayList<>();
    for (Node node : nodes) {
      try (PeerClient client = site.connect(node)) {
        if (client.status() instanceof NodeStatus status) {
          RpcNode.requireSupported("node " + node.id(), status.revision());
          answers.add(new Source(node, status));
        }
      }
    }
    return answers;
  }

  /**
   * Copies from the first of some nodes of a cluster that can give its database.
   *
   * @param release called before the old database is touched
   * @return null when none could, and nothing has changed
   * @throws DatabaseException 0A000 when all of them run newer releases
   */
  @Nullable Membership fromAny(List<Source> sources, Runnable release) throws IOException {
    List<Source> known = sources.stream().filter(source -> !source.status().isNewer()).toList();
    if (known.isEmpty() && !sources.isEmpty()) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "node "
              + sources.getFirst().node().id()
              + " speaks version "
              + sources.getFirst().status().version()
              + " of what nodes exchange, this release up to "
              + NodeStatus.VERSION
              + "; start this node with a newer release");
    }
    Membership joined = null;
    try {
      for (int i = 0; i < known.size() && joined == null; i++) {
        joined = from(known.get(i), release);
      }
      return joined;
    } finally {
      if (joined == null && reservation != null) {
        reservation.close();
      }
    }
  }

  private @Nullable Membership from(Source source, Runnable release) throws IOException {
    Node node = source.node();
    String what = site.shard() == 0 ? "the database" : site.group();
    LOGGER.info("copying {} of node {} ({})", what, node.id(), node.address());
    FileTrees.delete(copy);
    PrivateFiles.createFolders(copy);
    Path restored = copy.resolve("database");
    Membership.Joined joined;
    try {
      joined = fetch(source, restored);
    } catch (IOException e) {
      LOGGER.warn("node {} did not send its database: {}", node.id(), e.getMessage());
      FileTrees.delete(copy);
      return null;
    }
    release.run();
    install(restored, joined);
    LOGGER.info("{} of node {} has been copied", what, node.id());
    return new Membership(
        site, joined.clusterId(), joined.nodes(), joined.copied(), server, reservation);
  }

  private Membership.Joined fetch(Source source, Path restored) throws IOException {
    Path backup = copy.resolve("backup");
    try (PeerClient client = site.connect(source.node())) {
      PeerClient.Copied copied =
          client.copyTo(backup, index -> reserve(source.status().nodes(), index));
      // Not before: it is to be no older than the copy.
      NodeStatus status = client.status();
      if (status == null || !status.clusterId().equals(source.status().clusterId())) {
        throw new IOException("it does not answer any more");
      }
      restore(backup, copied.keys().array(), restored);
      UUID clusterId = UUID.fromString(source.status().clusterId());
      return new Membership.Joined(clusterId, copied.index(), status.nodes());
    }
  }

  private void restore(Path backup, byte[] given, Path restored) throws IOException {
    try {
      if (site.host() instanceof ShardHost host) {
        host.engines().restore(backup, restored);
      } else {
        BackupRestore.restore(
            keys.take(backup, given),
            new BackupRestore.Request(backup, restored, List.of(), null),
            (done, total) -> {},
            BackupRestore.Extent.FIRST_SHARD);
      }
      Path commits = backup.resolve(DISTRIBUTED_COMMITS);
      if (Files.exists(commits)) {
        DurableFiles.replace(
            new LocalDisk(), restored.resolve(DISTRIBUTED_COMMITS), Files.readAllBytes(commits));
      }
    } catch (DatabaseException e) {
      if (e.state() == SqlState.DATA_CORRUPTED) {
        throw new IOException(e.getMessage(), e); // Another node may have a whole one.
      }
      throw e;
    }
  }

  private void reserve(NodeList nodes, TermIndex copied) {
    if (reservation != null) {
      reservation.close(); // Of a copy that was not completed.
    }
    reservation = new LogReservation(site, nodes, copied.getIndex() + 1);
  }

  private void install(Path restored, Membership.Joined joined) throws IOException {
    LocalDisk disk = new LocalDisk();
    DurableFiles.replace(disk, own.resolve(Membership.STALE), new byte[0]);
    Joining.forgetLog(data);
    Joining.clearDatabase(data);
    joined.write(data);
    for (Path entry : disk.entries(restored)) {
      if (!entry.endsWith(ManifestFile.NAME)) {
        Files.move(entry, data.resolve(entry.getFileName().toString()));
      }
    }
    // Last: without it there is no database yet.
    Files.move(
        restored.resolve(ManifestFile.NAME),
        data.resolve(ManifestFile.NAME),
        StandardCopyOption.ATOMIC_MOVE);
    disk.syncFolder(data);
    FileTrees.delete(copy);
    Files.delete(own.resolve(Membership.STALE));
    disk.syncFolder(own);
    keys.finish(data);
  }
}
