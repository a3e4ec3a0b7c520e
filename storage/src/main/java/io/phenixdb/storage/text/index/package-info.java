/**
 * The posting lists of a full-text index: for each word the rows that have it, how often and where.
 *
 * <p>Rows enter {@link io.phenixdb.storage.text.index.IndexBuffer}; a full one is frozen into a
 * {@link io.phenixdb.storage.text.index.IndexSegment}, of which the background merges several into
 * one. A search scores all of them. Which rows count is asked of the caller, as for vectors: an
 * index proposes, visibility decides.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.storage.text.index;

import org.jspecify.annotations.NullMarked;
