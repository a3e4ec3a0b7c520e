/**
 * Functions and triggers: CREATE FUNCTION and CREATE TRIGGER, and the part of PL/pgSQL whose effect
 * can be told without running it. They are read by hand, since a body is text in a language of its
 * own; expressions and queries in them go to the grammar. Uses {@code tree} and the parser itself.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.parser.routine;

import org.jspecify.annotations.NullMarked;
