package io.phenixdb.migration.step;

import io.phenixdb.migration.destination.MigrationState;
import io.phenixdb.migration.destination.TargetFeed;
import io.phenixdb.migration.destination.TargetFence;
import io.phenixdb.migration.destination.Turn;
import io.phenixdb.migration.model.Definition;
import io.phenixdb.migration.model.MigrationException;
import io.phenixdb.migration.model.Sequence;
import io.phenixdb.migration.model.SqlConnection;
import io.phenixdb.migration.source.Standby;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The steps cutover and rollback. At most one side takes writes at any time, and changes flow in
 * one direction only: each direction starts at a position that is taken while both sides are idle,
 * so no change comes back. A step that is killed can be run again.
 */
final class Switchover implements AutoCloseable {
  private static final Duration SHORT_BACKLOG = Duration.ofSeconds(2);
  private static final int MOST_ROUNDS = 3;

  private final Migration migration;
  private final TargetFeed feed;
  private final @Nullable SwitchCheck check;

  Switchover(Steps steps, boolean verify) throws SQLException {
    try (Turn _ = steps.turn()) {
      this.migration = Migration.load(steps, verify ? Planner.Scope.CATALOG : Planner.Scope.TABLES);
      migration.requireFollowed();
      steps.rememberExclusions();
    }
    this.feed = new TargetFeed(steps.target().control(), migration.tables(), 0);
    this.check = verify ? new SwitchCheck(migration, feed) : null;
  }

  void cutOver() throws SQLException {
    if (!phase().isReversed()) {
      requireNoNewTables(migration.drift());
      if (migration.source().cutoverObstacle(migration.tables()).orElse(null)
          instanceof String obstacle) {
        throw new MigrationException("cutover is not possible: " + obstacle);
      }
      long marker = feed.mark();
      feed.read(marker, marker); // A target that could not be written back fails here.
      if (check != null) {
        check.beforePause();
      }
    }
    try (Turn _ = migration.resume()) {
      if (!phase().isReversed()) {
        if (!materializedViews().isEmpty()) {
          catchUpTarget();
          migration.refreshViews();
        }
        shortenBacklog(this::catchUpTarget);
        undoOnFailure(this::moveToTarget, this::reopenSource);
      }
      enter(MigrationState.Phase.CUT_OVER);
      targetFence().lower();
      migration.changeLog().stop();
    }
  }

  private List<Definition> materializedViews() {
    return migration.plan().schema().definitions().stream()
        .filter(each -> each.kind().equals("materialized view"))
        .toList();
  }

  private void catchUpTarget() throws SQLException {
    Replay.catchUp(migration, migration.changeLog().end());
  }

  /** The application keeps writing for as much of the backlog as possible. */
  private static void shortenBacklog(SqlConnection.Work catchUp) throws SQLException {
    for (int round = 0; round < MOST_ROUNDS; round++) {
      long start = System.nanoTime();
      catchUp.run();
      if (System.nanoTime() - start < SHORT_BACKLOG.toNanos()) {
        return;
      }
    }
  }

  static void requireNoNewTables(Drift drift) {
    for (String name : drift.newTables()) {
      throw new MigrationException(
          "table %s was created on the source after the copy. Add --exclude %s to do without it, or run the step recopy."
              .formatted(name, name));
    }
  }

  private void moveToTarget() throws SQLException {
    Standby standby = migration.standby();
    enter(MigrationState.Phase.CUTTING_OVER);
    standby.fence();
    migration.out().println("the source refuses writes");
    catchUpTarget();
    Drift drift = migration.requireUnaltered();
    requireNoNewTables(drift);
    drift.notices().forEach(migration.steps()::warn);
    if (check != null) {
      check.duringPause();
    }
    migration.copySequences();
    migration.suspendTriggers();
    standby.prepare(feed.mark());
  }

  void rollBack() throws SQLException {
    if (phase().isReversed()) {
      requireNoTablesOnlyInTarget();
      if (check != null) {
        check.beforePause();
      }
    }
    try (Turn _ = migration.resume()) {
      if (phase().isReversed()) {
        undoOnFailure(this::moveToSource, this::reopenTarget);
      }
      reopenSource();
    }
    materializedViews()
        .forEach(view -> migration.steps().warn(view + " was not refreshed on the source"));
  }

  private void requireNoTablesOnlyInTarget() throws SQLException {
    for (String name : migration.onlyInTarget()) {
      throw new MigrationException(
          "table %s was created in the target, and its rows are not written back. Add --exclude %s to roll back without it."
              .formatted(name, name));
    }
  }

  private void moveToSource() throws SQLException {
    try (WriteBack writeBack = new WriteBack(migration, new Lag(migration.out()))) {
      shortenBacklog(writeBack::catchUp);
      enter(MigrationState.Phase.ROLLING_BACK);
      targetFence().raise();
      migration.out().println("the target refuses writes");
      writeBack.catchUp();
    }
    requireNoTablesOnlyInTarget();
    if (check != null) {
      check.duringPause();
    }
    List<Long> nextValues = new ArrayList<>();
    for (Sequence sequence : migration.plan().sequences()) {
      nextValues.add(control().row("SELECT nextval(" + sequence.target() + ")").number(0));
    }
    migration.standby().restart(migration.plan().sequences(), nextValues);
    long position = migration.changeLog().start();
    control()
        .transaction(() -> {
          migration.state().advance(migration.position(), position);
          enter(
              MigrationState.Phase.CUTTING_OVER); // the source is fenced, and the target follows it
        });
  }

  private void reopenSource() throws SQLException {
    reopen(migration.standby(), migration.state());
    enter(MigrationState.Phase.COPIED);
  }

  /** Gives a source its triggers back, and then lets it take writes. */
  static void reopen(Standby standby, MigrationState state) throws SQLException {
    standby.restore(state.notes(MigrationState.Note.UNDO_STANDBY));
    state.clear(MigrationState.Note.UNDO_STANDBY);
    standby.open();
  }

  private void reopenTarget() throws SQLException {
    // A commit whose answer was lost may have completed the rollback.
    if (migration.state().status().orElseThrow().phase().isReversed()) {
      enter(MigrationState.Phase.CUT_OVER);
      targetFence().lower();
    }
  }

  /** A switch that fails leaves the side writable that was so before. */
  private void undoOnFailure(SqlConnection.Work work, SqlConnection.Work undo) throws SQLException {
    try {
      work.run();
    } catch (SQLException | RuntimeException e) {
      try {
        undo.run();
      } catch (SQLException | RuntimeException second) {
        e.addSuppressed(second);
        migration
            .out()
            .println(
                "warning: both databases may refuse writes until cutover or rollback is run again");
      }
      throw e;
    }
  }

  private MigrationState.Phase phase() {
    return migration.status().phase();
  }

  private void enter(MigrationState.Phase phase) throws SQLException {
    migration.state().enter(phase);
  }

  private SqlConnection control() {
    return migration.target().control();
  }

  private TargetFence targetFence() {
    return new TargetFence(control(), migration.tables());
  }

  @Override
  public void close() throws SQLException {
    feed.close();
  }
}
