package io.phenixdb.storage.index.vector;

import io.phenixdb.storage.runtime.protocol.NotSent;
import org.jspecify.annotations.Nullable;

/**
 * The build progress of a vector index, and its calibration for one accuracy.
 *
 * @param state what it is doing
 * @param inStructure entries that are part of the structure, the others are ranked one by one
 * @param measuredRecall the share of the true neighbours found when the index last measured itself;
 *     1 where searches are exact, NaN before a measurement
 * @param effort leaves, candidates or lists that a search for ten rows looks at; 0 where it ranks
 *     every vector
 * @param searches the recall of real searches; null if it comes from another node
 */
public record VectorIndexStatus(
    State state,
    long inStructure,
    double measuredRecall,
    int effort,
    @NotSent @Nullable MeasuredRecall searches) {
  /** A status without real searches. */
  public VectorIndexStatus(State state, long inStructure, double measuredRecall, int effort) {
    this(state, inStructure, measuredRecall, effort, null);
  }

  /** The same with the recall of real searches. */
  public VectorIndexStatus withSearches(MeasuredRecall recall) {
    return new VectorIndexStatus(state, inStructure, measuredRecall, effort, recall);
  }

  /** What an index is doing. */
  public enum State {
    /** Moving vectors into the structure: searches are right, but slower. */
    BUILDING,
    /** Everything is in the structure; how hard to search is assumed until it is measured. */
    MEASURING,
    /** Built and measured, or small enough to be searched exactly. */
    READY
  }

  /** An index that ranks every vector. */
  public static VectorIndexStatus exact(long entries) {
    return new VectorIndexStatus(State.READY, entries, 1, 0);
  }
}
