package io.phenixdb.executor.aggregate;

import java.util.stream.IntStream;

/**
 * An accumulator whose state has a fixed size per group, and which may combine partial results in
 * any order and read them many times. Coarser groups and window frames are computed from such
 * partial results instead of from the rows.
 */
interface DecomposableAccumulator extends Accumulator {
  /**
   * Adds group {@code sources[i]} of another accumulator of the same call to group {@code
   * groups[i]}, for each {@code i} below {@code count}. No group receives a source twice.
   */
  void merge(Accumulator other, int[] sources, int[] groups, int count);

  @Override
  default boolean merges() {
    return true;
  }

  @Override
  default void merge(Accumulator other, int[] groups, int count) {
    merge(other, IntStream.range(0, count).toArray(), groups, count);
  }
}
