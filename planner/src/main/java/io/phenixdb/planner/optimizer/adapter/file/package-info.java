/**
 * {@code FROM 'data.csv'} and {@code FROM read_csv('data.csv', ...)}: resolved before binding to a
 * table function that knows its file, and given an operator of its own afterwards.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.optimizer.adapter.file;

import org.jspecify.annotations.NullMarked;
