/**
 * Syntax errors, and the cancellation of parsing.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.parser.error;

import org.jspecify.annotations.NullMarked;
