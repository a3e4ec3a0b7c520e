/**
 * Columns that the driver encrypts with a key that the server never gets: the ciphers, the analysis
 * of statements, and the connection that applies both.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.jdbc.encryption;

import org.jspecify.annotations.NullMarked;
