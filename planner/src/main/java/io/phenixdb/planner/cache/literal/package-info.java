/**
 * Statements without their literals: what makes texts that differ in their constants alone share a
 * plan. A template is made from the tokens of the text, before any parsing.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.cache.literal;

import org.jspecify.annotations.NullMarked;
