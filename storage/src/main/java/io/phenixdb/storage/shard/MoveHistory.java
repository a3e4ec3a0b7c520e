package io.phenixdb.storage.shard;

import io.phenixdb.storage.engine.report.ShardMove;
import java.time.Clock;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/** The latest moves of rows between shards. Thread-safe. */
public final class MoveHistory {
  private static final int MAX_ENTRIES = 4_096;

  private final Clock clock;
  private final SequencedMap<Key, ShardMove> moves = new LinkedHashMap<>();
  private long rows;

  private record Key(long tableId, int fromShard, int toShard, String reason) {}

  MoveHistory(Clock clock) {
    this.clock = clock;
  }

  /** Records that rows have moved, given the shard that each went to. */
  synchronized void add(long tableId, int fromShard, int[] toShards, String reason) {
    long now = clock.millis();
    for (RowGroup moved : RowGroup.of(toShards)) {
      moves.compute(
          new Key(tableId, fromShard, moved.shard(), reason),
          (_, old) ->
              new ShardMove(
                  tableId,
                  fromShard,
                  moved.shard(),
                  moved.size() + (old == null ? 0 : old.rows()),
                  reason,
                  old == null ? now : old.firstMillis(),
                  now));
    }
    rows += toShards.length;
    while (moves.size() > MAX_ENTRIES) {
      moves.pollFirstEntry();
    }
  }

  /** The moves, the oldest first. */
  public synchronized List<ShardMove> all() {
    return List.copyOf(moves.values());
  }

  /** The number of rows that have moved since opening. */
  public synchronized long rows() {
    return rows;
  }
}
