/**
 * INSERT, UPDATE, DELETE and MERGE: each becomes a query for the rows that it writes.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.statement.dml;

import org.jspecify.annotations.NullMarked;
