/**
 * Wires {@code health}, {@code cost} and {@code hardware} together for one database, and runs their
 * background work.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.monitor;

import org.jspecify.annotations.NullMarked;
