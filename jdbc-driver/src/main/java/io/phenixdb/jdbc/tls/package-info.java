/**
 * TLS of driver and server: keys and certificates from files, and contexts made of them. Uses the
 * JDK alone.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.jdbc.tls;

import org.jspecify.annotations.NullMarked;
