package io.phenixdb.storage.engine.read;

import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;

/**
 * The row ids of distributed tables: a shard's own id, with the number of the shard in the upper
 * bits. They keep the sign of the shard's id, and equal it on shard 0. Stateless.
 */
public final class ShardRowIds {
  /** How far the number of the shard is shifted. */
  public static final int SHIFT = 48;

  private static final long LOCAL = (1L << SHIFT) - 1;

  private ShardRowIds() {}

  /**
   * The id of a shard's row. 0 and {@link TableReader#NO_ROW} stand for no row and stay as they
   * are.
   */
  public static long global(int shard, long local) {
    return local == TableReader.NO_ROW
        ? local
        : local + Long.signum(local) * ((long) shard << SHIFT);
  }

  /** The first {@code count} ids of a shard's rows, in a new array. */
  public static long[] global(int shard, long[] local, int count) {
    long[] rowIds = new long[count];
    Arrays.setAll(rowIds, i -> global(shard, local[i]));
    return rowIds;
  }

  /** The shard of a row. */
  public static int shard(long rowId) {
    return (int) (Math.abs(rowId) >>> SHIFT);
  }

  /** The id that a row has in its shard. */
  public static long local(long rowId) {
    return Long.signum(rowId) * (Math.abs(rowId) & LOCAL);
  }

  /** The local ids of a set of rows, by their shards. */
  public static Map<Integer, RowIdSet> split(RowIdSet rowIds) {
    Map<Integer, RowIdSet> parts = new TreeMap<>();
    rowIds.forEach(
        rowId -> parts.computeIfAbsent(shard(rowId), _ -> new RowIdSet()).add(local(rowId)));
    return parts;
  }
}
