/**
 * Shredding: the frequent paths of JSONB documents as columns of their own. Uses {@code batch} and
 * {@code type}. docs/formats/segment.md specifies these columns.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.storage.column.json;

import org.jspecify.annotations.NullMarked;
