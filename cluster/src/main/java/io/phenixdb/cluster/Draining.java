package io.phenixdb.cluster;

import io.phenixdb.storage.engine.SharedLog.Progress;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import org.apache.ratis.protocol.RaftPeerId;

/** Lets another node lead in place of this one, without an election's pause. Stateless. */
final class Draining {
  private static final int HAND_OVER_MILLIS = 10_000;

  private Draining() {}

  /**
   * Returns when a node does not lead; called where one does.
   *
   * @param others how far they are
   * @throws DatabaseException 42704 for an unknown node, 55000 when no other one can lead
   */
  static void drain(String id, LogClient log, NodeList nodes, List<Progress> others)
      throws IOException {
    nodes.require(id);
    if (!id.equals(log.self().toString())) {
      return;
    }
    List<Progress> able =
        others.stream()
            .filter(Progress::isStreaming)
            .filter(other -> nodes.nodes().contains(nodes.find(other.id())))
            .sorted(
                Comparator.comparingLong(Progress::lagEntries)
                    .thenComparingLong(Progress::silentMillis))
            .toList();
    for (Progress other : able) {
      var handed = log.handOver(RaftPeerId.valueOf(other.id()), HAND_OVER_MILLIS);
      if (handed.handle(LogClient::refusal).join() == null) {
        return;
      }
    }
    if (log.division().getInfo().isLeader()) {
      throw new DatabaseException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "node "
              + id
              + " remains the leader, because no other node can take over; see sys.replication");
    }
  }
}
