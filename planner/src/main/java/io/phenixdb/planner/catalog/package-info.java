/**
 * What a statement can name: system tables, built-in functions, files, foreign sources, statistics,
 * and the {@code PlanningContext}.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.catalog;

import org.jspecify.annotations.NullMarked;
