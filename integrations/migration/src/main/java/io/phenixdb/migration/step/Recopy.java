package io.phenixdb.migration.step;

import io.phenixdb.migration.destination.MigrationState;
import io.phenixdb.migration.destination.TargetCatalog;
import io.phenixdb.migration.model.Definition;
import io.phenixdb.migration.model.Fact;
import io.phenixdb.migration.model.MigrationException;
import io.phenixdb.migration.model.Schema;
import io.phenixdb.migration.model.SqlConnection;
import io.phenixdb.migration.model.Table;
import io.phenixdb.migration.model.TableName;
import io.phenixdb.migration.source.ChangeLog;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The step recopy, which repairs a migration without starting over. Used once.
 *
 * <p>Before the cutover, one transaction drops what is out of date in the target, creates the
 * tables again and returns to the phase of copying. A resumed {@link Copy} does the rest: it brings
 * the other tables to a new snapshot, and ignores the log's changes of the empty ones. After the
 * cutover, the source gets the rows of the named tables from the target.
 */
final class Recopy {
  private final Steps steps;
  private final SqlConnection control;
  private final MigrationState state;
  private final MigrationState.Status status;
  private final TargetCatalog catalog;
  private final Schema schema;
  private final Baseline baseline;
  private final Options options;

  Recopy(Steps steps) throws SQLException {
    this.steps = steps;
    this.control = steps.target().control();
    this.state = steps.state();
    this.status = Migration.requireStatus(steps);
    this.catalog = new TargetCatalog(control);
    this.schema = steps.source().schema();
    this.baseline = Baseline.load(control, schema);
    this.options = steps.options().with(state);
  }

  void run(Set<String> named) throws SQLException {
    for (String name : named) {
      if (!baseline.layouts().containsKey(name)
          && schema.tables().stream().noneMatch(table -> table.source().toString().equals(name))) {
        throw new MigrationException(
            "the source has no table " + name + ": write it as the plan does");
      }
    }
    if (status.phase().isReversed()) {
      toSource(named);
    } else {
      toTarget(named);
    }
  }

  private void toSource(Set<String> named) throws SQLException {
    if (named.isEmpty() || !baseline.layouts().keySet().containsAll(named)) {
      throw new MigrationException(
          "after the cutover, recopy needs --table with migrated tables, whose rows it replaces on the source");
    }
    Baseline renewed = baseline.reidentified(named, schema);
    Migration migration = Migration.load(steps, schema, renewed, Planner.Scope.TABLES);
    migration.standby().fence(); // A rebuilt table has lost its trigger.
    try (WriteBack writeBack = new WriteBack(migration, new Lag(steps.out()))) {
      writeBack.replace(
          migration.tables().stream()
              .filter(table -> named.contains(table.source().toString()))
              .toList());
    }
    control.transaction(() -> renewed.store(state));
    steps.out().println("copied to the source: " + String.join(", ", named));
  }

  private void toTarget(Set<String> named) throws SQLException {
    Planner.requireKnownNames(schema, steps.options());
    if (status.phase() == MigrationState.Phase.CUTTING_OVER) {
      Switchover.reopen(steps.source().standby(status.name(), List.of()), state);
    }
    Plan plan = Planner.plan(schema, options, Planner.Scope.CATALOG);
    plan.requireEssentials(options.excluded());
    Set<String> outdated = outdated(named, plan);
    List<String> undo = status.followed() ? changeLog(plan).undoStatements() : List.of();
    List<TargetCatalog.Item> before = catalog.items();
    control.transaction(() -> {
      List<Table> tables = drop(outdated, plan);
      for (Definition definition : plan.early()) {
        Copy.createIfAbsent(definition, control);
      }
      for (Table table : tables) {
        steps.out().println("copying table " + table.source() + " again");
        Copy.create(table, control);
      }
      state.merge(MigrationState.Note.UNDO_CHANGE_LOG, undo);
      reopenCopy(plan, tables);
    });
    Plan.section(
        steps.out(),
        "left out",
        plan.leftOut().stream().map(each -> each + ": " + each.remark()).toList());
    Set<String> kept =
        Stream.concat(catalog.items().stream(), plan.expected().stream())
            .map(TargetCatalog.Item::toString)
            .collect(Collectors.toSet());
    before.stream()
        .filter(item -> !kept.contains(item.toString()))
        .forEach(item -> steps.warn(item + " was dropped in the target"));
    new Copy(Migration.load(steps, Planner.Scope.DEFINITIONS), options).run();
  }

