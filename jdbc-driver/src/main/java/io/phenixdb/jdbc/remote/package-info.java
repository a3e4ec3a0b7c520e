/**
 * The client of a PhenixDB server: frames over HTTP. Uses {@code wire}.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.jdbc.remote;

import org.jspecify.annotations.NullMarked;
