/**
 * Boxed values, whole columns and the errors of values.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.value;

import org.jspecify.annotations.NullMarked;
