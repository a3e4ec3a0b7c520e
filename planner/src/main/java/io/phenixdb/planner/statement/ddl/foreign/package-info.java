/**
 * Plans the statements about foreign servers, user mappings and foreign tables.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.statement.ddl.foreign;

import org.jspecify.annotations.NullMarked;
