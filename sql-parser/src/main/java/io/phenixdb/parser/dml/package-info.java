/**
 * What changes rows: INSERT, UPDATE and DELETE extend Calcite's nodes. Their ON CONFLICT and
 * RETURNING are not operands, so a visitor must visit them explicitly. MERGE and COPY are our own.
 * Values may be {@code DEFAULT}, Calcite's call of {@code SqlStdOperatorTable.DEFAULT}.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.parser.dml;

import org.jspecify.annotations.NullMarked;
