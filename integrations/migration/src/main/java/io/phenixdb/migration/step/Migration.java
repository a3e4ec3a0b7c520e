package io.phenixdb.migration.step;

import io.phenixdb.migration.destination.MigrationState;
import io.phenixdb.migration.destination.Target;
import io.phenixdb.migration.model.MigrationException;
import io.phenixdb.migration.model.Row;
import io.phenixdb.migration.model.Schema;
import io.phenixdb.migration.model.Sequence;
import io.phenixdb.migration.model.Table;
import io.phenixdb.migration.model.TableName;
import io.phenixdb.migration.source.ChangeLog;
import io.phenixdb.migration.source.Source;
import io.phenixdb.migration.source.Standby;
import java.io.PrintWriter;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A migration that has begun, as one step sees it: the stored status, and the plan for the tables
 * that were copied.
 */
record Migration(
    Source source,
    Target target,
    MigrationState.Status status,
    Plan plan,
    List<TableName> newTables,
    PrintWriter out) {

  /** Loads the migration in the target. Fails if the source has altered one of its tables. */
  static Migration load(Steps steps, boolean complete) throws SQLException {
    MigrationState state = new MigrationState(steps.target().control());
    MigrationState.Status status = requireStatus(steps);
    Options options = steps.options().with(state);
    Schema schema = steps.source().schema();
    Map<String, List<String>> layouts = layouts(state);
    requireLayouts(layouts, schema);
    for (Table table : schema.tables()) {
      if (layouts.containsKey(table.source().toString())
          && options.excluded().contains(table.source().toString())) {
        throw new MigrationException(
            "table %s is already part of the migration. %s"
                .formatted(table.source(), MigrationException.START_AGAIN));
      }
    }
    if (!state.notes(MigrationState.Note.AS_TEXT).containsAll(options.asText())) {
      throw new MigrationException(
          "--as-text cannot change once the tables exist. " + MigrationException.START_AGAIN);
    }
    List<TableName> added =
        schema.tables().stream()
            .filter(table -> !table.columns().isEmpty())
            .map(Table::source)
            .filter(name ->
                !layouts.containsKey(name.toString())
                    && !options.excluded().contains(name.toString()))
            .toList();
    Set<String> excluded = new HashSet<>(options.excluded());
    added.forEach(name -> excluded.add(name.toString()));
    Options planned =
        new Options(
            options.asText(), excluded, options.jobs(), options.chunkRows(), options.follow());
    return new Migration(
        steps.source(),
        steps.target(),
        status,
        Planner.plan(schema, planned, complete),
        added,
        steps.out());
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

  /** How the state stores the layout of a table. */
  static String layoutNote(Table table) {
    return new Row(
            Stream.concat(Stream.of(table.source().toString()), table.layout().stream())
                .toArray(String[]::new))
        .copyLine();
  }

  private static Map<String, List<String>> layouts(MigrationState state) throws SQLException {
    Map<String, List<String>> layouts = new HashMap<>();
    for (String note : state.notes(MigrationState.Note.LAYOUT)) {
      Row row = Row.ofCopyLine(note);
      layouts.put(row.text(0), IntStream.range(1, row.size()).mapToObj(row::text).toList());
    }
    return layouts;
  }

  private static void requireLayouts(Map<String, List<String>> layouts, Schema schema) {
    Map<String, List<String>> current = new HashMap<>();
    schema.tables().forEach(table -> current.put(table.source().toString(), table.layout()));
    layouts.forEach((name, before) -> {
      List<String> now = current.get(name);
      if (now == null) {
        throw MigrationException.altered(new TableName("", name), "it was dropped or renamed");
      }
      if (!now.equals(before)) {
        List<String> differences = new ArrayList<>();
        before.stream()
            .filter(fact -> !now.contains(fact))
            .forEach(fact -> differences.add("it had " + fact));
        now.stream()
            .filter(fact -> !before.contains(fact))
            .forEach(fact -> differences.add("it has " + fact));
        throw MigrationException.altered(
            new TableName("", name),
            differences.isEmpty()
                ? "its columns have another order"
                : String.join(", ", differences));
      }
    });
  }

  /** Fails if the source has altered one of the tables. */
  void requireUnaltered() throws SQLException {
    requireLayouts(layouts(state()), source.schema());
  }

  /** Fails unless the source keeps its changes for this migration and the copy is complete. */
  void requireFollowed() throws SQLException {
    if (status.phase() == MigrationState.Phase.COPYING) {
      throw new MigrationException("the copy is incomplete: run the step copy again");
    }
    if (!status.followed()) {
      throw new MigrationException(
          "the source's changes were not kept: "
              + source.followObstacle(tables()).orElse("the copy began without following"));
    }
  }

  List<Table> tables() {
    return plan.tables();
  }

  MigrationState state() {
    return new MigrationState(target.control());
  }

  /** The stored position, which may have moved since the migration was loaded. */
  long position() throws SQLException {
    return state().status().orElseThrow().position();
  }

  ChangeLog changeLog() {
    return source.changeLog(status.name(), tables());
  }

  Standby standby() {
    return source.standby(status.name(), tables());
  }

  /** Gives the target's sequences the states of the source's. */
  void copySequences() throws SQLException {
    List<Sequence.State> states = source.states(plan.sequences());
    for (int i = 0; i < states.size(); i++) {
      Sequence.State state = states.get(i);
      target
          .control()
          .execute(
              "SELECT setval(%s, %d, %b)"
                  .formatted(plan.sequences().get(i).target(), state.value(), state.used()));
    }
  }
}
