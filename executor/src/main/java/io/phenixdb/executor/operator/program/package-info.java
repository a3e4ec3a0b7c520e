/**
 * Operators that turn rows into rows: table functions and row programs. Uses {@code operator} and
 * {@code value}.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.operator.program;

import org.jspecify.annotations.NullMarked;
