/**
 * The planners of queries, DML and DDL.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.statement;

import org.jspecify.annotations.NullMarked;
