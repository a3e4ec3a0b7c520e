/**
 * Connection startup: TLS, startup parameters and authentication. Uses {@code message} and the
 * engine's {@link io.phenixdb.executor.session.Login}, and runs no statements.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.server.postgres.login;

import org.jspecify.annotations.NullMarked;
