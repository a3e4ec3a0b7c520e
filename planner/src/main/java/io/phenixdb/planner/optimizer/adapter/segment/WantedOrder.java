package io.phenixdb.planner.optimizer.adapter.segment;

import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.SortKey;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The order in which an operator would like to read a relation.
 *
 * @param keys over the columns of the relation
 * @param limit how many rows it reads after {@code offset} others, or null when that is not known
 * @param stopsEarly whether it is expected to read only the first rows
 * @param repeatsRows whether a join above may repeat a row, so that a unique key leaves ties
 */
public record WantedOrder(
    List<SortKey> keys,
    @Nullable Expression limit,
    @Nullable Expression offset,
    boolean stopsEarly,
    boolean repeatsRows) {

  /** An order of rows that no join repeats. */
  public WantedOrder(
      List<SortKey> keys,
      @Nullable Expression limit,
      @Nullable Expression offset,
      boolean stopsEarly) {
    this(keys, limit, offset, stopsEarly, false);
  }

  public WantedOrder {
    keys = List.copyOf(keys);
  }

  /** The same order by other columns. */
  public WantedOrder withKeys(List<SortKey> others) {
    return new WantedOrder(others, limit, offset, stopsEarly, repeatsRows);
  }

  /** The order for the input of an operator that may drop rows. */
  public WantedOrder withoutLimit() {
    return new WantedOrder(keys, null, null, stopsEarly, repeatsRows);
  }

  /** The order for the input of a join that may return a row several times. */
  public WantedOrder ofRepeatedRows() {
    return new WantedOrder(keys, limit, offset, stopsEarly, true);
  }
}
