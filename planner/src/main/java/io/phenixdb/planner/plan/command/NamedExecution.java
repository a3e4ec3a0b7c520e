package io.phenixdb.planner.plan.command;

import org.jspecify.annotations.Nullable;

/**
 * The plan of an EXECUTE, or of the EXPLAIN or CREATE TABLE around one.
 *
 * @param arguments a query for one row with the values of the statement's parameters. Null if the
 *     client binds them, or there are none.
 */
public record NamedExecution(
    PlannedStatement statement, PlannedStatement.@Nullable Query arguments) {}
