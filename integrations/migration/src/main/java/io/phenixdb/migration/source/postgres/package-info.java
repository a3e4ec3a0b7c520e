/**
 * PostgreSQL as a source: its catalog, {@code COPY} from exported snapshots, and logical
 * replication with {@code pgoutput}.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.migration.source.postgres;

import org.jspecify.annotations.NullMarked;
