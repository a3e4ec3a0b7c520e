/**
 * Texts that the driver turns into other statements: scripts and calls of routines.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.jdbc.program;

import org.jspecify.annotations.NullMarked;
