package io.phenixdb.storage.engine.report;

import org.jspecify.annotations.Nullable;

/**
 * A finished or failed change of a shard's placement, for {@code sys.shard_moves}.
 *
 * @param action such as {@code move replica}
 * @param failure why it was not completed, or null
 * @param startMillis in milliseconds since 1970, as is {@code endMillis}
 */
public record ShardDecision(
    int shard,
    String action,
    @Nullable String fromNode,
    @Nullable String toNode,
    String reason,
    @Nullable String failure,
    long startMillis,
    long endMillis) {}
