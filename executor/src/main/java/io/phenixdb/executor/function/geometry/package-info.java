/**
 * The functions and operators of the geometric types.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.function.geometry;

import org.jspecify.annotations.NullMarked;
