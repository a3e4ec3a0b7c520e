/**
 * Seeded random expressions that cross all types with all operators, casts and functions, and the
 * comparisons of their results: constants with columns, and PhenixDB with PostgreSQL.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.sqltests.expression;

import org.jspecify.annotations.NullMarked;
