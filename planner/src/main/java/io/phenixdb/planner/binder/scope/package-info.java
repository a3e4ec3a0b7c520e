/**
 * What names mean while a statement is bound, and the relational operators over numbered columns.
 *
 * <p>Every column of a statement has an id. A bound expression refers to it by a {@code
 * RexInputRef} whose index is that id. {@link io.phenixdb.planner.binder.scope.Algebra} turns ids
 * into positions and correlation variables when it builds an operator.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.binder.scope;

import org.jspecify.annotations.NullMarked;
