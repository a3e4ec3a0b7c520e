/**
 * Statements that are neither queries nor modifications of rows: definitions, access, transactions,
 * settings, listings. A syntax tree enters, a {@link io.phenixdb.planner.plan.command.Command} with
 * every name and id resolved leaves. {@link io.phenixdb.planner.statement.ddl.CommandPlanner} knows
 * which class of the packages below plans what. They use {@code resolve}, {@code query} and the
 * parser's tree.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.statement.ddl;

import org.jspecify.annotations.NullMarked;
