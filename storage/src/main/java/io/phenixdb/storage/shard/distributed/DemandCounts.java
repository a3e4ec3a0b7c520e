package io.phenixdb.storage.shard.distributed;

import io.phenixdb.storage.engine.report.ShardDemand;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/** Counts the {@link ShardDemand} of this node for each group. Thread-safe. */
final class DemandCounts {
  /** Sending so many rows costs about as much as one request. */
  private static final int ROWS_PER_REQUEST = 100;

  private final ClusterNode node;
  private final Map<Integer, LongAdder> requests = new ConcurrentHashMap<>();
  private final Map<Integer, LongAdder> routed = new ConcurrentHashMap<>();

  DemandCounts(ClusterNode node) {
    this.node = node;
  }

  void countRequest(int shard) {
    counter(requests, shard).increment();
  }

  void countRows(int shard, int rows) {
    counter(requests, shard).add(rows / ROWS_PER_REQUEST);
  }

  void countRouted(int shard) {
    counter(routed, shard).increment();
  }

  private static LongAdder counter(Map<Integer, LongAdder> counters, int shard) {
    return counters.computeIfAbsent(shard, _ -> new LongAdder());
  }

  /** By group, from 1 on. */
  Map<Integer, ShardDemand> all() {
    Map<Integer, ShardDemand> all = new HashMap<>();
    for (int shard = node.catalog().sharding().groupCount(); shard > 0; shard--) {
      all.put(
          shard,
          new ShardDemand(
              counter(requests, shard).sum(),
              counter(routed, shard).sum(),
              node.participant(shard) instanceof ShardParticipant replica
                  ? replica.system().fragmentNanos().sum()
                  : 0));
    }
    return all;
  }
}
