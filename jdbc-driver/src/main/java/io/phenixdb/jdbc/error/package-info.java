/**
 * Exceptions: the {@code SQLException} subclass that fits a SQLSTATE, and the position of an error
 * in the statement text. Uses the JDK alone.
 *
 * <p>Internal: not part of the public API, except {@link io.phenixdb.jdbc.error.ErrorPosition}.
 */
@NullMarked
package io.phenixdb.jdbc.error;

import org.jspecify.annotations.NullMarked;
