/**
 * Column vectors and batches: the form in which rows travel between storage and operators. Uses
 * {@code type} and {@code error}.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.storage.column.batch;

import org.jspecify.annotations.NullMarked;
