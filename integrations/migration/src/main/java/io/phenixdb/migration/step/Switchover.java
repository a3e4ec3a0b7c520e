package io.phenixdb.migration.step;

import io.phenixdb.migration.destination.MigrationState;
import io.phenixdb.migration.destination.TargetFeed;
import io.phenixdb.migration.destination.TargetFence;
import io.phenixdb.migration.model.MigrationException;
import io.phenixdb.migration.model.Sequence;
import io.phenixdb.migration.model.SqlConnection;
import io.phenixdb.migration.model.TableName;
import io.phenixdb.migration.source.Standby;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * The steps cutover and rollback. At most one side takes writes at any time, and changes flow in
 * one direction only: each direction starts at a position that is taken while both sides are idle,
 * so no change comes back. A step that is killed can be run again.
 */
record Switchover(Migration migration) {

  void cutOver() throws SQLException {
    migration.requireFollowed();
    if (phase() == MigrationState.Phase.ROLLING_BACK) {
      enter(MigrationState.Phase.CUT_OVER);
    } else if (phase() != MigrationState.Phase.CUT_OVER) {
      for (TableName name : migration.newTables()) {
        throw new MigrationException(
            "table %s was created on the source after the copy. Add --exclude %s to do without it."
                .formatted(name, name));
      }
      // The source stays writable for as much of the backlog as possible.
      Replay.catchUp(migration, migration.changeLog().end());
      undoOnFailure(this::moveToTarget, this::reopenSource);
      enter(MigrationState.Phase.CUT_OVER);
    }
    targetFence().lower();
    migration.changeLog().stop();
  }

  private void moveToTarget() throws SQLException {
    Standby standby = migration.standby();
    MigrationState state = migration.state();
    enter(MigrationState.Phase.CUTTING_OVER);
    standby.checkPrivileges();
    standby.fence();
    migration.out().println("the source refuses writes");
    Replay.catchUp(migration, migration.changeLog().end());
    migration.requireUnaltered();
    migration.copySequences();
    if (state.notes(MigrationState.Note.UNDO_STANDBY).isEmpty()) {
      List<String> undo = standby.undoStatements();
      control().transaction(() -> state.add(MigrationState.Note.UNDO_STANDBY, undo));
    }
    standby.prepare(new TargetFeed(control(), migration.tables(), 0).mark());
  }

  void rollBack() throws SQLException {
    migration.requireFollowed();
    if (phase().isReversed()) {
      undoOnFailure(this::moveToSource, this::reopenTarget);
    }
    reopenSource();
  }

  private void moveToSource() throws SQLException {
    try (WriteBack writeBack = new WriteBack(migration, new Lag(migration.out()))) {
      writeBack.catchUp();
      enter(MigrationState.Phase.ROLLING_BACK);
      targetFence().raise();
      migration.out().println("the target refuses writes");
      writeBack.catchUp();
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
}
