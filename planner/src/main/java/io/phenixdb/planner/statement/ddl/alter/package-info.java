/**
 * Changing tables that hold rows, and the closure of what a DROP takes away. An {@link
 * io.phenixdb.planner.statement.ddl.alter.Alteration} collects what the actions of one statement
 * change.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.statement.ddl.alter;

import org.jspecify.annotations.NullMarked;
