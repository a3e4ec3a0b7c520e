/**
 * COPY and files in queries: the file formats, the resolution of paths, and the import and export
 * of rows. Uses {@code file}, {@code session}, {@code operator} and {@code value}.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.file.copy;

import org.jspecify.annotations.NullMarked;
