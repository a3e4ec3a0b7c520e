package io.phenixdb.migration.step;

import io.phenixdb.migration.destination.MigrationState;
import io.phenixdb.migration.destination.Target;
import io.phenixdb.migration.destination.TargetFence;
import io.phenixdb.migration.destination.Turn;
import io.phenixdb.migration.model.MigrationException;
import io.phenixdb.migration.model.Schema;
import io.phenixdb.migration.model.Table;
import io.phenixdb.migration.source.Source;
import java.io.PrintWriter;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * The steps of a migration between one source and one target. Each step reads what it needs from
 * the target, so steps can run in different processes.
 */
public record Steps(Source source, Target target, Options options, PrintWriter out) {

  /** Prints the plan. It writes nothing, and needs no target. */
  public static void plan(Source source, Options options, PrintWriter out) throws SQLException {
    Plan plan = newPlan(source, options);
    report(source, plan, options, out);
  }

  private static Plan newPlan(Source source, Options options) throws SQLException {
    Schema schema = source.schema();
    Planner.requireKnownNames(schema, options);
    return Planner.plan(schema, options, Planner.Scope.DEFINITIONS);
  }

  /** Prints a plan with its effects on the source, and returns whether changes will be followed. */
  private static boolean report(Source source, Plan plan, Options options, PrintWriter out)
      throws SQLException {
    List<Table> tables = plan.tables();
    plan.print(out);
    Optional<String> obstacle =
        options.follow()
            ? source
                .followObstacle(tables)
                .or(() -> Cascades.reaching(tables, plan.schema()).obstacle(tables))
            : Optional.of("--no-follow was given");
    Plan.section(out, "on the source", obstacle.isEmpty() ? source.effects(tables) : List.of());
    out.println(
        obstacle.isPresent()
            ? "follow and cutover are not possible: " + obstacle.get()
            : source
                .cutoverObstacle(tables)
                .map(reason -> "follow is possible, but cutover is not: " + reason)
                .orElse("follow and cutover are possible"));
    return obstacle.isEmpty();
  }

  Turn turn() throws SQLException {
    return new Turn(target, () -> out.println("waiting for another step of this migration"));
  }

  void warn(String message) {
    out.println("warning: " + message);
  }

  MigrationState state() {
    return new MigrationState(target.control());
  }

  /** Prints the plan and copies, or resumes a copy. Returns false if it was already complete. */
  public boolean copy() throws SQLException {
    try (Turn _ = turn()) {
      Migration migration;
      if (state().status().isPresent()) {
        migration = Migration.load(this, Planner.Scope.DEFINITIONS);
        if (migration.status().phase() != MigrationState.Phase.COPYING) {
          out.println("the copy is already complete");
          return false;
        }
        out.println("resuming the copy");
        rememberExclusions();
      } else {
        Plan plan = newPlan(source, options);
        migration = Copy.begin(this, plan, report(source, plan, options, out));
      }
      new Copy(migration, options).run();
      return true;
    }
  }

  void rememberExclusions() throws SQLException {
    state().merge(MigrationState.Note.EXCLUDED, options.excluded());
  }

  /** Copies these tables again, and before the cutover all that the source has altered or added. */
  public void recopy(Set<String> tables) throws SQLException {
    try (Turn _ = turn()) {
      new Recopy(this).run(tables);
    }
  }

  /** Whether the source keeps changes for a migration in this target. */
  public boolean isFollowed() throws SQLException {
    return state().status().map(MigrationState.Status::followed).orElse(false);
  }

  /** Follows until the migration ends, or only until the present. */
  public void follow(boolean untilCaughtUp) throws SQLException {
    if (untilCaughtUp) {
      new Follow(this).catchUp();
    } else {
      new Follow(this).run();
    }
  }

  /** Returns whether source and target have the same rows and definitions. */
  public boolean verify() throws SQLException {
    return Verify.run(this);
  }

  public void cutover(boolean verify) throws SQLException {
    if (Migration.requireStatus(this).followed()) {
      target.enableChangeFeed();
    }
    try (Switchover switchover = new Switchover(this, verify)) {
      switchover.cutOver();
    }
    out.println(
        "cut over: point the application at the target. The step follow writes its changes back to the source.");
  }

  public void rollback(boolean verify) throws SQLException {
    try (Switchover switchover = new Switchover(this, verify)) {
      switchover.rollBack();
    }
    out.println(
        "rolled back: point the application at the source. The step follow keeps the target current.");
  }

  public void status() throws SQLException {
    MigrationState.Status status = Migration.requireStatus(this);
    List<MigrationState.Chunk> chunks = state().chunks();
    out.println("migration: " + status.name());
    out.println("source: " + status.source());
    out.println("phase: " + status.phase());
    out.printf(
        Locale.ROOT,
        "chunks copied: %d of %d%n",
        chunks.stream().filter(MigrationState.Chunk::done).count(),
        chunks.size());
    out.println(
        "changes: "
            + (!status.followed()
                ? "not followed"
                : status.phase().isReversed() ? "target to source" : "source to target"));
  }

  /**
   * Ends the migration in favour of the target. Without a cutover, it first applies the backlog.
   */
  public void finish() throws SQLException {
    try (Turn _ = turn()) {
      MigrationState.Status status = Migration.requireStatus(this);
      if (status.followed()
          && !status.phase().isReversed()
          && status.phase() != MigrationState.Phase.COPYING) {
        Migration migration = Migration.load(this, Planner.Scope.TABLES);
        Switchover.requireNoNewTables(migration.drift());
        migration.drift().notices().forEach(this::warn);
        Replay.catchUp(migration, migration.changeLog().end());
        migration.copySequences();
        migration.refreshViews();
        warn("without a cutover, later writes to the source do not reach the target");
      }
    }
    end(false);
  }

  /**
   * Removes everything that the migration has left on the source, and its state in the target. It
   * needs no plan, so it also works after the source was altered.
   *
   * @param abort whether the source stays in use, rather than the target
   */
  public void end(boolean abort) throws SQLException {
    try (Turn _ = turn()) {
      MigrationState.Status status = Migration.requireStatus(this);
      if (abort && status.phase().isReversed()) {
        throw new MigrationException(
            "the target takes the writes: run rollback before abort, or finish to stay with the target");
      }
      if (!abort && status.phase() == MigrationState.Phase.COPYING) {
        throw new MigrationException("the copy is incomplete: run copy again, or abort");
      }
      if (status.followed()) {
        Switchover.reopen(source.standby(status.name(), List.of()), state());
        source
            .changeLog(status.name(), List.of())
            .remove(state().notes(MigrationState.Note.UNDO_CHANGE_LOG));
      }
      new TargetFence(target.control(), List.of()).lower();
      state().drop();
    }
    out.println(
        (abort ? "aborted" : "finished") + ": nothing of the migration is left on the source");
  }
}
