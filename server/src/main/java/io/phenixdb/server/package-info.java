/**
 * The server, console, launcher and demo of PhenixDB. Uses the executor.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.server;

import org.jspecify.annotations.NullMarked;
