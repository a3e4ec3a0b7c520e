/**
 * The functions of PostgreSQL's extensions hstore, pg_trgm and pgcrypto.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.function.contrib;

import org.jspecify.annotations.NullMarked;
