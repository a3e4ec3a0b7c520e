/**
 * The generated parser and what supports it: decisions by lookahead, settings, and the translation
 * of its exceptions into {@link io.phenixdb.parser.error.ParseError}. Only {@link
 * io.phenixdb.parser.grammar.ParserFactory} is for the packages around it.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.parser.grammar;

import org.jspecify.annotations.NullMarked;
