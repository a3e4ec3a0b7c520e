package io.phenixdb.migration.step;

import io.phenixdb.migration.destination.TargetFeed;
import io.phenixdb.migration.destination.Turn;
import io.phenixdb.migration.model.MigrationException;
import io.phenixdb.migration.model.Table;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The verification of a cutover or rollback. Everything is compared while the application writes.
 * The target's feed then tells which rows have changed since, and only those are compared again: in
 * further rounds while that takes long, and a last time when writes have paused. Confined to one
 * thread.
 */
final class SwitchCheck {
  private static final Duration SHORT_ROUND = Duration.ofSeconds(15);
  private static final int MOST_ROUNDS = 3;

  private final Migration migration;
  private final Steps steps;
  private final TargetFeed feed;

  /** The position of the feed up to which all changes are verified. */
  private long verified;

  SwitchCheck(Migration migration, TargetFeed feed) {
    this.migration = migration;
    this.steps = migration.steps();
    this.feed = feed;
  }

  /** The caller must not have the turn, so that a follower continues meanwhile. */
  void beforePause() throws SQLException {
    for (int round = 0; round < MOST_ROUNDS; round++) {
      try (SnapshotPair snapshots = new SnapshotPair(steps, steps.options().jobs())) {
        try (Turn _ = migration.resume()) {
          snapshots.openAligned(migration, feed);
        }
        long start = System.nanoTime();
        Verify verify = new Verify(steps, snapshots);
        if (round == 0) {
          requireNone(verify.everything(new SchemaComparison(steps, migration.plan(), migration)));
        } else {
          ChangedKeys keys = changedUntil(snapshots.marker());
          requireNone(verify.only(tablesOf(keys), keys));
        }
        verified = snapshots.marker();
        if (System.nanoTime() - start < SHORT_ROUND.toNanos()) {
          return;
        }
      }
    }
  }

  /** Both sides must refuse writes, and have all changes. */
  void duringPause() throws SQLException {
    ChangedKeys keys = changedUntil(feed.markAfter(verified));

    List<Table> tables = tablesOf(keys);
    if (tables.isEmpty()) {
      return;
    }
    try (SnapshotPair snapshots =
        new SnapshotPair(steps, Math.min(tables.size(), steps.options().jobs()))) {
      snapshots.openCurrent(tables);
      requireNone(new Verify(steps, snapshots).only(tables, keys));
    }
  }

  private ChangedKeys changedUntil(long position) throws SQLException {
    ChangedKeys keys = new ChangedKeys();
    feed.forEachRow(verified, position, keys::add);
    return keys;
  }

  private List<Table> tablesOf(ChangedKeys keys) {
    return migration.tables().stream().filter(keys::contains).toList();
  }

  private static void requireNone(Optional<String> difference) {
    if (difference.isPresent()) {
      throw new MigrationException(
          "source and target differ, so nothing was switched: "
              + difference.get()
              + ". Correct that, or run the step recopy with --table. --exclude NAME accepts a different definition, and --no-verify all differences.");
    }
  }
}
