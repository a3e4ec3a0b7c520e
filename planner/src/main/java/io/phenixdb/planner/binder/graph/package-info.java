/**
 * Binds {@code GRAPH_TABLE}. Its variables have a scope of their own, in which expressions are
 * bound once. The matches are joins of element tables, in which a quantified part is a table
 * function. The optimizer chooses where a search starts.
 *
 * <p>Source: ISO/IEC 9075-16:2023, SQL/PGQ.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.binder.graph;

import org.jspecify.annotations.NullMarked;
