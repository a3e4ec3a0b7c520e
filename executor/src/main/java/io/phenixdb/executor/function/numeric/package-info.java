/**
 * The arithmetic and the functions of NUMERIC, with the result scales of PostgreSQL 15. Numbers are
 * as {@link io.phenixdb.storage.column.type.Numerics} has them.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.function.numeric;

import org.jspecify.annotations.NullMarked;
