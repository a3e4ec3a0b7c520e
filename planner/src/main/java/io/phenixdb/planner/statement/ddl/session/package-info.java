/**
 * Statements about the session and the database as a whole: transactions, settings, prepared
 * statements, listings, backups and COPY.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.statement.ddl.session;

import org.jspecify.annotations.NullMarked;
