package io.phenixdb.cluster;

import io.phenixdb.cluster.DatabaseCopy.Source;
import io.phenixdb.storage.catalog.Sharding;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.manifest.ManifestFile;
import io.phenixdb.storage.runtime.file.FileTrees;
import io.phenixdb.storage.shard.replication.ClusterOptions;
import io.phenixdb.storage.shard.replication.ClusterOptions.Node;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings a node that belongs to no cluster into one, or begins one:
 *
 * <ol>
 *   <li>If another node is in a cluster, its database is copied here and this node joins.
 *   <li>If none is, and all answer, the one that has a database begins a cluster with it; when none
 *       has, the first in the list begins one with a new database.
 *   <li>Otherwise it waits: for the others to answer, or for one of them to begin.
 * </ol>
 *
 * <p>A {@link DatabaseCopy} is put together in {@code cluster/copy}, which is deleted last: when it
 * is there at a start, {@link #clearInterrupted} takes away what is not whole.
 */
final class Joining {
  private static final Logger LOGGER = LoggerFactory.getLogger(Joining.class);

  /** Where a copy is put together. */
  static final String COPY = "copy";

  /**
   * Folders that outlast a database: other shards, and the temporary files of running statements.
   */
  private static final Set<String> KEPT = Set.of(Membership.FOLDER, Sharding.FOLDER, "tmp");

  private static final long PAUSE_NANOS = 300_000_000;
  private static final int ROUNDS_A_REPORT = 30;

  private final ClusterOptions options;
  private final NodeServer server;
  private final Path data;

  Joining(ClusterOptions options, NodeServer server) {
    this.options = options;
    this.server = server;
    this.data = options.directory();
  }

  Membership run() throws IOException {
    ReplicaSite site = ReplicaSite.first(options);
    boolean stale = Files.exists(data.resolve(Membership.FOLDER).resolve(Membership.STALE));
    for (int round = 0; ; round++) {
      List<Source> answers = DatabaseCopy.ask(options.others(), site);
      boolean hasDatabase = Files.exists(data.resolve(ManifestFile.NAME));
      List<Source> members =
          answers.stream().filter(answer -> !answer.status().clusterId().isEmpty()).toList();
      if (hasDatabase && !stale && !members.isEmpty()) {
        throw foreign(members.getFirst().node());
      }
      Membership joined = new DatabaseCopy(site, server).fromAny(members, () -> {});
      if (joined != null) {
        return joined;
      }
      if (!stale && members.isEmpty() && mayBegin(answers, hasDatabase)) {
        options.requireOdd();
        return new Membership(
            site, UUID.randomUUID(), new NodeList(options.nodes()), null, server, null);
      }
      if (round % ROUNDS_A_REPORT == 0) {
        report(answers);
      }
      LockSupport.parkNanos(PAUSE_NANOS);
      if (Thread.interrupted()) {
        throw new DatabaseException(SqlState.SHUTTING_DOWN, "the node was stopped as it waited");
      }
    }
  }

  private boolean mayBegin(List<Source> answers, boolean hasDatabase) {
    if (options.replica() || answers.size() < options.others().size()) {
      return false; // Who does not answer may know of a cluster.
    }
    boolean otherDatabase = false;
    for (Source answer : answers) {
      if (hasDatabase && answer.status().hasDatabase()) {
        throw foreign(answer.node());
      }
      otherDatabase |= answer.status().hasDatabase();
    }
    boolean first = options.nodes().getFirst().id().equals(options.nodeId());
    return hasDatabase || (first && !otherDatabase);
  }

  private DatabaseException foreign(Node other) {
    return new DatabaseException(
        SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
        "node "
            + other.id()
            + " has another database than the one in "
            + data
            + "; give this node a new folder, and it copies that of the cluster");
  }

  private void report(List<Source> answers) {
    List<Node> answering = answers.stream().map(Source::node).toList();
    List<String> silent =
        options.others().stream()
            .filter(node -> !answering.contains(node))
            .map(node -> node.id() + " (" + node.address() + ")")
            .toList();
    if (silent.isEmpty()) {
      LOGGER.info("waiting for another node to begin the cluster");
    } else {
      LOGGER.info("waiting for an answer of node {}", String.join(", ", silent));
    }
  }

  /**
   * Deletes what an interrupted copy has left. A database with a manifest is whole: the old one,
   * which stays until another is there to take its place, or the new one.
   */
  static void clearInterrupted(Path data) throws IOException {
    Path copy = data.resolve(Membership.FOLDER).resolve(COPY);
    if (!Files.exists(copy)) {
      return;
    }
    if (!Files.exists(data.resolve(ManifestFile.NAME))) {
      clearDatabase(data);
    }
    FileTrees.delete(copy);
  }

  /** Deletes what there is of a database that is not whole, or no longer wanted. */
  static void clearDatabase(Path data) throws IOException {
    Files.deleteIfExists(data.resolve(ManifestFile.NAME));
    for (Path entry : entries(data)) {
      String name = entry.getFileName().toString();
      if (!KEPT.contains(name) && !name.startsWith("settings.")) {
        FileTrees.delete(entry);
      }
    }
  }

  /**
   * Deletes the log of a node whose database is to be replaced. What it has promised in votes is
   * forgotten with that: it votes again only after a copy, which it gets from a cluster whose
   * leader most nodes have followed in the meantime.
   */
  static void forgetLog(Path data) throws IOException {
    for (Path entry : entries(data.resolve(Membership.FOLDER))) {
      if (!entry.endsWith(COPY) && Files.isDirectory(entry)) {
        FileTrees.delete(entry);
      }
    }
  }

  private static List<Path> entries(Path folder) throws IOException {
    try (Stream<Path> all = Files.list(folder)) {
      return all.toList();
    }
  }
}
