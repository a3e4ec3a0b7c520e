package io.phenixdb.storage.shard.distributed;

import io.phenixdb.storage.table.state.SnapshotRegistry;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Lets this node's replicas drop the row versions that no snapshot in the cluster needs.
 * Thread-safe.
 */
final class SnapshotHorizon {
  /** The interval at which {@link #advance} is called. */
  static final long INTERVAL_MILLIS = 1_000;

  /**
   * After that long a silent node's snapshots are given up; they fail with 40001 if they return.
   */
  private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(30);

  private final ClusterNode node;
  private final Map<String, Report> reports = new HashMap<>();

  private record Report(long oldestSnapshot, long nanos) {}

  SnapshotHorizon(ClusterNode node) {
    this.node = node;
  }

  synchronized void advance() {
    long oldest = node.clock().now();
    Map<String, Long> answers = node.peers().askAll(PeerService::oldestSnapshot);
    long nanos = System.nanoTime();
    answers.forEach((peer, snapshot) -> reports.put(peer, new Report(snapshot, nanos)));
    node.nodes().nodes().forEach(peer -> reports.putIfAbsent(peer, new Report(0, nanos)));
    for (Report report : reports.values()) {
      if (nanos - report.nanos() < SILENCE_NANOS) {
        oldest = Math.min(oldest, report.oldestSnapshot());
      }
    }
    for (ShardParticipant replica : node.participants()) {
      SnapshotRegistry snapshots = replica.state().snapshots();
      if (snapshots.hasHorizon()) {
        snapshots.advanceHorizon(Math.min(oldest, replica.state().published().timestamp()));
      }
    }
  }
}
