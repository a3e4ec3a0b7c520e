/**
 * JSON for the human-readable files of a database directory: a value tree, its text, and the
 * mapping of records. Uses only {@code error}.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.storage.runtime.json;

import org.jspecify.annotations.NullMarked;
