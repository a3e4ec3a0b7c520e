/**
 * The functions of the SQL standard, of JDBC escapes and of Calcite that PostgreSQL 15 lacks.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.function.standard;

import org.jspecify.annotations.NullMarked;
