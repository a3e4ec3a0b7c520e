/**
 * A database on several machines: commits go through a log that all of them share ({@link
 * io.phenixdb.storage.engine.SharedLog}), and each machine writes what it is given into its own
 * commit log and applies it. So the directory of each is a database like any other, with its own
 * checkpoints, segments, journal and backups.
 *
 * <p>{@link io.phenixdb.storage.shard.replication.ReplicatedLog} is what the leader's commits are
 * appended to, {@link io.phenixdb.storage.shard.replication.Replica} takes what the shared log
 * gives. docs/formats/shared-log.md has the entries byte for byte.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.storage.shard.replication;

import org.jspecify.annotations.NullMarked;
