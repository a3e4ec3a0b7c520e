package io.phenixdb.planner.plan.physical;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The order in which an index scan returns its rows, and the index that has them in this order.
 *
 * @param position of the index column that the first key sorts by; the access fixes those before it
 * @param keys over the output columns of the scan; their direction changes at most once
 * @param limit how many rows are read after {@code offset} others, or null when that is not known
 * @param withTies whether the scan serves a sort by more keys. It then ends after the limit with
 *     the last row that has the same keys, and it may return more rows in any order.
 */
public record IndexOrder(
    IndexAccess access,
    int position,
    List<SortKey> keys,
    @Nullable Expression limit,
    @Nullable Expression offset,
    boolean withTies) {
  public IndexOrder {
    keys = List.copyOf(keys);
  }

  /** The same order for a reader that may need all rows. */
  public IndexOrder withoutLimit() {
    return new IndexOrder(access, position, keys, null, null, withTies);
  }
}
