package io.phenixdb.storage.database;

import io.phenixdb.storage.effects.CommitTimestamp;
import io.phenixdb.storage.engine.EventJournal.ChangeConsumer;
import io.phenixdb.storage.engine.EventJournal.TableChanges;
import io.phenixdb.storage.engine.FeedRequest;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.journal.ChangeFeed;
import io.phenixdb.storage.transaction.ShardGroup;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * The change feeds of the shards of one process, merged by commit timestamp. Thread-safe.
 *
 * <p>A position is a commit timestamp. A read ends at a timestamp that all shards have applied, so
 * no later commit can come before a position that was handed out.
 *
 * @param engines by the numbers of their shards
 */
record ShardFeeds(ShardGroup group, Supplier<List<StorageDatabase>> engines) {
  /** Each shard has a signal of its own, so a reader waits on one and polls the others. */
  private static final long POLL_NANOS = 5_000_000;

  private static final int READ_AHEAD_ROWS = 2_048;

  /** As a timestamp, this is in January 1970. */
  private static final long MAX_LOG_INDEX = 1L << 48;

  private record Part(long timestamp, TableChanges changes) {}

  /** One shard's commits of a table, read ahead in portions. */
  private static final class Cursor {
    private final JournalFeeder feeder;
    private final long tableId;
    private final Deque<Part> parts = new ArrayDeque<>();
    private long position;
    private long rowsRead = READ_AHEAD_ROWS;

    Cursor(JournalFeeder feeder, long tableId, long after) {
      this.feeder = feeder;
      this.tableId = tableId;
      this.position = after;
    }

    /** The timestamp of the next commit, or {@code Long.MAX_VALUE} at the end. */
    long peek() {
      if (parts.isEmpty() && rowsRead >= READ_AHEAD_ROWS) {
        rowsRead = feeder.readFeed(this::readAhead);
      }
      return parts.isEmpty() ? Long.MAX_VALUE : parts.getFirst().timestamp();
    }

    private long readAhead(ChangeFeed feed) {
      long[] rows = {0};
      feed.readAfter(
          tableId,
          position,
          () -> rows[0] >= READ_AHEAD_ROWS,
          (_, timestamp, changes) -> {
            parts.add(new Part(timestamp, changes));
            position = timestamp;
            rows[0] += MovedRows.count(changes.removed()) + MovedRows.count(changes.added());
          });
      return rows[0];
    }
  }

  private StorageDatabase first() {
    return engines.get().getFirst();
  }

  /** The engines that the committed shard map names. */
  private List<StorageDatabase> committed() {
    int count = first().catalog().sharding().map().count();
    return engines.get().subList(0, count + 1);
  }

  private static JournalFeeder feeder(StorageDatabase engine) {
    return Objects.requireNonNull(engine.parts().journal());
  }

  /**
   * A timestamp up to which all shards have applied their commits. It includes all acknowledged
   * ones.
   */
  private long horizon() {
    long newest =
        committed().stream()
            .mapToLong(engine -> engine.state().published().timestamp())
            .max()
            .orElseThrow();
    group.awaitApplied(0, newest); // It may add shards.
    IntStream.range(1, committed().size()).forEach(shard -> group.awaitApplied(shard, newest));
    return newest;
  }

  /** As {@link EventJournal#changes}. */
  void changes(FeedRequest request, ChangeConsumer consumer) {
    long horizon = horizon();
    List<StorageDatabase> holders =
        first().catalog().sharding().isPartitioned(request.tableId())
            ? committed()
            : List.of(first());
    long position = toTimestamp(request.afterIndex());
    requireKept(position, horizon, holders);
    long since =
        Math.min(request.sinceMillis(), CommitTimestamp.millis(Long.MAX_VALUE))
            << CommitTimestamp.COUNTER_BITS;
    List<Cursor> cursors =
        holders.stream()
            .map(engine ->
                new Cursor(feeder(engine), request.tableId(), Math.max(position, since - 1)))
            .toList();
    while (!request.enough().getAsBoolean()) {
      long timestamp = cursors.stream().mapToLong(Cursor::peek).min().orElseThrow();
      if (timestamp > horizon) {
        break;
      }
      List<TableChanges> parts = new ArrayList<>();
      for (Cursor cursor : cursors) {
        if (cursor.peek() == timestamp) {
          parts.add(cursor.parts.remove().changes());
        }
      }
      if (!MovedRows.areOnlyChange(parts)) {
        consumer.commit(timestamp, timestamp, merged(parts));
      }
    }
    requireKept(position, horizon, holders); // Retention may have overtaken the cursors.
  }

  private static TableChanges merged(List<TableChanges> parts) {
    return new TableChanges(
        parts.getFirst().tableId(),
        parts.stream().flatMap(part -> part.removed().stream()).toList(),
        parts.stream().flatMap(part -> part.added().stream()).toList());
  }

  /**
   * A position from before ADD SHARDS is a log index of shard 0, which is far below any timestamp.
   */
  private long toTimestamp(long position) {
    return position == 0 || position > MAX_LOG_INDEX
        ? position
        : feeder(first()).readFeed(feed -> feed.timestampAt(position));
  }

  private static void requireKept(long position, long horizon, List<StorageDatabase> holders) {
    if (position != 0
        && (position > horizon
            || holders.stream().anyMatch(engine -> position < feeder(engine).completeAfter()))) {
      throw new DatabaseException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "the change feed may lack changes after commit "
              + position
              + ", which is older than the retained changes or from another database; position 0 resumes from the oldest retained change");
    }
  }

  /** As {@link EventJournal#lastChange}. A commit counts only once it is published. */
  long lastChange(long tableId) {
    return committed().stream()
        .mapToLong(engine ->
            Math.min(feeder(engine).lastChange(tableId), engine.state().published().timestamp()))
        .sum();
  }

  /** As {@link EventJournal#awaitChange}. */
  boolean awaitChange(long tableId, long seen, long nanos) {
    for (long left = nanos; left > 0; left -= POLL_NANOS) {
      if (first()
          .state()
          .commits()
          .await(() -> lastChange(tableId) != seen, Math.min(left, POLL_NANOS))) {
        return true;
      }
    }
    return false;
  }

  /**
   * Shards share their snapshots, so the feeder of an idle one would retain the old rows of all.
   */
  void releaseOldVersions() {
    if (first().parts().journal() instanceof JournalFeeder journal && journal.feeding()) {
      long horizon = horizon();
      committed().forEach(engine -> feeder(engine).releaseUpTo(horizon));
    }
  }
}
