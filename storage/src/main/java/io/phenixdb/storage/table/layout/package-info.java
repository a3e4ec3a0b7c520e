/**
 * Estimates from the blocks of segments: their entropy, and what clustering them by a column would
 * save. Nothing here writes. Uses {@code segment}, {@code codec} and {@code heat}.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.storage.table.layout;

import org.jspecify.annotations.NullMarked;
