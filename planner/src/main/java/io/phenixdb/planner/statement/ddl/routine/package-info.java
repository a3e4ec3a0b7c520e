/**
 * Plans the statements that define functions, procedures and triggers, and CALL and DO.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.statement.ddl.routine;

import org.jspecify.annotations.NullMarked;
