package io.phenixdb.storage.engine.report;

/**
 * One shard, for {@code sys.shards}.
 *
 * @param ringShare the part of the hash ring that it owns, from 0 to 1
 * @param rows its committed rows of all tables
 * @param bytes their size in all tiers
 */
public record ShardInfo(int shard, double ringShare, long rows, long bytes) {}
