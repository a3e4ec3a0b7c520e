/**
 * SQL over plain HTTP for programs without a driver: {@code POST /sql}. A request with a statement
 * and its parameters enters, rows as JSON or CSV leave as they are read. Each request has a session
 * of its own. Uses the executor's sessions and its text formats; the server's handlers around it
 * hold the limits.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.server.rest;

import org.jspecify.annotations.NullMarked;
