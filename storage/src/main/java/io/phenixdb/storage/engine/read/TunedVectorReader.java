package io.phenixdb.storage.engine.read;

import org.jspecify.annotations.Nullable;

/** A reader of a local index, whose effort follows the measured recall of its searches. */
public interface TunedVectorReader extends VectorReader {
  /**
   * What changes the result of a search as the index is used.
   *
   * @param widening see {@link io.phenixdb.storage.index.vector.SearchTarget}
   * @param recurring whether the filter's set is used so often that the index keeps its codes
   */
  record Tuning(int widening, boolean recurring) {
    public static final Tuning NONE = new Tuning(1, false);
  }

  /** The tuning for a new search within a set, or within all rows for null. */
  Tuning tuning(int accuracyPercent, @Nullable RowIdSet filter);

  /** Sets the tuning of the next searches. Without one, they have the calibrated effort. */
  void use(Tuning tuning);

  /** Offers a user's search for the sample whose recall is checked in the background. */
  void offer(float[] query, int k, int accuracyPercent, @Nullable RowIdSet filter);
}
