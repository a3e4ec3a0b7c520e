/**
 * What the planning of all definitions has in common: catalog, free names, options, dependencies.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.statement.ddl.scope;

import org.jspecify.annotations.NullMarked;
