/**
 * The types, operators and tables of Calcite's relational algebra.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.logical;

import org.jspecify.annotations.NullMarked;
