/**
 * How fast clients are, whichever port they come to: what they ask in a second, what they move of a
 * message. Knows no protocol.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.server.limit;

import org.jspecify.annotations.NullMarked;
