/**
 * What sources and the target have in common: tables, rows, changes and a thin layer over JDBC.
 * Every value travels in PostgreSQL's text form. Uses no other package.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.migration.model;

import org.jspecify.annotations.NullMarked;
