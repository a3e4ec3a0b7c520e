package io.phenixdb.migration.step;

import io.phenixdb.migration.destination.TargetFeed;
import io.phenixdb.migration.model.Row;
import io.phenixdb.migration.model.Table;
import io.phenixdb.migration.source.Standby;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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

  private final Standby.Writer writer;
  private final TargetFeed feed;
  private final Lag lag;
  private long position;

  WriteBack(Migration migration, Lag lag) throws SQLException {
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
      writer.advance(
          position,
          batch.end(),
          () -> {
            for (Map.Entry<Table, List<TargetFeed.Entry>> table : batch.changes().entrySet()) {
              write(table.getKey(), table.getValue());
            }
          });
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

  private void write(Table table, List<TargetFeed.Entry> entries) throws SQLException {
    List<Row> deleted = new ArrayList<>();
    List<Row> inserted = new ArrayList<>();
    if (table.hasKey()) {
      Map<Row, TargetFeed.Entry> latest = new LinkedHashMap<>();
      for (TargetFeed.Entry entry : entries) {
        if (latest.put(table.identity(entry.row()), entry) == null
            && !entry.kind().equals("INSERT")) {
          deleted.add(entry.row());
        }
      }
      latest.values().stream()
          .filter(entry -> !entry.kind().equals("DELETE"))
          .forEach(entry -> inserted.add(entry.row()));
    } else {
      Map<Row, Integer> surplus = new LinkedHashMap<>();
      entries.forEach(entry ->
          surplus.merge(entry.row(), entry.kind().equals("DELETE") ? -1 : 1, Integer::sum));
      surplus.forEach((row, count) ->
          (count < 0 ? deleted : inserted).addAll(Collections.nCopies(Math.abs(count), row)));
    }
    writer.delete(table, deleted);
    writer.insert(table, inserted);
  }

  @Override
  public void close() {
    writer.close();
  }
}
