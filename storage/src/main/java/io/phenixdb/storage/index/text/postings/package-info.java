/**
 * The posting lists of a full-text index: for each word the rows that have it, how often and where.
 *
 * <p>Rows enter {@link io.phenixdb.storage.index.text.postings.IndexBuffer}; a full one is frozen
 * into a {@link io.phenixdb.storage.index.text.postings.IndexSegment}, of which the background
 * merges several into one. A search scores all of them. Which rows count is asked of the caller, as
 * for vectors: an index proposes, visibility decides.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.storage.index.text.postings;

import org.jspecify.annotations.NullMarked;
