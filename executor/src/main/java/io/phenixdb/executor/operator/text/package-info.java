/**
 * Search by words as an operator, and the queries of a statement, which the search and the function
 * that computes scores share. Uses {@code search}, {@code operator} and storage's text readers.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.operator.text;

import org.jspecify.annotations.NullMarked;
