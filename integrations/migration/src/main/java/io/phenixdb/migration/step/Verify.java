package io.phenixdb.migration.step;

import io.phenixdb.migration.destination.MigrationState;
import io.phenixdb.migration.destination.TargetFeed;
import io.phenixdb.migration.destination.Turn;
import io.phenixdb.migration.model.Row;
import io.phenixdb.migration.model.SqlConnection;
import io.phenixdb.migration.model.Table;
import io.phenixdb.migration.model.TableName;
import io.phenixdb.migration.source.Snapshot;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;

/**
 * The step verify. It compares two snapshots that contain the same transactions, so neither lag nor
 * concurrent writes cause false alarms.
 *
 * <p>Before the cutover, it takes the turn from the follower, opens a snapshot of the source,
 * applies the log up to exactly that snapshot, and opens one of the target. After the cutover, it
 * opens the target's snapshot between two markers and writes back up to the second. Rows that
 * changed between the markers are skipped. The follower goes on while the snapshots are read.
 */
final class Verify {
  private final Steps steps;
  private final List<SqlConnection> sessions = new ArrayList<>();
  private final Map<TableName, Set<Row>> skipped = new HashMap<>();

  private record Worker(Snapshot.Reader source, SqlConnection target) {}

  private record Opened(List<Table> tables, Snapshot snapshot, List<TableName> uncopied) {}

  Verify(Steps steps) {
    this.steps = steps;
  }

  /** Compares all tables, and returns whether they are equal. */
  boolean run() throws SQLException {
    try {
      Opened opened = open();
      try (Snapshot snapshot = opened.snapshot()) {
        opened
            .uncopied()
            .forEach(name -> steps.out().println("table " + name + ": missing in the target"));
        return compare(opened.tables(), snapshot) && opened.uncopied().isEmpty();
      }
    } finally {
      sessions.forEach(SqlConnection::close);
    }
  }

  private Opened open() throws SQLException {
    try (Turn _ = steps.turn()) {
      if (new MigrationState(steps.target().control()).status().isEmpty()) {
        return openUnrelated();
      }
      Migration migration = Migration.load(steps, false);
      if (migration.status().phase() == MigrationState.Phase.COPYING) {
        migration.requireFollowed();
      }
      boolean reversed = migration.status().phase().isReversed();
      return new Opened(
          migration.tables(),
          reversed ? alignWithTarget(migration) : alignWithSource(migration),
          migration.newTables());
    }
  }

  private Opened openUnrelated() throws SQLException {
    List<Table> tables = new ArrayList<>();
    List<TableName> missing = new ArrayList<>();
    for (Table table : Planner.plan(steps.source().schema(), steps.options(), false).tables()) {
      if (steps.target().has(table.target())) {
        tables.add(table);
      } else {
        missing.add(table.source());
      }
    }
    openTargetSnapshots();
    return new Opened(
        tables, steps.source().snapshot(tables, steps.options().jobs(), false), missing);
  }

  private Snapshot alignWithSource(Migration migration) throws SQLException {
    boolean followed = migration.status().followed();
    Snapshot snapshot =
        steps.source().snapshot(migration.tables(), steps.options().jobs(), followed);
    try {
      if (followed) {
        Replay.catchUp(migration, snapshot.position());
      }
      openTargetSnapshots();
      return snapshot;
    } catch (SQLException | RuntimeException e) {
      snapshot.close();
      throw e;
    }
  }

  private Snapshot alignWithTarget(Migration migration) throws SQLException {
    try (WriteBack writeBack = new WriteBack(migration, new Lag(steps.out()))) {
      TargetFeed feed = writeBack.feed();
      long before = feed.mark();
      openTargetSnapshots();
      long after = feed.mark();
      while (before < after) {
        TargetFeed.Batch batch = feed.read(before, after);
        batch
            .changes()
            .forEach((table, entries) ->
                entries.forEach(entry ->
                    skipped
                        .computeIfAbsent(table.source(), _ -> new HashSet<>())
                        .add(table.identity(entry.row()))));
        before = batch.end();
      }
      writeBack.catchUp(after);
    }
    return steps.source().snapshot(migration.tables(), steps.options().jobs(), false);
  }

  private void openTargetSnapshots() throws SQLException {
    while (sessions.size() < steps.options().jobs()) {
      sessions.add(steps.target().connectAsReplica());
    }
    for (SqlConnection session : sessions) {
      session.execute("BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY");
      session.execute("SELECT COUNT(*) FROM pg_namespace");
    }
  }

  private boolean compare(List<Table> tables, Snapshot snapshot) throws SQLException {
    List<Worker> workers =
        IntStream.range(0, snapshot.readers().size())
            .mapToObj(i -> new Worker(snapshot.readers().get(i), sessions.get(i)))
            .toList();
    LongAdder rows = new LongAdder();
    LongAdder differing = new LongAdder();
    Parallel.run(
        workers,
        tables,
        (worker, table) -> {
          TableComparison comparison =
              new TableComparison(table, skipped.getOrDefault(table.source(), Set.of()), rows);
          List<String> differences = comparison.run(worker.source(), worker.target());
          if (!differences.isEmpty()) {
            differing.increment();
            steps.out().println(String.join(System.lineSeparator(), differences));
          }
        },
        () -> steps.out().printf("  %d rows compared%n", rows.sum()));
    int changing = skipped.values().stream().mapToInt(Set::size).sum();
    steps
        .out()
        .printf(
            "verified: %d tables, %d rows, %s%s%n",
            tables.size(),
            rows.sum(),
            differing.sum() == 0
                ? "no differences"
                : "differences in " + differing.sum() + " of the tables",
            changing == 0 ? "" : "; skipped " + changing + " rows that were changing");
    return differing.sum() == 0;
  }
}
