/**
 * Distributed tables: routing, transactions that present all shards as one engine, merging readers
 * and the rebalancer. The commit protocol is in {@code transaction}, and {@code database} opens the
 * shards. See docs/decisions/0400-shards-are-engines-behind-one-transaction.md.
 *
 * <p>Each engine stores one group of shards. Code that does not use {@code ShardLayout} knows only
 * these groups, and calls them shards (docs/decisions/0431-shards-share-raft-groups.md).
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.storage.shard;

import org.jspecify.annotations.NullMarked;
