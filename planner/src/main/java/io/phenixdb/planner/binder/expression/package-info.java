/**
 * Binds the syntax of expressions: names, literals, predicates, calls and subqueries.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.binder.expression;

import org.jspecify.annotations.NullMarked;
