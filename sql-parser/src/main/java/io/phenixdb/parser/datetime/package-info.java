/**
 * The text forms of dates, times and intervals, as PostgreSQL's manual describes them in "Date/Time
 * Types" and in the appendix "Date/Time Support".
 *
 * <p>Text enters and its fields leave. The parser uses the package for literals, and the executor
 * for casts, parameters and COPY, so all of them accept the same forms. It knows no session and
 * uses the JDK alone.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.parser.datetime;

import org.jspecify.annotations.NullMarked;
