/**
 * Relational operators that the binder emits besides Calcite's own.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.logical.rel;

import org.jspecify.annotations.NullMarked;
