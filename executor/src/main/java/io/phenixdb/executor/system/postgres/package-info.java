/**
 * The tables of pg_catalog and the functions that PostgreSQL's clients ask about them. Enters: a
 * version of the catalog, or one call of a function; leaves: batches in the shapes of {@code
 * planner.system}, and values. Stands on storage's catalog alone; {@code executor.system} finds it.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.system.postgres;

import org.jspecify.annotations.NullMarked;
