package io.phenixdb.migration.step;

import io.phenixdb.migration.destination.MigrationState;
import io.phenixdb.migration.destination.Target;
import io.phenixdb.migration.destination.TargetCatalog;
import io.phenixdb.migration.destination.Turn;
import io.phenixdb.migration.model.Definition;
import io.phenixdb.migration.model.MigrationException;
import io.phenixdb.migration.model.Schema;
import io.phenixdb.migration.model.Sequence;
import io.phenixdb.migration.model.SqlText;
import io.phenixdb.migration.model.Table;
import io.phenixdb.migration.model.TableName;
import io.phenixdb.migration.source.ChangeLog;
import io.phenixdb.migration.source.Source;
import io.phenixdb.migration.source.Standby;
import java.io.PrintWriter;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A migration that has begun, as one step sees it: the stored status, and the plan for the tables
 * that were copied.
 */
record Migration(
    Steps steps, MigrationState.Status status, Plan plan, Baseline baseline, Drift drift) {
  /** Loads the migration in the target. Fails if the source has altered what was copied. */
  static Migration load(Steps steps, Planner.Scope scope) throws SQLException {
    requireStatus(steps);
    Schema schema = steps.source().schema();
    return load(steps, schema, Baseline.load(steps.target().control(), schema), scope);
  }

  static Migration load(Steps steps, Schema schema, Baseline baseline, Planner.Scope scope)
      throws SQLException {
    MigrationState state = steps.state();
    MigrationState.Status status = state.status().orElseThrow();
    Options options = steps.options().with(state);
    for (String name : options.excluded()) {
      if (baseline.layouts().containsKey(name)) {
        throw new MigrationException(
            "table %s is already part of the migration. The step recopy with --exclude removes it."
                .formatted(name));
      }
    }
    if (!state.notes(MigrationState.Note.AS_TEXT).containsAll(options.asText())) {
      throw new MigrationException(
          "--as-text cannot change once the tables exist, except in the step recopy.");
    }
    Drift drift = Drift.of(baseline, schema, options.excluded());
    drift.requireUnaltered(status.phase());
    state.merge(MigrationState.Note.SKIPPED, options.skipped());
    if (state.has(MigrationState.Note.ADOPTED)) {
      options = options.excluding(missingGeneratedColumns(steps, schema));
    }
    return new Migration(
        steps,
        status,
        Planner.plan(schema, options.excluding(drift.added()), scope),
        baseline,
        drift);
  }

  /** The generated columns that the target lacks, because another release has left them out. */
  static List<String> missingGeneratedColumns(Steps steps, Schema schema) throws SQLException {
    Map<TableName, Set<String>> existing = new TargetCatalog(steps.target().control()).columns();
    List<String> missing = new ArrayList<>();
    for (Table table : schema.tables()) {
      Set<String> columns = existing.get(table.target());
      table.declared().stream()
          .filter(
              column -> column.isGenerated() && columns != null && !columns.contains(column.name()))
          .forEach(column -> missing.add(table.source() + "." + column.sourceName()));
    }
    missing.forEach(name -> steps.warn("the target lacks the generated column " + name));
    return missing;
  }

  /** The status of the target's migration, which must be one from this source. */
  static MigrationState.Status requireStatus(Steps steps) throws SQLException {
    MigrationState.Status status =
        new MigrationState(steps.target().control())
            .status()
            .orElseThrow(() ->
                new MigrationException(
                    "the target has no migration in progress: the step copy begins one"));
    String identity = steps.source().identity();
    if (!status.source().equals(identity)) {
      throw new MigrationException(
          "the target is being migrated from the %s, not from the %s"
              .formatted(status.source(), identity));
    }
    return status;
  }

  /** Reads the source's schema again, and fails if it has altered what was copied. */
  Drift requireUnaltered() throws SQLException {
    Drift now = Drift.of(baseline, source().schema(), excluded());
    now.requireUnaltered(status.phase());
    return now;
  }

  /** Waits for the turn again. Fails if another step has changed the phase meanwhile. */
  Turn resume() throws SQLException {
    Turn turn = steps.turn();
    try {
      if (state().status().filter(now -> now.phase() == status.phase()).isEmpty()) {
        throw new MigrationException("another step has changed the migration: run this one again");
      }
      return turn;
    } catch (SQLException | RuntimeException e) {
      turn.close();
      throw e;
    }
  }

  /** The tables that were created in the target, and are neither migrated nor excluded. */
  List<String> onlyInTarget() throws SQLException {
    Set<String> known = new HashSet<>(excluded());
    tables().forEach(table -> known.add(table.target().toString()));
    return new TargetCatalog(target().control())
        .tablesSinceMigration().stream()
            .map(TableName::toString)
            .filter(name -> !known.contains(name))
            .toList();
  }

  Set<String> excluded() throws SQLException {
    return steps.options().with(state()).excluded();
  }

  Source source() {
    return steps.source();
  }

  Target target() {
    return steps.target();
  }

  PrintWriter out() {
    return steps.out();
  }

  /** Fails unless the source keeps its changes for this migration and the copy is complete. */
  void requireFollowed() throws SQLException {
    if (status.phase() == MigrationState.Phase.COPYING) {
      throw new MigrationException("the copy is incomplete: run the step copy again");
    }
    if (!status.followed()) {
      throw new MigrationException(
          "the source's changes were not kept: "
              + source().followObstacle(tables()).orElse("the copy began without following"));
    }
  }

  List<Table> tables() {
    return plan.tables();
  }

  MigrationState state() {
    return new MigrationState(target().control());
  }

  /** The stored position, which may have moved since the migration was loaded. */
  long position() throws SQLException {
    return state().status().orElseThrow().position();
  }

  ChangeLog changeLog() {
    return source().changeLog(status.name(), tables());
  }

  Standby standby() {
    return source().standby(status.name(), tables());
  }

  /** Gives the target's sequences the states of the source's. */
  void copySequences() throws SQLException {
    List<Sequence.State> states = source().states(plan.sequences());
    for (int i = 0; i < states.size(); i++) {
      Sequence.State state = states.get(i);
      target()
          .control()
          .execute(
              "SELECT setval(%s, %s, %b)"
                  .formatted(plan.sequences().get(i).target(), state.value(), state.used()));
    }
  }

  /** Computes the copied materialized views again. The log does not have the source's refreshes. */
  void refreshViews() throws SQLException {
    for (String sql : state().notes(MigrationState.Note.CREATED)) {
      if (Definition.createdBy(sql).orElse(null)
              instanceof Definition.Created(String keyword, String name)
          && keyword.equals("MATERIALIZED VIEW")
          && target()
              .control()
              .row("SELECT to_regclass(" + SqlText.literal(name) + ") IS NOT NULL")
              .flag(0)) {
        target().control().execute("REFRESH MATERIALIZED VIEW " + name);
      }
    }
  }

  /**
   * Stops the source's triggers from firing on what is written back, and notes how to undo that.
   */
  void suspendTriggers() throws SQLException {
    List<String> undo = standby().undoStatements();
    if (!state().notes(MigrationState.Note.UNDO_STANDBY).containsAll(undo)) {
      target().control().transaction(() -> state().add(MigrationState.Note.UNDO_STANDBY, undo));
    }
    if (!undo.isEmpty()) {
      standby().suspendTriggers();
    }
  }
}
