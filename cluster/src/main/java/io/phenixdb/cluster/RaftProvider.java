package io.phenixdb.cluster;

import io.phenixdb.storage.engine.SharedLog;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.file.FileTrees;
import io.phenixdb.storage.runtime.file.PrivateFiles;
import io.phenixdb.storage.shard.replication.ClusterOptions;
import io.phenixdb.storage.shard.replication.ClusterProvider;
import java.io.IOException;
import java.nio.file.Files;

/** Clusters over Apache Ratis. */
public final class RaftProvider implements ClusterProvider {
  @Override
  public SharedLog join(ClusterOptions options) {
    try {
      // A node that is too old must be noticed before this release changes any file.
      var _ = DatabaseCopy.ask(options.others(), ReplicaSite.first(options));
      FileTrees.delete(NodeService.outgoing(options.directory())); // Left by a crash.
      return new RaftLog(membership(ReplicaSite.first(options)), new Recovery.Past());
    } catch (IOException e) {
      throw new DatabaseException(
          SqlState.IO_ERROR, "node " + options.nodeId() + " cannot join: " + e.getMessage(), e);
    }
  }

  /** Returns when the node has a database of a cluster, or is to begin one. */
  static Membership membership(ReplicaSite site) throws IOException {
    ClusterOptions options = site.options();
    PrivateFiles.createFolders(options.directory().resolve(Membership.FOLDER));
    Joining.clearInterrupted(options.directory());
    Membership known = Membership.found(site);
    if (known == null && site.shard() > 0) {
      throw new IOException("the replica of " + site.group() + " is incomplete");
    }
    return known == null ? joined(options) : known;
  }

  private static Membership joined(ClusterOptions options) throws IOException {
    Joining.forgetLog(options.directory());
    NodeServer server = NodeServer.start(options, null);
    try {
      return new Joining(options, server).run();
    } catch (IOException | RuntimeException | Error e) {
      server.close();
      throw e;
    }
  }

  @Override
  public void warmUp() throws IOException {
    try (RaftWarmUp group = new RaftWarmUp(Files.createTempDirectory("phenix-warm-up"))) {
      group.run();
    }
  }
}
