/**
 * SQL types inside the planner: Calcite's type system with VECTOR and JSON, and the mapping to
 * storage's types.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.logical.type;

import org.jspecify.annotations.NullMarked;