  private ChangeLog changeLog(Plan plan) {
    return steps.source().changeLog(status.name(), plan.tables());
  }

  /** The tables and other objects that are named, altered, not in the log, or have new options. */
  private Set<String> outdated(Set<String> named, Plan plan) throws SQLException {
    Set<String> outdated = new TreeSet<>(named);
    Drift drift = Drift.of(baseline, schema, options.excluded());
    outdated.addAll(drift.altered().keySet());
    outdated.addAll(drift.newTables());
    baseline.facts().stream()
        .filter(fact -> steps.options().excluded().contains(fact.name()))
        .forEach(fact -> outdated.add(fact.owner()));
    Set<String> chosen = new HashSet<>(options.asText());
    chosen.addAll(options.excluded());
    state.notes(MigrationState.Note.AS_TEXT).forEach(chosen::remove);
    state.notes(MigrationState.Note.EXCLUDED).forEach(chosen::remove);
    plan.tables().stream()
        .filter(table ->
            table.declared().stream()
                .anyMatch(column -> chosen.contains(table.source() + "." + column.sourceName())))
        .forEach(table -> outdated.add(table.source().toString()));
    if (status.followed()) {
      changeLog(plan).uncovered().forEach(table -> outdated.add(table.source().toString()));
    }
    return outdated;
  }

  /** Drops objects with all that depends on them, and returns the tables to copy. */
  private List<Table> drop(Set<String> outdated, Plan plan) throws SQLException {
    Map<TableName, Set<String>> before = catalog.columns();
    Set<String> dropped = new HashSet<>();
    Set<String> next = outdated;
    do {
      for (String owner : next) {
        drop(owner);
      }
      dropped.addAll(next);
      Map<TableName, Set<String>> left = catalog.columns();
      // The cascades of a table are lost while the log's changes of it are ignored.
      Set<TableName> affected =
          Cascades.withDescendants(
              schema.tables().stream()
                  .map(Table::source)
                  .filter(name -> dropped.contains(name.toString()))
                  .collect(Collectors.toSet()),
              schema.cascades());
      next =
          plan.tables().stream()
              .filter(table ->
                  affected.contains(table.source())
                      || !left.getOrDefault(table.target(), Set.of())
                          .equals(before.get(table.target())))
              .map(table -> table.source().toString())
              .filter(name -> !dropped.contains(name))
              .collect(Collectors.toSet());
    } while (!next.isEmpty());
    return plan.tables().stream()
        .filter(table -> dropped.contains(table.source().toString()))
        .toList();
  }

  private void drop(String owner) throws SQLException {
    for (Fact fact : baseline.facts()) {
      if (!fact.owner().equals(owner)) {
        continue;
      }
      boolean replaceable =
          fact.detail().startsWith("CREATE OR REPLACE")
              && !options.excluded().contains(fact.name())
              && schema.definitions().stream()
                  .anyMatch(now -> now.toString().equals(fact.description()));
      if (!replaceable
          && Definition.createdBy(fact.detail()).orElse(null)
              instanceof Definition.Created(String keyword, String name)) {
        control.execute("DROP " + keyword + " IF EXISTS " + name + " CASCADE");
      }
    }
  }

  private void reopenCopy(Plan plan, List<Table> emptied) throws SQLException {
    Set<String> kept =
        plan.tables().stream()
            .filter(table -> !emptied.contains(table))
            .map(table -> table.source().sql())
            .collect(Collectors.toSet());
    for (MigrationState.Chunk chunk : state.chunks()) {
      if (!kept.contains(chunk.table())) {
        state.removeChunk(chunk);
      }
    }
    state.merge(
        MigrationState.Note.UNFOLLOWED,
        emptied.stream().map(table -> table.source().sql()).toList());
    state.merge(MigrationState.Note.AS_TEXT, options.asText());
    state.merge(MigrationState.Note.EXCLUDED, options.excluded());
    state.merge(MigrationState.Note.RECOPIED, List.of(""));
    state.clear(MigrationState.Note.CREATED);
    Baseline.of(schema, options.excluded()).store(state);
    state.enter(MigrationState.Phase.COPYING);
  }
}
