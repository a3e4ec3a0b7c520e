/** Plans the statements that define functions, procedures and triggers, and CALL and DO. */
@NullMarked
package io.phenixdb.planner.ddl.routine;

import org.jspecify.annotations.NullMarked;
