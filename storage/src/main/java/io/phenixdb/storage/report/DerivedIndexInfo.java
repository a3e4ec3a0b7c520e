package io.phenixdb.storage.report;

import io.phenixdb.storage.vector.VectorIndexStatus;
import org.jspecify.annotations.Nullable;

/**
 * Size and state of a derived index.
 *
 * @param entries that it holds
 * @param memoryBytes bytes of memory
 * @param state in one word
 * @param vectors what a vector index says about itself, null for other indexes
 * @param gpu what a GPU does for a vector index, or why none does; null for other indexes
 */
public record DerivedIndexInfo(
    long entries,
    long memoryBytes,
    String state,
    @Nullable VectorIndexStatus vectors,
    @Nullable String gpu) {
  /** Of an index that no GPU can help. */
  public DerivedIndexInfo(
      long entries, long memoryBytes, String state, @Nullable VectorIndexStatus vectors) {
    this(entries, memoryBytes, state, vectors, null);
  }
}
