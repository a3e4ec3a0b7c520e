/**
 * Spellings of expressions that become calls of functions, interval literals in PostgreSQL's words,
 * and DISTINCT ON. Uses Calcite's {@code SqlNode}s and {@code parser}'s errors only.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.parser.expression;

import org.jspecify.annotations.NullMarked;
