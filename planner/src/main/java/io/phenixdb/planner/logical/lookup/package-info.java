/**
 * Resolving the names of a statement against the catalog. Uses Calcite's syntax tree and storage's
 * catalog definitions.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.logical.lookup;

import org.jspecify.annotations.NullMarked;
