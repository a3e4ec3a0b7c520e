/**
 * The catalog as Calcite sees it: schemas, tables with their hidden columns, views and system
 * tables.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.logical.table;

import org.jspecify.annotations.NullMarked;
