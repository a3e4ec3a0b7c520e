/**
 * Hash aggregation, distinct and set operations. Uses {@code operator} and {@code hash}.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.operator.aggregate;

import org.jspecify.annotations.NullMarked;
