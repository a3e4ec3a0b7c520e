package io.phenixdb.storage.shard.distributed;

import static java.util.stream.Collectors.groupingBy;

import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.table.TableStore;
import io.phenixdb.storage.transaction.BranchOperations.Snapshot;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Asks each node once for the versions of some tables on the shards that it leads, so that a cache
 * is validated without a branch on every shard. Thread-safe.
 */
record TableVersions(ClusterNode node) {
  private static final int REVISION = 4;
  private static final String NO_LEADER = "";

  /** As {@link io.phenixdb.storage.transaction.ShardAccess#tableVersions}. */
  Map<Integer, long[]> ask(Snapshot snapshot, int[] shards, long[] tableIds) {
    Map<String, List<Integer>> byLeader =
        Arrays.stream(shards)
            .boxed()
            .collect(
                groupingBy(
                    shard -> Objects.requireNonNullElse(node.nodes().leader(shard), NO_LEADER)));
    Map<Integer, long[]> versions = new HashMap<>();
    byLeader.forEach((leader, led) -> {
      if (leader.equals(node.nodes().self())
          || (!leader.equals(NO_LEADER) && node.rpc().revisionOf(leader) >= REVISION)) {
        int[] asked = led.stream().mapToInt(Integer::intValue).toArray();
        List<long[]> answers = tryAsk(leader, snapshot, asked, tableIds);
        for (int i = 0; i < answers.size(); i++) {
          versions.put(asked[i], answers.get(i));
        }
      }
    });
    return versions;
  }

  /** Empty after a failure: a branch finds the new leader, or reports the error. */
  private List<long[]> tryAsk(String leader, Snapshot snapshot, int[] shards, long[] tableIds) {
    try {
      return node.peers().ask(leader, peer -> peer.tableVersions(snapshot, shards, tableIds));
    } catch (DatabaseException e) {
      if (e.state() == SqlState.QUERY_CANCELED) {
        throw e;
      }
      return List.of();
    }
  }

  /** The versions on one shard, once its leader has every commit of the snapshot. */
  static long[] at(ShardParticipant leader, Snapshot snapshot, long[] tableIds) {
    leader.awaitSnapshot(snapshot.timestamp(), leader.term());
    var _ = leader.catalogOf(snapshot);
    return Arrays.stream(tableIds)
        .map(id ->
            leader.state().table(id) instanceof TableStore store
                ? store.versionAt(snapshot.timestamp())
                : TableReader.NO_VERSION)
        .toArray();
  }
}
