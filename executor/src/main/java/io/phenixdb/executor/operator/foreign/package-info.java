/**
 * Reads and changes foreign tables through JDBC: pools of connections, remote transactions that
 * follow the local one, and the conversion of values. {@link
 * io.phenixdb.executor.operator.foreign.ForeignServers} owns the connections of a database.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.operator.foreign;

import org.jspecify.annotations.NullMarked;
