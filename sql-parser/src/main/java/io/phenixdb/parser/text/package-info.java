/**
 * SQL text before it is parsed: the character sets in which clients send it, and the masking of
 * secrets in it. Nothing here fails on invalid SQL. Uses the JDK only.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.parser.text;

import org.jspecify.annotations.NullMarked;
