package io.phenixdb.storage.database;

import io.phenixdb.storage.catalog.Sharding;
import io.phenixdb.storage.database.FeedSources.Feed;
import io.phenixdb.storage.database.FeedSources.Part;
import io.phenixdb.storage.engine.EventJournal.ChangeConsumer;
import io.phenixdb.storage.engine.EventJournal.TableChanges;
import io.phenixdb.storage.engine.FeedRequest;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.effects.CommitTimestamp;
import io.phenixdb.storage.transaction.journal.ChangeFeed;
import io.phenixdb.storage.transaction.journal.LazyBatches;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/**
 * The change feeds of all shards, merged by commit timestamp. Thread-safe.
 *
 * <p>A position is a commit timestamp. A read ends at a timestamp that all shards have applied, so
 * no later commit can come before a position that was handed out.
 *
 * @param first shard 0
 */
record ShardFeeds(StorageDatabase first, FeedSources sources) {

  /** As a timestamp, this is in January 1970. */
  static final long MAX_LOG_INDEX = 1L << 48;

  /** One shard's commits of some tables, read ahead in portions. */
  private static final class Cursor {
    private final Feed feed;
    private final List<Long> tableIds;
    private final Deque<Part> parts = new ArrayDeque<>();
    private long position;
    private boolean more = true;

    Cursor(Feed feed, List<Long> tableIds, long after) {
      this.feed = feed;
      this.tableIds = tableIds;
      this.position = after;
    }

    /** The timestamp of the next commit, or {@code Long.MAX_VALUE} at the end. */
    long peek() {
      if (parts.isEmpty() && more) {
        List<Part> portion = feed.readAllAfter(tableIds, position);
        parts.addAll(portion);
        more = FeedSources.isFull(portion);
        position = more ? parts.getLast().timestamp() : position;
      }
      return parts.isEmpty() ? Long.MAX_VALUE : parts.getFirst().timestamp();
    }
  }

  /** As {@link EventJournal#changes}. */
  void changes(FeedRequest request, ChangeConsumer consumer) {
    long horizon = sources.horizon();
    Sharding sharding = first.catalog().sharding();
    List<Long> all = List.copyOf(request.tableIds());
    List<Long> partitioned = all.stream().filter(sharding::isPartitioned).toList();
    int lastShard = partitioned.isEmpty() ? 0 : sharding.groupCount();
    List<Feed> holders =
        IntStream.rangeClosed(0, lastShard)
            .mapToObj(shard -> sources.feed(shard, horizon))
            .toList();
    long position = toTimestamp(request.afterIndex());
    long start = partitioned.isEmpty() ? 0 : sharding.layout().feedStart();
    long complete = completeAfter(start, holders, all);
    requireKept(position, complete, horizon);
    long since =
        Math.min(request.sinceMillis(), CommitTimestamp.millis(Long.MAX_VALUE))
            << CommitTimestamp.COUNTER_BITS;
    if (position == 0) {
      ChangeFeed.requireCompleteSince(since, complete);
    }
    // Some shards lack their parts of older commits. The cursors read them, and so find a gap.
    ChangeConsumer ofCompleteCommits =
        (id, timestamp, changes) -> {
          if (timestamp > complete) {
            consumer.commit(id, timestamp, changes);
          }
        };
    List<Cursor> cursors =
        IntStream.rangeClosed(0, lastShard)
            .mapToObj(shard ->
                new Cursor(
                    holders.get(shard),
                    shard == 0 ? all : partitioned,
                    Math.max(Math.max(position, start), since - 1)))
            .toList();
    try {
      merge(cursors, horizon, request, ofCompleteCommits);
    } finally {
      holders.forEach(Feed::release);
    }
    // Retention may have overtaken the cursors.
    requireKept(position, completeAfter(start, holders, all), horizon);
  }

  private static long completeAfter(long start, List<Feed> holders, List<Long> tableIds) {
    return holders.stream()
        .mapToLong(feed -> Math.max(feed.completeAfter(), feed.erasedUpTo(tableIds)))
        .reduce(start, Math::max);
  }

  private static void merge(
      List<Cursor> cursors, long horizon, FeedRequest request, ChangeConsumer consumer) {
    while (!request.enough().getAsBoolean()) {
      long timestamp = cursors.stream().mapToLong(Cursor::peek).min().orElseThrow();
      if (timestamp > horizon) {
        break;
      }
      Map<Long, List<TableChanges>> byTable = new TreeMap<>();
      for (Cursor cursor : cursors) {
        while (!cursor.parts.isEmpty() && cursor.peek() == timestamp) {
          TableChanges part = cursor.parts.remove().changes();
          byTable.computeIfAbsent(part.tableId(), _ -> new ArrayList<>()).add(part);
        }
      }
      for (List<TableChanges> parts : byTable.values()) {
        if (!MovedRows.areOnlyChange(parts)) {
          consumer.commit(timestamp, timestamp, merged(parts));
        }
      }
    }
  }

  private static TableChanges merged(List<TableChanges> parts) {
    return new TableChanges(
        parts.getFirst().tableId(),
        LazyBatches.concat(parts.stream().map(TableChanges::removed).toList()),
        LazyBatches.concat(parts.stream().map(TableChanges::added).toList()));
  }

  /**
   * A position from before ADD SHARDS is a log index of shard 0, which is far below any timestamp.
   */
  private long toTimestamp(long position) {
    return position == 0 || position > MAX_LOG_INDEX
        ? position
        : Objects.requireNonNull(first.parts().journal())
            .readFeed(feed -> feed.timestampAt(position));
  }

  private static void requireKept(long position, long completeAfter, long horizon) {
    if (position != 0 && (position < completeAfter || position > horizon)) {
      throw new DatabaseException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "the change feed may lack changes after commit "
              + position
              + ", which is older than the retained changes or a gap, or from another database; it is complete with AFTER => "
              + completeAfter);
    }
  }

  /** As {@link EventJournal#lastChange}. */
  long lastChange(long tableId) {
    return sources.lastChange(tableId);
  }

  /** As {@link EventJournal#awaitChange}. */
  boolean awaitChange(long tableId, long seen, long nanos) {
    for (long left = nanos; lastChange(tableId) == seen; left -= sources.pollInterval().toNanos()) {
      if (left <= 0) {
        return false;
      }
      LockSupport.parkNanos(Math.min(left, sources.pollInterval().toNanos()));
    }
    return true;
  }
}
