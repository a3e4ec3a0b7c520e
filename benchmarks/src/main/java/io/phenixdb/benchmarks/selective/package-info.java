/**
 * Short statements of a web application over large tables, beside PostgreSQL.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.benchmarks.selective;

import org.jspecify.annotations.NullMarked;
