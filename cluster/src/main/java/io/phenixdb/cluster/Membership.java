package io.phenixdb.cluster;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.manifest.DatabaseDirectory;
import io.phenixdb.storage.log.manifest.DurableFiles;
import io.phenixdb.storage.log.manifest.ManifestFile;
import io.phenixdb.storage.runtime.file.LocalDisk;
import io.phenixdb.storage.runtime.file.PrivateFiles;
import io.phenixdb.storage.shard.replication.ClusterOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;

/**
 * Which cluster a node belongs to, as the folder {@value #FOLDER} of its database tells:
 *
 * <ul>
 *   <li>a folder named by the cluster's id: Ratis's log;
 *   <li>{@value #JOINED}, before there is one: the id, and the entry up to which the database was
 *       copied from another node;
 *   <li>{@value #STALE}: the database is so old that a copy has to take its place.
 * </ul>
 *
 * @param clusterId the Raft group: the cluster for shard 0, else see {@link ShardHost#groupId}
 * @param nodes it had when this node came to it; once there is a log, that tells
 * @param copied the entry up to which a copied database has everything, null for none
 * @param server what listens already, or null when the log is to be opened with the database
 * @param reservation of the entries behind a copy that was just made, or null
 */
record Membership(
    ReplicaSite site,
    UUID clusterId,
    NodeList nodes,
    @Nullable TermIndex copied,
    @Nullable NodeServer server,
    @Nullable LogReservation reservation) {
  static final String FOLDER = DatabaseDirectory.CLUSTER;
  static final String JOINED = "JOINED";
  static final String STALE = "STALE";

  ClusterOptions options() {
    return site.options();
  }

  /**
   * The nodes according to the log, or to the source of the database copy if the entry precedes
   * that copy.
   */
  NodeList nodes(RaftConfiguration log) {
    long since = copied == null ? -1 : copied.getIndex();
    return log.getLogEntryIndex() > since ? NodeList.of(log) : nodes;
  }

  /** Where Ratis has the log. */
  Path logFolder() {
    return options().directory().resolve(FOLDER).resolve(clusterId.toString());
  }

  /** Ratis creates its files by the umask. Until this call, only the directory protects them. */
  void restrictLogFiles() {
    PrivateFiles.restrictAll(logFolder());
  }

  /** What the log begins with here. A replica is one from the start, also before it is added. */
  NodeList begun() {
    return options().replica() && !nodes.contains(options().nodeId())
        ? nodes.with(options().self())
        : nodes;
  }

  /** What a node was part of before it was opened, or null. */
  static @Nullable Membership found(ReplicaSite site) throws IOException {
    ClusterOptions options = site.options();
    Path folder = options.directory().resolve(FOLDER);
    boolean whole =
        Files.exists(options.directory().resolve(ManifestFile.NAME))
            && Files.isDirectory(folder)
            && !Files.exists(folder.resolve(STALE));
    if (!whole) {
      return null;
    }
    List<Path> entries;
    try (Stream<Path> all = Files.list(folder)) {
      entries = all.toList();
    }
    Path file = folder.resolve(JOINED);
    Joined joined = Files.exists(file) ? Joined.read(file, options) : null;
    TermIndex copied = joined == null ? null : joined.copied();
    NodeList nodes = joined == null ? new NodeList(options.nodes()) : joined.nodes();
    for (Path entry : entries) {
      UUID id = id(entry.getFileName().toString());
      if (id != null) {
        return new Membership(site, id, nodes, copied, null, null);
      }
    }
    return joined == null
        ? null
        : new Membership(site, joined.clusterId(), nodes, copied, null, null);
  }

  /** What {@link #JOINED} holds, in words between spaces. */
  record Joined(UUID clusterId, TermIndex copied, NodeList nodes) {
    /** Raises XX001 if the file is damaged. */
    static Joined read(Path file, ClusterOptions options) throws IOException {
      String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
      try {
        return of(text, options);
      } catch (IllegalArgumentException | IndexOutOfBoundsException | DatabaseException e) {
        throw new DatabaseException(SqlState.DATA_CORRUPTED, file + " is damaged", e);
      }
    }

    /** Earlier releases wrote no nodes: they were for ever those that each was started with. */
    static Joined of(String text, ClusterOptions options) {
      String[] words = text.strip().split(" ", 4);
      return new Joined(
          UUID.fromString(words[0]),
          TermIndex.valueOf(Long.parseLong(words[1]), Long.parseLong(words[2])),
          words.length > 3 ? NodeList.parse(words[3]) : new NodeList(options.nodes()));
    }

    /** Writes the file into the directory of a database. */
    void write(Path directory) throws IOException {
      LocalDisk disk = new LocalDisk();
      Path folder = PrivateFiles.createFolders(directory.resolve(FOLDER));
      DurableFiles.replace(
          disk, folder.resolve(JOINED), toString().getBytes(StandardCharsets.UTF_8));
      disk.syncFolder(directory);
    }

    @Override
    public String toString() {
      return clusterId + " " + copied.getTerm() + " " + copied.getIndex() + " " + nodes.toText();
    }
  }

  private static @Nullable UUID id(String name) {
    try {
      return UUID.fromString(name);
    } catch (IllegalArgumentException e) {
      return null;
    }
  }

  /** An entry, as its term and its index. */
  static TermIndex parse(String text) {
    String[] words = text.strip().split(" ", -1);
    return TermIndex.valueOf(Long.parseLong(words[0]), Long.parseLong(words[1]));
  }

  /** When this node is started again, a copy takes the place of its database. */
  void copyAgain() {
    try {
      PrivateFiles.createFile(options().directory().resolve(FOLDER).resolve(STALE));
    } catch (IOException e) {
      throw new DatabaseException(
          SqlState.IO_ERROR, "cannot note that the database is to be copied: " + e.getMessage(), e);
    }
  }
}
