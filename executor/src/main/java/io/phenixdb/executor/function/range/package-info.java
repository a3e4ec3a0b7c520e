/**
 * The functions of ranges.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.function.range;

import org.jspecify.annotations.NullMarked;
