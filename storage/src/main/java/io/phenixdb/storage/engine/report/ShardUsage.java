package io.phenixdb.storage.engine.report;

/**
 * The size and the load of one replica of a shard.
 *
 * @param rows its committed rows of all tables
 * @param bytes their size in all tiers
 * @param reads the reads that it has served since it was opened
 * @param writes the row versions that it has inserted or deleted as the leader since then
 */
public record ShardUsage(long rows, long bytes, long reads, long writes) {
  /** The usage of a replica that is not open. */
  public static final ShardUsage NONE = new ShardUsage(0, 0, 0, 0);
}
