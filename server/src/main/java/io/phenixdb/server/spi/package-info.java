/**
 * What the server and its optional modules share. A module implements {@link
 * io.phenixdb.server.spi.ArrowEncoder}, {@link io.phenixdb.server.spi.FlightProvider} or {@link
 * io.phenixdb.server.spi.GraphQlService}, and the server finds it through {@link
 * java.util.ServiceLoader}. Logins and limits stay in the server.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.server.spi;

import org.jspecify.annotations.NullMarked;
