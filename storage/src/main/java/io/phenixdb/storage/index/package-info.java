/**
 * The data structures of key, vector, text and graph indexes.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.storage.index;

import org.jspecify.annotations.NullMarked;
