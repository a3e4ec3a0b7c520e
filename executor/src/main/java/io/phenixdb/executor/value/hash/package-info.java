/**
 * Open-addressing hash tables over encoded keys: what joins, aggregates and set operations share.
 * Uses {@code value}.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.value.hash;

import org.jspecify.annotations.NullMarked;
