/**
 * Functions of full-text search. Values of {@code tsvector} and {@code tsquery} are their texts.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.function.search;

import org.jspecify.annotations.NullMarked;
