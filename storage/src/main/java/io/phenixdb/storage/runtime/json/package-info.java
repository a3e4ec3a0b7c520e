/**
 * JSON for what people may read in a database directory: a small value tree, its text, and records
 * as JSON objects. Uses {@code error} alone.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.storage.runtime.json;

import org.jspecify.annotations.NullMarked;
