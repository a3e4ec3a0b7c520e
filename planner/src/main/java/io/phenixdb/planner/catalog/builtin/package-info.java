/**
 * The built-in scalar functions: an enumeration for each subject, in which a function is declared
 * once, with its names, arguments and result. Knows no Calcite; {@code planner.logical.operator}
 * makes operators of the declarations, {@code planner.lowering} calls, and the executor computes
 * them.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.catalog.builtin;

import org.jspecify.annotations.NullMarked;
