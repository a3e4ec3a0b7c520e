/**
 * The port for PostgreSQL's clients: it accepts connections, gives them threads, watches whether
 * clients are there, and ends them when the server stops. How connections begin is in {@code
 * login}, what they ask for in {@code session}, its bytes in {@code message} and {@code type}.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.server.postgres;

import org.jspecify.annotations.NullMarked;
