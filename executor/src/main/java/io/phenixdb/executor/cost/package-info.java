/**
 * The hourly cost of storage and statements, at prices that the operator sets.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.cost;

import org.jspecify.annotations.NullMarked;
