/**
 * The first rows in the order of a unique key, found without a look at all others. The indexes of
 * keys are hashes; the order of a key that is often asked for is sorted once and remembered
 * (decision 0296). Uses {@code operator}, {@code scan}, {@code sort} and {@code value}.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.order;

import org.jspecify.annotations.NullMarked;
