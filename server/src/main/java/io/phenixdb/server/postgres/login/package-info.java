/**
 * How a connection begins: TLS, what the client tells of itself, and who it is. Uses {@code
 * message} and the engine's {@link io.phenixdb.executor.session.Login}; knows no statements.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.server.postgres.login;

import org.jspecify.annotations.NullMarked;
