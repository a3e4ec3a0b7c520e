package io.phenixdb.storage.database;

import io.phenixdb.storage.catalog.ShardLayout;
import io.phenixdb.storage.engine.JournalOptions;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.log.effects.CommitTimestamp;
import io.phenixdb.storage.table.state.DatabaseState;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Removes drained groups once nothing can read them: no snapshot is older than their draining, and
 * their changes have passed the retention time of the change feed. Thread-safe.
 */
final class GroupRemoval {
  private final StorageDatabase first;
  private final ShardSet shards;

  /** The first state that was seen with the current drained groups. Later snapshots skip them. */
  private DatabaseState.@Nullable Published drained;

  GroupRemoval(StorageDatabase first, ShardSet shards) {
    this.first = first;
    this.shards = shards;
  }

  /** Called where the catalog can be changed. */
  void removeIfDue() {
    DatabaseState.Published now = first.state().published();
    ShardLayout layout = layoutOf(now);
    if (layout.usedGroups() < layout.groupCount() && isUnread(now) && hasLeftFeed(layout)) {
      shards.removeDrained(layout);
    }
  }

  private static ShardLayout layoutOf(DatabaseState.Published state) {
    return state.catalog().sharding().layout();
  }

  private synchronized boolean isUnread(DatabaseState.Published now) {
    if (drained == null || layoutOf(drained).drainedAt() != layoutOf(now).drainedAt()) {
      drained = now;
    }
    return first.state().snapshots().oldest(now.timestamp()) >= drained.timestamp();
  }

  private boolean hasLeftFeed(ShardLayout layout) {
    StorageOptions options = first.parts().options();
    JournalOptions journal = options.operations().journal();
    long ageMillis = options.clock().millis() - CommitTimestamp.millis(layout.drainedAt());
    return !journal.changes() || ageMillis > Duration.ofDays(journal.keepDays()).toMillis();
  }
}
