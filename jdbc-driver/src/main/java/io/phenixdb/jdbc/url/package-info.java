/**
 * JDBC URLs and connection properties. Uses {@code error}.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.jdbc.url;

import org.jspecify.annotations.NullMarked;
