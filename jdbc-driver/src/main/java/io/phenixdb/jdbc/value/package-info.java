/**
 * JDBC values: column types, the sources of column data, and the accessors that convert it for
 * {@code ResultSet.getX}. The embedded and the remote driver differ only in their sources. Uses
 * {@code error}.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.jdbc.value;

import org.jspecify.annotations.NullMarked;
