/**
 * What the server and its optional modules share. A module implements {@link
 * io.phenixdb.server.spi.ArrowEncoder}, {@link io.phenixdb.server.spi.FlightProvider} or {@link
 * io.phenixdb.server.spi.GraphQlService}, and the server finds it through {@link
 * java.util.ServiceLoader}. Logins and limits stay in the server.
 *
 * <p>Arrow stays at 18.2, the last release on protobuf 3, which Avatica needs on the same class
 * path.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.server.spi;

import org.jspecify.annotations.NullMarked;
