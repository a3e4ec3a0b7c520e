package io.phenixdb.migration.step;

import io.phenixdb.migration.destination.MigrationState;
import io.phenixdb.migration.destination.Turn;
import io.phenixdb.migration.model.MigrationException;
import io.phenixdb.migration.source.ChangeLog;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;

/**
 * The step follow. It moves changes in the direction that the phase says, steps aside while another
 * step needs the turn, and outlasts lost connections.
 */
final class Follow {
  private static final Duration RETRY_DELAY = Duration.ofSeconds(2);
  private static final Duration LONGEST_CHECK_INTERVAL = Duration.ofMinutes(1);
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(2);

  /** Comparing a large schema takes about one part in this many of the time. */
  private static final int CHECK_SHARE = 30;

  private final Steps steps;
  private final Lag lag;
  private final Set<String> warned = new HashSet<>();
  private long nextCheckNanos;

  Follow(Steps steps) {
    this.steps = steps;
    this.lag = new Lag(steps.out());
  }

  /** Applies what was committed before the call. */
  void catchUp() throws SQLException {
    try (Turn _ = steps.turn()) {
      Migration migration = load();
      if (migration.status().phase().isReversed()) {
        try (WriteBack writeBack = new WriteBack(migration, lag)) {
          writeBack.catchUp();
        }
      } else {
        Replay.follow(migration, migration.changeLog().end(), Replay.Stop.NEVER, lag);
        migration.refreshViews();
      }
    }
    steps.out().println("caught up");
  }

  /** Follows until the migration ends. */
  void run() throws SQLException {
    Migration.requireStatus(steps);
    boolean reconnect = false;
    while (true) {
      try {
        if (reconnect) {
          steps.target().reconnect();
        }
        reconnect = false;
        if (!takeTurn()) {
          steps.out().println("the migration has ended");
          return;
        }
      } catch (SQLException | MigrationException e) {
        if (!MigrationException.isConnectionFailure(e)) {
          throw e;
        }
        steps.warn(MigrationException.reason(e) + "; trying again");
        LockSupport.parkNanos(RETRY_DELAY.toNanos());
        reconnect = true;
      }
    }
  }

  /** Follows until another process wants the turn. Returns false if there is no migration. */
  private boolean takeTurn() throws SQLException {
    try (Turn turn = steps.turn()) {
      if (new MigrationState(steps.target().control()).status().isEmpty()) {
        return false;
      }
      Migration migration = load();
      Replay.Stop stop =
          () -> {
            checkSchemasIfDue(migration);
            return turn.isWanted();
          };
      if (migration.status().phase().isReversed()) {
        try (WriteBack writeBack = new WriteBack(migration, lag)) {
          writeBack.follow(stop);
        }
      } else {
        Replay.follow(migration, Long.MAX_VALUE, stop, lag);
      }
      return true;
    }
  }

  private Migration load() throws SQLException {
    Migration migration = Migration.load(steps, Planner.Scope.TABLES);
    migration.requireFollowed();
    warn(migration, migration.drift());
    nextCheckNanos = System.nanoTime() + CHECK_INTERVAL.toNanos();
    return migration;
  }

  /** PostgreSQL's log has no DDL, and MySQL's does not tell its result. */
  private void checkSchemasIfDue(Migration migration) throws SQLException {
    long start = System.nanoTime();
    if (start - nextCheckNanos < 0) {
      return;
    }
    warn(migration, migration.requireUnaltered());
    if (!migration.status().phase().isReversed()) {
      ChangeLog.requireCovered(migration.changeLog().uncovered());
    }
    nextCheckNanos =
        System.nanoTime()
            + Math.clamp(
                CHECK_SHARE * (System.nanoTime() - start),
                CHECK_INTERVAL.toNanos(),
                LONGEST_CHECK_INTERVAL.toNanos());
  }

  private void warn(Migration migration, Drift drift) throws SQLException {
    List<String> warnings = new ArrayList<>(drift.notices());
    if (migration.status().phase().isReversed()) {
      migration
          .onlyInTarget()
          .forEach(name ->
              warnings.add(
                  "table " + name + " was created in the target, and is not written back"));
    }
    for (String warning : warnings) {
      if (warned.add(warning)) {
        steps.warn(warning);
      }
    }
  }
}
