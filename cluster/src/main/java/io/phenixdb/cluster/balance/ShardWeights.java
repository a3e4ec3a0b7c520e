package io.phenixdb.cluster.balance;

import java.util.HashMap;
import java.util.Map;

/**
 * Estimates the load that a shard puts on the nodes of its voters and of its leader.
 *
 * <p>A weight is a measurement plus a base in proportion to the shard's part of the hash ring. The
 * ring therefore decides in a small or idle cluster, whose measurements are mostly noise. Confined
 * to one thread.
 */
final class ShardWeights {
  private static final double BASE_BYTES = 1L << 30;
  private static final double BASE_REQUESTS_PER_SECOND = 1_000;

  /** The time constant of the exponential moving average of requests. */
  private static final double SMOOTHING_MILLIS = 300_000;

  private final Map<Integer, Double> requestsPerSecond = new HashMap<>();
  private int shardCount;
  private long observedMillis;

  void observe(ClusterState state, long nowMillis) {
    double decay = Math.exp((observedMillis - nowMillis) / SMOOTHING_MILLIS);
    observedMillis = nowMillis;
    if (state.rowsAreMoving() || state.shards().size() != shardCount) {
      shardCount = state.shards().size();
      requestsPerSecond.clear(); // The rates belong to another distribution of the rows.
      return;
    }
    for (ShardState shard : state.shards()) {
      double current = shard.load().readsPerSecond() + shard.load().writesPerSecond();
      requestsPerSecond.put(shard.shard(), decay * average(shard) + (1 - decay) * current);
    }
  }

  /** The weight of each voter, in bytes. */
  double size(ShardState shard) {
    return shard.load().bytes() + BASE_BYTES * relativeShare(shard);
  }

  /** The weight of the leader, in requests a second. */
  double traffic(ShardState shard) {
    return average(shard) + BASE_REQUESTS_PER_SECOND * relativeShare(shard);
  }

  private double average(ShardState shard) {
    return requestsPerSecond.getOrDefault(shard.shard(), 0.0);
  }

  private double relativeShare(ShardState shard) {
    return shard.load().ringShare() * shardCount;
  }
}
