package io.phenixdb.storage.engine.report;

/**
 * The rows of a table that have moved from one shard to another for one reason.
 *
 * @param firstMillis when the first of them moved, in milliseconds since 1970
 * @param lastMillis when the last of them moved so far
 */
public record ShardMove(
    long tableId,
    int fromShard,
    int toShard,
    long rows,
    String reason,
    long firstMillis,
    long lastMillis) {}
