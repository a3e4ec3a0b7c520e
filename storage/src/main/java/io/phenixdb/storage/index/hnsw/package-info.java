/**
 * The index method HNSW: pgvector's options, mapped to the graph of {@code proximity} and the tree
 * of {@code rpi}.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.storage.index.hnsw;

import org.jspecify.annotations.NullMarked;
