/**
 * Stored queries and expressions in PostgreSQL's words: what {@code pg_get_viewdef}, {@code
 * pg_get_expr} and dumps show. Canonical text and the names that a session sees enter, text that
 * PostgreSQL and our parser read leaves. May use the parser's trees and Calcite's.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.printer.postgres;

import org.jspecify.annotations.NullMarked;
