/** Binds the syntax of expressions: names, literals, predicates, calls and subqueries. */
@NullMarked
package io.phenixdb.planner.bind.expression;

import org.jspecify.annotations.NullMarked;
