/**
 * Definitions and dumps as SQL text.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.printer;

import org.jspecify.annotations.NullMarked;
