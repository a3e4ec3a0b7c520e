package io.phenixdb.storage.shard.distributed;

import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.transaction.KeyProbing;
import io.phenixdb.storage.transaction.KeyTraces;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Asks the leaders of shards whether new values of a unique key are free. It needs no transaction
 * there, and one request to a node serves all its shards and many sessions. Thread-safe.
 */
final class KeyProbes implements KeyProbing {
  private final ClusterNode node;
  private final RequestBatches<String, Probe, Boolean> requests;

  /** Some values of a table's key, on some shards. */
  record Probe(long catalogVersion, long tableId, int key, List<Integer> shards, Batch values) {}

  KeyProbes(ClusterNode node) {
    this.node = node;
    this.requests =
        new RequestBatches<>(
            node.threads(),
            (leader, probes) ->
                new ArrayList<>(node.peers().ask(leader, peer -> peer.areKeysFree(probes))));
  }

  @Override
  public boolean areFree(long catalogVersion, long tableId, int key, Batch values, int[] shards) {
    Map<String, List<Integer>> byLeader = new HashMap<>();
    for (int shard : shards) {
      String leader = node.nodes().leader(shard);
      if (leader == null) {
        return false;
      }
      byLeader.computeIfAbsent(leader, _ -> new ArrayList<>()).add(shard);
    }
    List<Integer> local = byLeader.remove(node.nodes().self());
    List<CompletableFuture<@Nullable Boolean>> answers = new ArrayList<>();
    byLeader.forEach((leader, led) ->
        answers.add(requests.submit(leader, new Probe(catalogVersion, tableId, key, led, values))));
    return (local == null || answer(new Probe(catalogVersion, tableId, key, local, values)))
        && answers.stream().allMatch(answer -> Boolean.TRUE.equals(RequestBatches.await(answer)));
  }

  /** Whether this node leads the shards of a probe, and they have no trace of its values. */
  boolean answer(Probe probe) {
    for (int shard : probe.shards) {
      if (node.participant(shard) instanceof ShardParticipant leader) {
        var _ = leader.holdsLease(); // Expired leases are renewed side by side.
      }
    }
    return probe.shards.stream()
        .allMatch(shard ->
            node.participant(shard) instanceof ShardParticipant leader && isFree(probe, leader));
  }

  private static boolean isFree(Probe probe, ShardParticipant leader) {
    if (!leader.awaitLease()) {
      return false;
    }
    CatalogVersion catalog = leader.state().published().catalog();
    return !leader.isReceivingRows()
        && catalog.version() == probe.catalogVersion
        && catalog.table(probe.tableId) instanceof TableDefinition table
        && !new KeyTraces(leader.system(), table, probe.key).existFor(probe.values);
  }
}
