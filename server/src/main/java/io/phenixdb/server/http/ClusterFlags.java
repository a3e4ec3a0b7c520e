package io.phenixdb.server.http;

import io.phenixdb.executor.connection.forwarding.ForwardingDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.server.enrol.Enrolment;
import io.phenixdb.storage.database.DatabaseFiles;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.shard.replication.ClusterOptions;
import io.phenixdb.storage.shard.replication.ClusterOptions.Node;
import io.phenixdb.storage.shard.replication.ClusterProvider;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The command-line options that make a server a node of a cluster. */
final class ClusterFlags {
  @Option(
      names = "--node-id",
      paramLabel = "ID",
      description = "which of the nodes in --cluster-peers this server is")
  private @Nullable String nodeId;

  @Option(
      names = "--cluster-peers",
      paramLabel = "NODES",
      description =
          "the nodes that begin a cluster, the same on each, and the ports where they talk to each"
              + " other: 1=host:7001,2=host:7001,3=host:7001; later on this one and any of the others")
  private @Nullable String peers;

  @Option(
      names = "--cluster-role",
      paramLabel = "ROLE",
      defaultValue = "voter",
      description =
          "voter, or replica: this node copies the database and answers queries, but never votes or"
              + " leads (default: ${DEFAULT-VALUE})")
  private String role = "voter";

  @Option(
      names = "--zone",
      paramLabel = "NAME",
      description =
          "the rack or availability zone of this node; a shard's voters lie in different zones")
  private String zone = "";

  @Option(
      names = "--cluster-certificate",
      paramLabel = "FILE",
      description = "PEM file with this node's certificate, for the other nodes")
  private @Nullable Path certificate;

  @Option(names = "--cluster-key", paramLabel = "FILE", description = "PEM file with its key")
  private @Nullable Path key;

  @Option(
      names = "--cluster-ca",
      paramLabel = "FILE",
      description = "PEM file of the authority that has signed the certificates of all nodes")
  private @Nullable Path authority;

  @Option(
      names = "--cluster-secret-file",
      paramLabel = "FILE",
      description =
          "file with the join secret, by which this node gets its certificate from the cluster")
  private @Nullable Path secretFile;

  @Option(
      names = "--cluster-enrol-offset",
      paramLabel = "N",
      defaultValue = "100",
      description =
          "nodes enrol at their port in --cluster-peers plus N (default: ${DEFAULT-VALUE})")
  private int enrolOffset;

  @Option(
      names = "--cluster-plain",
      description =
          "let nodes talk without TLS: whoever reaches their ports can read and change everything")
  private boolean plain;

  @Option(
      names = "--election-timeout-ms",
      defaultValue = "" + ClusterOptions.DEFAULT_ELECTION_MILLIS,
      description =
          "how long nothing is heard of a leader until another one is elected, up to twice as long"
              + " by chance (default: ${DEFAULT-VALUE})")
  private int electionMillis;

  @Option(
      names = "--cluster-kept-entries",
      defaultValue = "" + ClusterOptions.DEFAULT_KEPT_ENTRIES,
      description =
          "entries of the log that are kept for nodes that are away; one that lacks older ones"
              + " copies the database (default: ${DEFAULT-VALUE})")
  private int keptEntries;

  @Option(
      names = "--forward-writes",
      description =
          "pass writes on to the leader while this node follows, instead of refusing them")
  private boolean forwardWrites;

  /** The database as the clients of this server see it. */
  Database forClients(Database node) {
    return forwardWrites ? new ForwardingDatabase(node) : node;
  }

  /**
   * Starts enrolment; null without a join secret. The caller closes it.
   *
   * @throws IllegalArgumentException when options are missing or contradict each other
   */
  @Nullable Enrolment enrolment(StorageOptions alone) {
    if (secretFile == null) {
      return null;
    }
    Path directory = alone.directory();
    if (nodeId == null || peers == null || directory == null || plain || tls() != null) {
      throw new IllegalArgumentException(
          "--cluster-secret-file needs --node-id, --cluster-peers and a directory in --data,"
              + " and takes the place of --cluster-certificate and --cluster-plain");
    }
    List<Node> nodes =
        ClusterOptions.parse(peers).stream()
            .map(node -> new Node(node.id(), node.host(), node.port() + enrolOffset))
            .toList();
    return Enrolment.listen(
        new Enrolment.Options(directory.resolve("cluster"), nodeId, nodes, secret(secretFile)),
        alone.clock());
  }

  private static String secret(Path file) {
    try {
      return Files.readString(file).replace("\uFEFF", "").strip();
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "cannot read the join secret: " + file + " is not a readable file of UTF-8 text", e);
    }
  }

  /**
   * The storage of this node, once it has a database or is to create one; the same when there is no
   * cluster.
   *
   * @throws IllegalArgumentException when options are missing
   */
  StorageOptions join(StorageOptions alone, @Nullable Enrolment enrolment)
      throws InterruptedException {
    if (nodeId == null && peers == null && !forwardWrites && zone.isEmpty()) {
      return alone;
    }
    if (nodeId == null || peers == null) {
      throw new IllegalArgumentException(
          "a node of a cluster needs both --node-id and --cluster-peers");
    }
    List<Node> nodes = ClusterOptions.parse(peers);
    ClusterOptions.Tls tls = enrolment == null ? tls() : enrolment.certify();
    if (tls == null && !plain && !nodes.stream().allMatch(ClusterFlags::isLocal)) {
      throw new IllegalArgumentException(
          "nodes on several machines need --cluster-secret-file, or --cluster-certificate, --cluster-key and --cluster-ca, or"
              + " --cluster-plain where only they can reach each other's ports");
    }
    Path directory = alone.directory();
    if (directory == null) {
      throw new IllegalArgumentException("the database of a cluster needs a directory in --data");
    }
    ClusterOptions options =
        new ClusterOptions(
            directory,
            nodeId,
            nodes,
            tls,
            electionMillis,
            isReplica(),
            keptEntries,
            DatabaseFiles.masterKeys(alone, directory),
            zone);
    return alone.sharedBy(ClusterProvider.joinCluster(options));
  }

  private boolean isReplica() {
    return switch (role) {
      case "voter" -> false;
      case "replica" -> true;
      default ->
          throw new IllegalArgumentException(
              "--cluster-role is voter or replica, not '" + role + "'");
    };
  }

  private ClusterOptions.@Nullable Tls tls() {
    if (key == null && certificate == null && authority == null) {
      return null;
    }
    if (key == null || certificate == null || authority == null) {
      throw new IllegalArgumentException(
          "--cluster-certificate, --cluster-key and --cluster-ca go together");
    }
    return new ClusterOptions.Tls(key, certificate, authority);
  }

  private static boolean isLocal(Node node) {
    try {
      return InetAddress.getByName(node.host()).isLoopbackAddress();
    } catch (UnknownHostException e) {
      return false;
    }
  }
}
