/**
 * The proximity graph of RPI and HNSW indexes. A search walks the graph with distances that it
 * estimates from four-bit codes, and ranks only the best candidates exactly.
 *
 * <p>{@link io.phenixdb.storage.index.proximity.ProximityIndex} is the entry point. The graph is
 * derived from a {@code VectorStore} and is saved with its index. {@link
 * io.phenixdb.storage.index.proximity.ColdCodes} keeps the same kind of codes for COLD rows. Uses
 * {@code vector} and {@code kernel}.
 *
 * <p>Sources: Subramanya et al., DiskANN (NeurIPS 2019), for the single-level graph and its
 * pruning; Gao et al., extended RaBitQ (SIGMOD 2025), for the estimator; Gou et al., SymphonyQG
 * (SIGMOD 2025), for walking by codes. Unlike SymphonyQG, a node does not store its neighbours'
 * codes, and the quantizer is uniform with a fixed step.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.storage.index.proximity;

import org.jspecify.annotations.NullMarked;
