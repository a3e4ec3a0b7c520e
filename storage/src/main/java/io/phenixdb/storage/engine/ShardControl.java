package io.phenixdb.storage.engine;

import io.phenixdb.storage.report.ShardInfo;
import io.phenixdb.storage.report.ShardMove;
import java.util.List;

/** Adds shards to a database and moves rows between them. Thread-safe. */
public interface ShardControl {
  /** Is told how many rows have moved, and returns whether the caller still waits. */
  @FunctionalInterface
  interface Progress {
    boolean moved(long rows);
  }

  /**
   * Adds shards, and gives them an equal share of the hash ring. Rows move afterwards.
   *
   * @throws io.phenixdb.storage.error.DatabaseException 0A000 in a cluster, 22023 and 54000 for the
   *     number, 25006 in a read-only database
   */
  void add(int count);

  /** Adds a shard that takes half of another one's share. Fails as {@link #add} does. */
  void split(int shard);

  /** Returns when all rows are on their shards. A background thread moves them, too. */
  void rebalance(Progress progress);

  /** Names the decoder of the tasks that other nodes send to the shards of this one. */
  default void decodeTasksBy(ShardTask.Decoder decoder) {}

  /** All shards from 0 on; none for a database without shards. */
  List<ShardInfo> list();

  /** The latest moves since opening, the oldest first. */
  List<ShardMove> moves();
}
