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
  private List<Snapshot.Reader> readers = List.of();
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
    readers = steps.source().snapshot(tables, jobs, false).readers();
  }

  /** Opens equal states. Before the cutover, the feed is needed only for {@link #marker}. */
  void openAligned(Migration migration, @Nullable TargetFeed feed) throws SQLException {
    if (migration.status().phase().isReversed()) {
      alignWithTarget(migration);
      return;
    }
    Snapshot snapshot = steps.source().snapshot(migration.tables(), jobs, true);
    readers = snapshot.readers();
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
    readers = steps.source().snapshot(migration.tables(), jobs, false).readers();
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

  List<Worker> workers() {
    return IntStream.range(0, readers.size())
        .mapToObj(i -> new Worker(readers.get(i).audit(), sessions.get(i)))
        .toList();
  }

  @Override
  public void close() {
    readers.forEach(Snapshot.Reader::close);
    sessions.forEach(SqlConnection::close);
  }
}
