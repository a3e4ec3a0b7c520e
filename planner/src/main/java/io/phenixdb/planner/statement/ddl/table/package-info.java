/**
 * Creating tables: their columns, constraints, sequences, indexes and tiers.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.statement.ddl.table;

import org.jspecify.annotations.NullMarked;
