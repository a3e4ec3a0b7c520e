/**
 * What a schema holds beside tables: views, types, functions and triggers; and DROP of all.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.statement.ddl.schema;

import org.jspecify.annotations.NullMarked;
