/**
 * Nodes of queries that Calcite lacks.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.parser.query;

import org.jspecify.annotations.NullMarked;
