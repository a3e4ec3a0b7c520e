/**
 * Rewriting of syntax trees before they are validated: clauses that Calcite lacks or reads in
 * another way become ones that it knows. {@link io.phenixdb.planner.rewrite.SyntaxRewriter} walks a
 * statement and asks each of the others.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.rewrite;

import org.jspecify.annotations.NullMarked;
