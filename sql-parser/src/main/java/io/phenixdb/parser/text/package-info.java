/**
 * SQL text before the grammar reads it: the character sets in which clients send it, its tokens,
 * the ends of its statements, and the masking of secrets in it.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.parser.text;

import org.jspecify.annotations.NullMarked;
