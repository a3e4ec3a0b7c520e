package io.phenixdb.storage.database;

import io.phenixdb.storage.engine.EventJournal.TableChanges;
import io.phenixdb.storage.runtime.protocol.MethodId;
import io.phenixdb.storage.runtime.protocol.Since;
import io.phenixdb.storage.transaction.journal.LazyBatches;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Where {@link ShardFeeds} finds the change feed of each shard. Thread-safe. */
interface FeedSources {
  /** The rows that one read of a feed returns at least, unless it reaches the end. */
  int PORTION_ROWS = 2_048;

  /**
   * A timestamp at or after all acknowledged commits. The catalog names all shards that exist at
   * it.
   */
  long horizon();

  /** The feed of a shard, complete up to a horizon. */
  Feed feed(int shard, long horizon);

  /** The sum of {@link ShardEngine#lastChange} over all shards. */
  long lastChange(long tableId);

  /** How often a waiting reader asks for that. */
  Duration pollInterval();

  /** Whether more commits may follow a portion. */
  static boolean isFull(List<Part> portion) {
    return portion.stream().mapToLong(Part::rows).sum() >= PORTION_ROWS;
  }

  /** What a commit has changed in one table on one shard. */
  record Part(long timestamp, TableChanges changes) {
    long rows() {
      return LazyBatches.countRows(changes.removed()) + LazyBatches.countRows(changes.added());
    }
  }

  /** The change feed of one replica. */
  interface Feed {
    /** The next portion of a table's commits after a timestamp. */
    @MethodId(-1160987473)
    List<Part> readAfter(long tableId, long timestamp);

    /** The next portion of the commits of several tables. It ends with a whole commit. */
    @MethodId(2201)
    List<Part> readAllAfter(List<Long> tableIds, long timestamp);

    /** A timestamp after which it has every commit. */
    @MethodId(746734644)
    long completeAfter();

    /** The timestamp up to which the changes of any of some tables are erased, or 0. */
    @Since(6)
    @MethodId(2612)
    default long erasedUpTo(List<Long> tableIds) {
      return 0;
    }

    /** Ends the reading. Other nodes do not call it. */
    @MethodId(2507)
    default void release() {}
  }

  /** The feed of an engine in this process. */
  record LocalFeed(JournalFeeder feeder) implements Feed {
    @Override
    public List<Part> readAfter(long tableId, long after) {
      return readAllAfter(List.of(tableId), after);
    }

    @Override
    public List<Part> readAllAfter(List<Long> tableIds, long after) {
      return feeder.readFeed(feed -> {
        List<Part> parts = new ArrayList<>();
        long[] rows = {0};
        feed.readAfter(
            Set.copyOf(tableIds),
            after,
            () -> rows[0] >= PORTION_ROWS,
            (_, timestamp, changes) -> {
              parts.add(new Part(timestamp, changes));
              rows[0] += parts.getLast().rows();
            });
        return parts;
      });
    }

    @Override
    public long completeAfter() {
      return feeder.completeAfter();
    }

    @Override
    public long erasedUpTo(List<Long> tableIds) {
      return feeder.readFeed(feed -> feed.erasedUpTo(tableIds));
    }
  }
}
