/**
 * The values of PostgreSQL's geometric types.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.value.geometry;

import org.jspecify.annotations.NullMarked;
