package io.phenixdb.executor.operator.aggregate;

import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * An accumulator whose state has a fixed size per group, and which may combine partial results in
 * any order and read them many times. Coarser groups and window frames are computed from such
 * partial results instead of from the rows.
 */
interface DecomposableAccumulator extends Accumulator {
  /**
   * Adds group {@code sources[i]} of another accumulator of the same call to group {@code
   * groups[i]}, for each {@code i} below {@code count}. No group receives a source twice. The pairs
   * are added in their order, which {@link #carry} relies on.
   */
  void merge(Accumulator other, int[] sources, int[] groups, int count);

  /**
   * Adds to each of some groups, in ascending order, what the group before it holds by then: a
   * prefix sum.
   */
  default void carry(int[] groups, int count) {
    int[] sources = new int[count];
    Arrays.setAll(sources, i -> groups[i] - 1);
    merge(this, sources, groups, count);
  }

  @Override
  default boolean merges() {
    return true;
  }

  @Override
  default void merge(Accumulator other, int[] groups, int count) {
    merge(other, IntStream.range(0, count).toArray(), groups, count);
  }
}
