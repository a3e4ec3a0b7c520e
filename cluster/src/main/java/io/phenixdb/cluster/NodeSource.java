package io.phenixdb.cluster;

import io.phenixdb.storage.engine.SharedLog;
import io.phenixdb.storage.runtime.protocol.Since;
import java.io.IOException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * An open database that is kept by a cluster, as {@link NodeService} shows it to other nodes.
 *
 * @param inUse which entries the others need
 * @param database gives backups and files
 * @param left whether the node has been removed
 * @param leave called at another node's request
 */
record NodeSource(
    Membership membership,
    LogClient log,
    EntriesInUse inUse,
    SharedLog.Reader database,
    BooleanSupplier left,
    Runnable leave) {
  private static final int CATCH_UP_SECONDS = 10;

  /** What the node tells of itself. */
  NodeStatus status(boolean hasDatabase) {
    boolean follows = !left.getAsBoolean();
    NodeList nodes = membership.nodes();
    long term = -1;
    try {
      RaftServer.Division division = log.division();
      follows &= !division.getInfo().getLifeCycleState().isClosingOrClosed();
      nodes = membership.nodes(division.getRaftConf());
      term = log.term();
    } catch (IOException e) {
      follows = false;
    }
    return new NodeStatus(
        hasDatabase,
        membership.clusterId().toString(),
        membership.options().nodeId(),
        follows,
        membership.options().replica(),
        nodes,
        NodeStatus.VERSION,
        term,
        Since.CURRENT);
  }

  /**
   * Up to which entry the database has everything, with everything that any node has acknowledged.
   * A copy that lacked some of it would let a node lead that lacks it, too.
   *
   * @throws IOException while there is no leader, unless the cluster has only just begun
   */
  TermIndex position() throws IOException {
    RaftServer.Division division = log.division();
    if (division.getRaftLog().getLastEntryTermIndex() != null) {
      try {
        log.catchUp().orTimeout(CATCH_UP_SECONDS, TimeUnit.SECONDS).join();
      } catch (CompletionException e) {
        throw new IOException("the cluster has no leader at the moment", e);
      }
    }
    TermIndex applied = division.getStateMachine().getLastAppliedTermIndex();
    return applied == null ? TermIndex.valueOf(0, -1) : applied;
  }
}
