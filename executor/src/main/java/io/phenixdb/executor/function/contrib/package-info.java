/**
 * The functions of PostgreSQL's extensions hstore, ltree, pg_trgm and pgcrypto, and those of
 * additive columns. Except for hstore, they are written against the public API, {@code
 * executor.udf}.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.function.contrib;

import org.jspecify.annotations.NullMarked;
