package io.phenixdb.storage.database;

import io.phenixdb.storage.engine.ShardControl;
import io.phenixdb.storage.engine.report.ShardMove;
import io.phenixdb.storage.runtime.schedule.Scheduler;
import io.phenixdb.storage.shard.Rebalancer;
import io.phenixdb.storage.shard.ShardCoordinator;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * Drives the {@link Rebalancer}, in the background and for statements that wait for it.
 * Thread-safe.
 */
final class RowMoves {
  private static final String TASK = "rebalancing";
  private static final Duration IDLE_PAUSE = Duration.ofSeconds(1);
  private static final Duration BLOCKED_PAUSE = Duration.ofMillis(20);

  private final StorageDatabase first;
  private final ShardCoordinator coordinator;
  private final Rebalancer rebalancer;
  private final GroupRemoval removal;

  RowMoves(StorageDatabase first, ShardSet shards) {
    this.first = first;
    this.coordinator = shards.coordinator();
    this.removal = new GroupRemoval(first, shards);
    this.rebalancer =
        new Rebalancer(
            coordinator,
            (shard, move) -> shards.runOn(shard, engine -> engine.move(move, _ -> {})),
            first.parts().options().clock());
  }

  void start() {
    if (!first.parts().options().background()) {
      return;
    }
    Scheduler.Task step = _ -> stepInBackground();
    if (first.parts().log().isShared()) { // A new leader must continue a move at once.
      first.background().schedule(TASK, IDLE_PAUSE, step);
    } else {
      first.background().poll(TASK, IDLE_PAUSE, first.state().snapshots().activity(), step);
    }
  }

  /** In a cluster, the leader of shard 0 moves the rows. */
  private Duration stepInBackground() {
    coordinator.retain(first.catalog());
    if (!first.mayWrite() || !first.catalog().sharding().hasShards()) {
      return IDLE_PAUSE;
    }
    return switch (rebalancer.step()) {
      case DONE -> {
        removal.removeIfDue();
        yield IDLE_PAUSE;
      }
      case ADVANCED -> Duration.ZERO;
      case BLOCKED -> BLOCKED_PAUSE;
    };
  }

  /** As {@link ShardControl#rebalance}. */
  void finish(ShardControl.Progress progress) {
    long before = rebalancer.history().rows();
    while (first.catalog().sharding().hasShards()
        && progress.moved(rebalancer.history().rows() - before)) {
      switch (rebalancer.step()) {
        case DONE -> {
          removal.removeIfDue();
          return;
        }
        case ADVANCED -> {}
        case BLOCKED -> LockSupport.parkNanos(BLOCKED_PAUSE.toNanos());
      }
    }
  }

  List<ShardMove> history() {
    return rebalancer.history().all();
  }
}
