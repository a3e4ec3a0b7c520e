package io.phenixdb.migration.step;

import io.phenixdb.migration.destination.MigrationState;
import io.phenixdb.migration.destination.Turn;
import io.phenixdb.migration.model.KeyFilter;
import io.phenixdb.migration.model.Schema;
import io.phenixdb.migration.model.Table;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.stream.Stream;

/** Compares a {@link SnapshotPair}, and prints the differences. Used once. */
final class Verify {
  private final Steps steps;
  private final SnapshotPair snapshots;

  private final LongAdder rows = new LongAdder();
  private final Queue<String> differences = new ConcurrentLinkedQueue<>();

  /** A comparison of open snapshots. */
  Verify(Steps steps, SnapshotPair snapshots) {
    this.steps = steps;
    this.snapshots = snapshots;
  }

  /** The step verify. Returns whether source and target are equal. */
  static boolean run(Steps steps) throws SQLException {
    try (SnapshotPair snapshots = new SnapshotPair(steps, steps.options().jobs())) {
      SchemaComparison schemas = open(steps, snapshots);
      return new Verify(steps, snapshots).everything(schemas).isEmpty();
    }
  }

  private static SchemaComparison open(Steps steps, SnapshotPair snapshots) throws SQLException {
    try (Turn _ = steps.turn()) {
      if (steps.state().status().isEmpty()) {
        Schema schema = steps.source().schema();
        SchemaComparison schemas =
            new SchemaComparison(
                steps,
                Planner.plan(
                    schema,
                    steps.options().excluding(Migration.missingGeneratedColumns(steps, schema)),
                    Planner.Scope.CATALOG),
                null);
        snapshots.openCurrent(schemas.comparable());
        return schemas;
      }
      Migration migration = Migration.load(steps, Planner.Scope.CATALOG);
      migration.drift().notices().forEach(steps::warn);
      if (migration.status().followed()
          || migration.status().phase() == MigrationState.Phase.COPYING) {
        migration.requireFollowed();
        snapshots.openAligned(migration, null);
      } else {
        snapshots.openCurrent(migration.tables());
      }
      return new SchemaComparison(steps, migration.plan(), migration);
    }
  }

  /** Compares the definitions and all rows, and returns one of the differences. */
  Optional<String> everything(SchemaComparison schemas) throws SQLException {
    List<Table> tables = schemas.comparable();
    compare(tables, _ -> List.of());
    List<String> ofSchema = schemas.run(snapshots.source(), tables);
    ofSchema.forEach(steps.out()::println);

    int changing = tables.stream().mapToInt(table -> snapshots.skipped(table).size()).sum();
    steps
        .out()
        .printf(
            Locale.ROOT,
            "verified: %d tables, %d rows, %s%s%n",
            tables.size(),
            rows.sum(),
            !differences.isEmpty()
                ? "differences in " + differences.size() + " of the tables"
                : ofSchema.isEmpty() ? "no differences" : "differences in the definitions",
            changing == 0 ? "" : "; skipped " + changing + " rows that were changing");
    return Stream.concat(differences.stream(), ofSchema.stream()).findFirst();
  }

  /** Compares some rows of some tables, and returns one of the differences. */
  Optional<String> only(List<Table> tables, ChangedKeys keys) throws SQLException {
    compare(tables, keys::filters);
    return differences.stream().findFirst();
  }

  private void compare(List<Table> tables, Function<Table, List<KeyFilter>> filtersOf)
      throws SQLException {
    snapshots.forEach(
        tables,
        (worker, table) -> {
          TableComparison comparison = new TableComparison(table, snapshots.skipped(table), rows);
          List<KeyFilter> filters = filtersOf.apply(table);
          List<String> lines =
              filters.isEmpty()
                  ? comparison.run(worker.source(), worker.target())
                  : comparison.run(worker.source(), worker.target(), filters);
          if (!lines.isEmpty()) {
            differences.add(lines.getFirst());
            steps.out().println(String.join(System.lineSeparator(), lines));
          }
        },
        () -> steps.out().printf(Locale.ROOT, "  %d rows compared%n", rows.sum()));
  }
}
