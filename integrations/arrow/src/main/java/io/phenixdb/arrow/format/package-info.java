/**
 * Conversions between the executor's batches and Arrow's record batches.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.arrow.format;

import org.jspecify.annotations.NullMarked;
