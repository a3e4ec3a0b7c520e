/**
 * The data types of columns and expressions and how each is held in memory. Uses {@code error}
 * alone.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.storage.column.type;

import org.jspecify.annotations.NullMarked;
