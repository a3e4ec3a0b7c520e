/**
 * Data types, column vectors and their encodings.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.storage.column;

import org.jspecify.annotations.NullMarked;
