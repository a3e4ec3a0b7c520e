/**
 * Functions and triggers that users have defined, as parts of the statements that call them: a call
 * becomes the expression or query that the body is, a trigger becomes expressions over the old and
 * the new row and statements that follow. What enters are syntax trees and definitions of the
 * catalog; nothing here is planned or run. Uses {@code parser} and {@code storage.catalog}.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.rewrite.routine;

import org.jspecify.annotations.NullMarked;
