/**
 * Transactions over shards on several nodes: snapshots by hybrid logical clocks, branches at the
 * shards' leaders, a commit in one round of consensus, its recovery, and deadlock detection.
 * docs/decisions/0401-commits-across-raft-groups.md explains the protocol.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.storage.shard.distributed;

import org.jspecify.annotations.NullMarked;
