package io.phenixdb.migration.step;

import io.phenixdb.migration.destination.MigrationState;
import io.phenixdb.migration.destination.Turn;
import io.phenixdb.migration.model.MigrationException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * The step follow. It moves changes in the direction that the phase says, steps aside while another
 * step needs the turn, and outlasts lost connections.
 */
final class Follow {
  private static final Duration RETRY_DELAY = Duration.ofSeconds(2);

  private final Steps steps;
  private final Lag lag;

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
      if (migration.status().phase().isReversed()) {
        try (WriteBack writeBack = new WriteBack(migration, lag)) {
          writeBack.follow(turn::isWanted);
        }
      } else {
        Replay.follow(migration, Long.MAX_VALUE, turn::isWanted, lag);
      }
      return true;
    }
  }

  private Migration load() throws SQLException {
    Migration migration = Migration.load(steps, false);
    migration.requireFollowed();
    migration
        .newTables()
        .forEach(name ->
            steps.warn("table " + name + " was created after the copy, and is not followed"));
    return migration;
  }
}
