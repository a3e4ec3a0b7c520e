/**
 * Gathers what the planner knows about tables: row counts as storage keeps them, and samples of the
 * columns that plans ask for.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.command.statistics;

import org.jspecify.annotations.NullMarked;
