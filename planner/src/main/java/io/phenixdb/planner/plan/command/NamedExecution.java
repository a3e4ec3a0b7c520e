package io.phenixdb.planner.plan.command;

import org.jspecify.annotations.Nullable;

/**
 * The plan of an EXECUTE, or of the EXPLAIN or CREATE TABLE around one.
 *
 * @param arguments a query for one row with the values of the statement's parameters. Null if the
 *     client binds them, or there are none.
 * @param sql the text under which statement statistics count it; null for the client's text
 */
public record NamedExecution(
    PlannedStatement statement, PlannedStatement.@Nullable Query arguments, @Nullable String sql) {
  /** A statement without EXECUTE. */
  public NamedExecution(PlannedStatement statement) {
    this(statement, null, null);
  }
}
