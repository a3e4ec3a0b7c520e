/**
 * SQL over plain HTTP for programs without a driver: {@code POST /sql}. A request with a statement
 * and its parameters enters, rows leave as JSON, CSV or Arrow as they are read. {@code POST
 * /graphql} hands its requests to an optional module. Each request has a session of its own. Uses
 * the executor's sessions and its text formats; the server's handlers around it hold the limits.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.server.rest;

import org.jspecify.annotations.NullMarked;
