package io.phenixdb.storage.engine.report;

import io.phenixdb.storage.catalog.ShardLayout;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;

/**
 * The size and the load of one replica of a group.
 *
 * @param rows its committed rows of all tables
 * @param bytes their size in all tiers
 * @param reads the reads that it has served since it was opened
 * @param writes the row versions that it has inserted or deleted as the leader since then
 */
public record ShardUsage(long rows, long bytes, long reads, long writes) {
  /** The usage of a replica that is not open. */
  public static final ShardUsage NONE = new ShardUsage(0, 0, 0, 0);

  /**
   * The usage of each shard of a group, in proportion to its part of the hash ring. They add up.
   */
  public Map<Integer, ShardUsage> byShard(ShardLayout layout, int group) {
    int[] shards = layout.shardsIn(group);
    long all = layout.groups().positions(group);
    Map<Integer, ShardUsage> parts = new TreeMap<>();
    long before = 0;
    for (int shard : shards) {
      long through = before + layout.shards().positions(shard);
      parts.put(
          shard,
          shards.length == 1 ? this : between((double) before / all, (double) through / all));
      before = through;
    }
    return parts;
  }

  private ShardUsage between(double from, double to) {
    LongUnaryOperator part = sum -> Math.round(sum * to) - Math.round(sum * from);
    return new ShardUsage(
        part.applyAsLong(rows),
        part.applyAsLong(bytes),
        part.applyAsLong(reads),
        part.applyAsLong(writes));
  }
}
