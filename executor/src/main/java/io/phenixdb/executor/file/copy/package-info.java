/**
 * COPY, and files in queries: the kinds of files that there are, finding those that a statement
 * means, and their rows into tables and out of them. Uses {@code file}, {@code session}, {@code
 * operator} and {@code value}.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.file.copy;

import org.jspecify.annotations.NullMarked;
