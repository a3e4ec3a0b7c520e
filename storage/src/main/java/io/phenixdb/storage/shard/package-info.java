/**
 * Distributed tables: routing, transactions that present all shards as one engine, merging readers
 * and the rebalancer. The commit protocol is in {@code transaction}, and {@code database} opens the
 * shards. See docs/decisions/0400-shards-are-engines-behind-one-transaction.md.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.storage.shard;

import org.jspecify.annotations.NullMarked;
