/**
 * Regular expressions in PostgreSQL's syntax, and the functions that use them. {@link
 * io.phenixdb.executor.function.regex.Regex} translates a pattern for RE2/J, or for {@code
 * java.util.regex} if it needs backtracking.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.function.regex;

import org.jspecify.annotations.NullMarked;
