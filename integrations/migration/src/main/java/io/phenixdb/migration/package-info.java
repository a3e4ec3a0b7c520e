/**
 * The command {@code migrate}. It parses the command line, opens the source and the target, and
 * runs a step of {@code step}.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.migration;

import org.jspecify.annotations.NullMarked;
