/**
 * The type rules of the binder: literals, conversions, common types, operators and overload
 * resolution. Everything here takes bound expressions and gives bound expressions; a syntax node
 * only tells where an error is.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.binder.value;

import org.jspecify.annotations.NullMarked;
