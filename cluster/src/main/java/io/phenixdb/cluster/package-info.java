/**
 * A database on three or five machines. {@link io.phenixdb.cluster.RaftLog} is the log that they
 * share, over Apache Ratis; {@link io.phenixdb.cluster.RaftProvider} brings a machine to where it
 * can take part, with a copy of another one's database if it has none. What the entries mean is the
 * business of {@code io.phenixdb.storage.shard.replication}.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.cluster;

import org.jspecify.annotations.NullMarked;
