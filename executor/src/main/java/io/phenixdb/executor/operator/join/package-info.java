/**
 * Join operators: hash, nested loop and key lookup. Uses {@code operator} and {@code hash}.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.operator.join;

import org.jspecify.annotations.NullMarked;
