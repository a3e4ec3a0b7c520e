/**
 * Limits on the request rate and transfer rate of clients, independent of port and protocol.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.server.limit;

import org.jspecify.annotations.NullMarked;
