/**
 * Write forwarding: a session on a follower of a cluster runs its writing transactions on the
 * leader.
 *
 * <p>{@link io.phenixdb.executor.connection.forwarding.ForwardingDatabase} gives such sessions.
 * Each has a local session for reads and, from its first write on, a {@link
 * io.phenixdb.executor.connection.forwarding.ForwardedSession} of the same user on the leader.
 * Between transactions role, settings and sequence values travel from the one to the other.
 * docs/formats/shared-log.md describes the messages.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.connection.forwarding;

import org.jspecify.annotations.NullMarked;
