/**
 * The interface between a connection and its embedded or remote database, and the discovery of the
 * embedded engine. Uses {@code value}.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.jdbc.spi;

import org.jspecify.annotations.NullMarked;
