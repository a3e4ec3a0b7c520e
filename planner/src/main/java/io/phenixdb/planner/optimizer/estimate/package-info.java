/**
 * Estimates how many rows the operators of a plan return, from statistics of the tables. Takes the
 * place of Calcite's constants for filters, joins and aggregates; everything else is as Calcite
 * estimates it.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.optimizer.estimate;

import org.jspecify.annotations.NullMarked;
