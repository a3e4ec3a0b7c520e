/**
 * The interpreter of PL/pgSQL, and of functions in SQL that cannot be inlined; and the firing of
 * triggers.
 *
 * <p>{@link io.phenixdb.executor.command.routine.RoutineRunner} is the entry for one statement. The
 * statements within a body are planned when they first run, with a parameter for each variable, and
 * run in the transaction of that statement.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.command.routine;

import org.jspecify.annotations.NullMarked;
