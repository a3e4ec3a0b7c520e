package io.phenixdb.executor.operator.join;

import io.phenixdb.executor.value.codec.ValueOrder;
import io.phenixdb.storage.column.batch.ColumnVector;

/**
 * Finds, from a place in one direction, the nearest value that lies above (or below) a given one,
 * in O(log places). Each place points to the nearest one with a higher value, so values rise along
 * a chain; a second pointer skips 2^k - 1 links of it, as in a skew-binary list. Built in
 * O(places); read-only then.
 */
final class RecordChain {
  private final ColumnVector values;
  private final ValueOrder order;
  private final AsofFilter.Bound bound;
  private final int[] next;
  private final int[] skip;

  /**
   * Links values.
   *
   * @param direction -1 or 1: where searches go
   */
  RecordChain(ColumnVector values, AsofFilter.Bound bound, int direction) {
    this.values = values;
    this.order = ValueOrder.of(bound.right().type());
    this.bound = bound;
    int size = values.size();
    this.next = new int[size];
    this.skip = new int[size];
    int[] depth = new int[size];
    for (int i = 0; i < size; i++) {
      int place = direction < 0 ? i : size - 1 - i;
      int better = i == 0 ? -1 : place + direction;
      while (better >= 0 && !beats(better, place)) {
        better = next[better];
      }
      next[place] = better;
      skip[place] = better < 0 ? place : better;
      if (better >= 0) {
        depth[place] = depth[better] + 1;
        int far = skip[better];
        if (depth[better] - depth[far] == depth[far] - depth[skip[far]]) {
          skip[place] = skip[far];
        }
      }
    }
  }

  private boolean beats(int place, int other) {
    return !values.isNull(place) && (values.isNull(other) || lead(place, values, other) > 0);
  }

  private int lead(int place, ColumnVector others, int row) {
    int comparison = Integer.signum(order.compare(values, place, others, row));
    return bound.above() ? comparison : -comparison;
  }

  private boolean passes(int place, ColumnVector limits, int row) {
    return !values.isNull(place) && lead(place, limits, row) >= (bound.orEqual() ? 0 : 1);
  }

  /** The nearest place from one on whose value lies beyond the limit of a row, or -1. */
  int nearest(int from, ColumnVector limits, int row) {
    int place = limits.isNull(row) ? -1 : from;
    while (place >= 0 && !passes(place, limits, row)) {
      int far = skip[place];
      place = far == place || passes(far, limits, row) ? next[place] : far;
    }
    return place;
  }
}
