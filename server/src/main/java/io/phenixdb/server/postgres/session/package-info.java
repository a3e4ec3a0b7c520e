/**
 * Sessions of clients that speak PostgreSQL's protocol: texts that hold several statements,
 * prepared statements and portals, transactions as PostgreSQL keeps them, results and errors as
 * messages. Uses {@code message}, {@code type} and the engine's sessions; knows no sockets and no
 * threads.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.server.postgres.session;

import org.jspecify.annotations.NullMarked;
