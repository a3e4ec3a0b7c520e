/**
 * Files as tables, as the planner sees them: what a statement says about a file ({@code
 * FileRequest}), and what the executor answers ({@code FileTable}). Knows no Calcite type.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.catalog.file;

import org.jspecify.annotations.NullMarked;
