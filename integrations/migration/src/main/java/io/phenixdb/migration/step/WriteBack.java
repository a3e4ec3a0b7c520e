package io.phenixdb.migration.step;

import io.phenixdb.migration.destination.Target;
import io.phenixdb.migration.destination.TargetCatalog;
import io.phenixdb.migration.destination.TargetFeed;
import io.phenixdb.migration.model.Row;
import io.phenixdb.migration.model.SqlConnection;
import io.phenixdb.migration.model.SqlText;
import io.phenixdb.migration.model.Table;
import io.phenixdb.migration.model.TableName;
import io.phenixdb.migration.source.Standby;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;

/**
 * Applies the target's commits to the source after the cutover. The source stores the position in
 * the transaction that changes its rows.
 *
 * <p>The feed does not order the changes within a commit. A batch of commits is therefore reduced
 * to its net effect, and all old rows are deleted before the new ones are inserted, so that no
 * unique key is violated on the way. Confined to one thread.
 */
final class WriteBack implements AutoCloseable {
  private static final String DIRECTION = "target to source";
  private static final Duration POLL = Duration.ofMillis(500);

  private static final int COPIED_ROWS = 1000;

  private final Target target;
  private final Standby.Writer writer;
  private final TargetFeed feed;
  private final Lag lag;
  private long position;

  WriteBack(Migration migration, Lag lag) throws SQLException {
    this.target = migration.target();
    Map<TableName, Set<String>> columns = new TargetCatalog(target.control()).columns();
    migration
        .tables()
        .forEach(table ->
            TargetFeed.requireSameColumns(table, columns.getOrDefault(table.target(), Set.of())));
    migration.suspendTriggers();
    this.writer = migration.standby().writer();
    try {
      this.position = writer.position();
    } catch (SQLException e) {
      writer.close();
      throw e;
    }
    this.feed = new TargetFeed(migration.target().control(), migration.tables(), position);
    this.lag = lag;
  }

  /** The feed, which closes with this object. */
  TargetFeed feed() {
    return feed;
  }

  /** Writes back every commit that the target has acknowledged. */
  void catchUp() throws SQLException {
    catchUp(feed.mark());
  }

  /** Writes back the commits up to a position of the feed. */
  void catchUp(long until) throws SQLException {
    Instant start = Instant.now();
    while (position < until) {
      TargetFeed.Batch batch = feed.read(position, until);
      writer.advance(position, batch.end(), () -> write(batch, List.of()));
      position = batch.end();
      lag.record(
          DIRECTION,
          batch.size(),
          batch.size() == 0 ? Duration.ZERO : Duration.between(start, Instant.now()));
    }
  }

  void follow(Replay.Stop stop) throws SQLException {
    while (!stop.isWanted()) {
      catchUp();
      LockSupport.parkNanos(POLL.toNanos());
    }
  }

  /** Replaces all rows of some tables and catches up, in one transaction. Their writers wait. */
  void replace(List<Table> tables) throws SQLException {
    try (SqlConnection session = target.connect()) {
      session.execute("BEGIN ISOLATION LEVEL READ COMMITTED");
      session.execute(
          "LOCK TABLE "
              + SqlText.join(tables, table -> table.target().sql(), ", ")
              + " IN EXCLUSIVE MODE");
      long until = feed.mark();
      writer.advance(
          position,
          until,
          () -> {
            for (long at = position; at < until; ) {
              TargetFeed.Batch batch = feed.read(at, until);
              write(batch, tables);
              at = batch.end();
            }
            for (Table table : tables) {
              replace(table, session);
            }
          });
      position = until;
    }
  }

  private void replace(Table table, SqlConnection session) throws SQLException {
    writer.deleteAll(table);
    List<Row> rows = new ArrayList<>();
    Target.read(
        session,
        Target.allRows(table),
        row -> {
          rows.add(row);
          if (rows.size() == COPIED_ROWS) {
            writer.insert(table, rows);
            rows.clear();
          }
        });
    writer.insert(table, rows);
  }

  private void write(TargetFeed.Batch batch, List<Table> except) throws SQLException {
    for (Map.Entry<Table, List<TargetFeed.Entry>> table : batch.changes().entrySet()) {
      if (!except.contains(table.getKey())) {
        write(table.getKey(), table.getValue());
      }
    }
  }

  private void write(Table table, List<TargetFeed.Entry> entries) throws SQLException {
    Map<Row, Integer> surplus = new LinkedHashMap<>();
    entries.forEach(entry -> surplus.merge(entry.row(), entry.added() ? 1 : -1, Integer::sum));
    List<Row> deleted = new ArrayList<>();
    List<Row> inserted = new ArrayList<>();
    surplus.forEach((row, count) ->
        (count < 0 ? deleted : inserted).addAll(Collections.nCopies(Math.abs(count), row)));
    writer.delete(table, deleted);
    writer.insert(table, inserted);
  }

  @Override
  public void close() throws SQLException {
    writer.close();
    feed.close();
  }
}
