/**
 * The replication mode of the PostgreSQL port: its commands, and the stream of {@code pgoutput}.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.server.postgres.replication;

import org.jspecify.annotations.NullMarked;
