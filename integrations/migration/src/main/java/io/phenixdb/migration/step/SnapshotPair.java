package io.phenixdb.migration.step;

import io.phenixdb.migration.destination.TargetFeed;
import io.phenixdb.migration.model.Row;
import io.phenixdb.migration.model.SqlConnection;
import io.phenixdb.migration.model.Table;
import io.phenixdb.migration.source.Audit;
import io.phenixdb.migration.source.Snapshot;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Snapshots of source and target that contain the same transactions, so that neither lag nor
 * concurrent writes cause false alarms. Opening them needs the turn; reading them does not.
 *
 * <p>Before the cutover, the log is applied up to exactly the source's snapshot. After it, the
 * target's snapshot opens between two markers, and changes are written back up to the second. The
 * rows that changed between the markers are skipped.
 */
final class SnapshotPair implements AutoCloseable {
  private final Steps steps;
  private final int jobs;
  private final List<SqlConnection> sessions = new ArrayList<>();
  private final Map<Table, Set<Row>> skipped = new HashMap<>();
  private Snapshot snapshot = new Snapshot(List.of(), Snapshot.NO_POSITION);
  private long marker;

  /** What one thread reads. */
  record Worker(Audit source, SqlConnection target) {}

  SnapshotPair(Steps steps, int jobs) {
    this.steps = steps;
    this.jobs = jobs;
  }

  /**
   * Opens the current states, of databases that nobody writes to or that do not follow each other.
   */
  void openCurrent(List<Table> tables) throws SQLException {
    openTarget();
    snapshot = steps.source().snapshot(tables, jobs, false);
  }

  /** Opens equal states. Before the cutover, the feed is needed only for {@link #marker}. */
  void openAligned(Migration migration, @Nullable TargetFeed feed) throws SQLException {
    if (migration.status().phase().isReversed()) {
      alignWithTarget(migration);
      return;
    }
    Replay.prepareSnapshot(migration);
    snapshot = steps.source().snapshot(migration.tables(), jobs, true);

    Replay.catchUp(migration, snapshot.position());
    marker = feed == null ? 0 : feed.mark();
    openTarget();
  }

  private void alignWithTarget(Migration migration) throws SQLException {
    try (WriteBack writeBack = new WriteBack(migration, new Lag(steps.out()))) {
      TargetFeed feed = writeBack.feed();
      connect();
      feed.mark(); // The first marker reads the backlog, which would widen the gap.
      marker = feed.mark();
      openTarget();
      long after = feed.mark();
      feed.forEachRow(
          marker,
          after,
          (table, row) ->
              skipped.computeIfAbsent(table, _ -> new HashSet<>()).add(table.identity(row)));
      writeBack.catchUp(after);
    }
    snapshot = steps.source().snapshot(migration.tables(), jobs, false);
  }

  private void connect() throws SQLException {
    while (sessions.size() < jobs) {
      sessions.add(steps.target().connectAsReplica());
    }
  }

  private void openTarget() throws SQLException {
    connect();
    for (SqlConnection session : sessions) {
      session.execute("BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY");
      session.execute("SELECT COUNT(*) FROM pg_namespace");
    }
  }

  /** A position of the target's feed up to which both snapshots have all commits. */
  long marker() {
    return marker;
  }

  /** The identifying values of the rows that cannot be compared. */
  Set<Row> skipped(Table table) {
    return skipped.getOrDefault(table, Set.of());
  }

  Audit source() {
    return snapshot.readers().getFirst().audit();
  }

  /** Runs a job for each table, once. Locked tables come first, and are then released. */
  void forEach(List<Table> tables, Parallel.Job<Worker, Table> job, Runnable tick)
      throws SQLException {
    List<Table> rest = new ArrayList<>(tables);
    if (snapshot.locked() instanceof Snapshot.Locked locked) {
      Parallel.run(
          workers(List.of(locked.reader())),
          tables.stream().filter(locked.tables()::contains).toList(),
          job,
          tick);
      locked.reader().close();
      rest.removeAll(locked.tables());
    }
    Parallel.run(workers(snapshot.readers()), rest, job, tick);
  }

  private List<Worker> workers(List<Snapshot.Reader> readers) {
    return IntStream.range(0, readers.size())
        .mapToObj(i -> new Worker(readers.get(i).audit(), sessions.get(i)))
        .toList();
  }

  @Override
  public void close() {
    snapshot.close();
    sessions.forEach(SqlConnection::close);
  }
}
