/**
 * Filters inside of searches: which rows an index of vectors or of words may return, and what is
 * remembered about that from one search to the next. Uses {@code operator}, {@code scan} and
 * storage's row ids; the operators of searches use it.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.operator.search;

import org.jspecify.annotations.NullMarked;
