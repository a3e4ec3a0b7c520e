/**
 * Cuts the physical plan of a database with shards into fragments that run in the shards, and the
 * rest, which runs at the coordinator. A plan enters at {@code FragmentPlanner} and leaves with a
 * {@code ShardGather} above each fragment. No operator passes another one, so row policies keep
 * their place. Uses {@code physical}, {@code expression} and {@code command}.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.lowering.distribute;

import org.jspecify.annotations.NullMarked;
