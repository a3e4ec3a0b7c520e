/**
 * Functions of full-text search. Values of {@code tsvector} and {@code tsquery} are their texts.
 */
@NullMarked
package io.phenixdb.executor.function.search;

import org.jspecify.annotations.NullMarked;
