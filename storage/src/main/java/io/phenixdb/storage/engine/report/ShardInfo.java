package io.phenixdb.storage.engine.report;

/**
 * One shard, for {@code sys.shards}.
 *
 * @param group that stores it; -1 if a merge has left it without one
 * @param ringShare the part of the hash ring that it owns, from 0 to 1
 * @param rows its part of the group's committed rows of all tables
 * @param bytes their size in all tiers
 */
public record ShardInfo(int shard, int group, double ringShare, long rows, long bytes) {}
