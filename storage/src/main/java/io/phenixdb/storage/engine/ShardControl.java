package io.phenixdb.storage.engine;

import io.phenixdb.storage.engine.report.ShardDecision;
import io.phenixdb.storage.engine.report.ShardInfo;
import io.phenixdb.storage.engine.report.ShardMove;
import io.phenixdb.storage.engine.report.ShardReplica;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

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
   * @throws io.phenixdb.storage.error.DatabaseException 22023 and 54000 for the number, 25006 in a
   *     read-only database
   */
  void add(int count);

  /** Adds a shard that takes half of another one's share. Fails as {@link #add} does. */
  void split(int shard);

  /**
   * Gives the shares of two shards to the one with the higher number. Fails as {@link #add} does.
   */
  void merge(int one, int other);

  /**
   * Sets {@link ShardSetting#SHARD_GROUPS}, and spreads the shards accordingly. Fails as {@link
   * #add} does.
   */
  void setGroups(int count);

  /** Returns when all rows are on their shards. A background thread moves them, too. */
  void rebalance(Progress progress);

  /** All shards from 0 on; none for a database without shards. */
  List<ShardInfo> list();

  /** The latest moves of rows that any node has made since it was opened, the oldest first. */
  List<ShardMove> moves();

  /** Counts a statement that a driver has sent to this node because its key is in a group. */
  default void countRouted(int group) {}

  /** The id of this node; null outside a cluster. */
  default @Nullable String self() {
    return null;
  }

  /**
   * The last known leader of a group; null if none is known, or outside a cluster. It does not
   * block.
   */
  default @Nullable String leader(int group) {
    return null;
  }

  /**
   * The nodes last known to have a replica of a group; none outside a cluster. It does not block.
   */
  default List<String> replicas(int group) {
    return List.of();
  }

  /**
   * The first group from 1 on that has no leader, or whose replica on this node is not open or has
   * not caught up; none outside a cluster. It may wait briefly for the leaders.
   */
  default OptionalInt unavailableGroup() {
    return OptionalInt.empty();
  }

  /** The first group from 1 on whose replica on this node has failed and is not repaired yet. */
  default OptionalInt failedGroup() {
    return OptionalInt.empty();
  }

  /** Asks the nodes for the state of all replicas; none outside a cluster or without shards. */
  default List<ShardReplica> survey() {
    return List.of();
  }

  /**
   * Changes the placement of shards, and returns when that is done.
   *
   * @param alive called while waiting; what it throws ends the wait, but not the change
   * @throws DatabaseException 0A000 outside a cluster, 25006 unless this node leads it, 22023,
   *     42704 or 42710 for the shard and the nodes, 55000
   */
  default void place(PlacementChange change, Runnable alive) {
    throw new DatabaseException(
        SqlState.FEATURE_NOT_SUPPORTED,
        "shards are placed on nodes only in a cluster; start the server with --node-id and --cluster-peers");
  }

  /** The latest changes of placement that any node knows, the oldest first. */
  default List<ShardDecision> decisions() {
    return List.of();
  }
}
