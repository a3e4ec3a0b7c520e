package io.phenixdb.executor.connection;

import io.phenixdb.executor.command.routine.RoutineRunner;
import io.phenixdb.executor.session.CommandContext;
import java.util.function.Function;

/**
 * The session services that statement execution uses.
 *
 * @param routines creates the runner of a statement's routines and triggers
 * @param commands creates the context of a command
 */
record StatementHost(
    SessionGate gate,
    SessionEnvironment environment,
    SessionResources resources,
    Function<RunningStatement, RoutineRunner> routines,
    Function<RunningStatement, CommandContext> commands) {}
