/**
 * Texts as rows: the records of CSV and of PostgreSQL's tabbed text, how a file is written found
 * from its beginning, and fields turned into values. COPY and {@code read_csv} share it.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.file.text;

import org.jspecify.annotations.NullMarked;
