package io.phenixdb.storage.index.key;

import io.phenixdb.storage.index.vector.VectorIndexStatus;
import org.jspecify.annotations.Nullable;

/**
 * Size and state of an index.
 *
 * @param entries that it holds
 * @param memoryBytes bytes of memory, including mapped files
 * @param state in one word
 * @param vectors what a vector index says about itself, null for other indexes
 * @param gpu what a GPU does for a vector index, or why none does; null for other indexes
 * @param upkeepNanos time spent on following writes since the index was loaded; 0 for vector
 *     indexes and graphs, which do not measure it
 */
public record DerivedIndexInfo(
    long entries,
    long memoryBytes,
    String state,
    @Nullable VectorIndexStatus vectors,
    @Nullable String gpu,
    long upkeepNanos) {}
