/**
 * The functions of row values.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.function.row;

import org.jspecify.annotations.NullMarked;
