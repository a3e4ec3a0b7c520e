package io.phenixdb.storage.shard.distributed;

import io.phenixdb.storage.table.LiveSnapshots;
import io.phenixdb.storage.table.state.SnapshotRegistry;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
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

  private record Report(LiveSnapshots snapshots, long nanos) {}

  /** {@link LiveSnapshots} as they travel. */
  record Snapshots(long allFrom, Set<Long> older, Set<Long> serializable) {

    static Snapshots of(LiveSnapshots live) {
      return new Snapshots(live.allFrom(), live.older(), live.serializable());
    }

    LiveSnapshots live() {
      return new LiveSnapshots(allFrom, new TreeSet<>(older), new TreeSet<>(serializable));
    }
  }

  SnapshotHorizon(ClusterNode node) {
    this.node = node;
  }

  synchronized void advance() {
    LiveSnapshots live = LiveSnapshots.from(node.clock().now());
    Map<String, LiveSnapshots> answers = node.peers().askAll(peer -> peer.liveSnapshots().live());
    long nanos = System.nanoTime();
    answers.forEach((peer, snapshots) -> reports.put(peer, new Report(snapshots, nanos)));
    node.nodes()
        .nodes()
        .forEach(peer -> reports.putIfAbsent(peer, new Report(LiveSnapshots.UNKNOWN, nanos)));
    for (Report report : reports.values()) {
      if (nanos - report.nanos() < SILENCE_NANOS) {
        live = live.and(report.snapshots());
      }
    }
    for (ShardParticipant replica : node.participants()) {
      SnapshotRegistry snapshots = replica.state().snapshots();
      if (snapshots.hasHorizon()) {
        snapshots.advanceHorizon(
            live.and(LiveSnapshots.from(replica.state().published().timestamp())));
      }
    }
  }
}
