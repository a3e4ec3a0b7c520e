/**
 * Runs plan fragments in the shards. {@code ShardGatherOperator} selects the shards and gives each
 * a {@code ShardTask}; {@code FragmentDecoder} rebuilds a task on another node. A task's batches
 * are the fragment's rows, with reports of what it has counted between them. Uses {@code operator},
 * {@code expression} and {@code explain}.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.operator.shard;

import org.jspecify.annotations.NullMarked;
