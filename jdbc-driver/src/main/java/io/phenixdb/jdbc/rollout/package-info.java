/**
 * Gradual rollout: a connection that wraps an old and a new database. It routes a percentage of the
 * reads to the new one, shadows reads, and can write to both. Uses {@code error}.
 *
 * <p>{@link io.phenixdb.jdbc.rollout.Rollout} is the state that all connections of a name share.
 * {@code RolloutConnection}, {@code RolloutStatement} and {@code RolloutResultSet} implement JDBC
 * as dynamic proxies. {@code Router} chooses the database for each execution.
 *
 * <p>Internal: not part of the public API. {@link io.phenixdb.jdbc.rollout.RolloutMXBean} is the
 * exception.
 */
@NullMarked
package io.phenixdb.jdbc.rollout;

import org.jspecify.annotations.NullMarked;
