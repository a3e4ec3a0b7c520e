/**
 * What the expansions of syntax into queries have in common.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.binder.macro;

import org.jspecify.annotations.NullMarked;
