package io.phenixdb.planner.plan.physical;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Says that the reader of a scan needs only the first rows for each value of the leading columns of
 * an index, so that the scan may skip the others. It may also return them, in any order.
 *
 * @param width how many leading columns of the index make a group
 * @param ends where the wanted rows are in the order of the next column, whose NULLs and ties are
 *     wanted too; empty if any row of a group will do
 * @param limit how many rows of a group are wanted after {@code offset} others
 */
public record SkipScan(
    IndexAccess access, int width, List<End> ends, Expression limit, @Nullable Expression offset) {
  /** An end of a group. */
  public enum End {
    SMALLEST,
    LARGEST
  }

  public SkipScan {
    ends = List.copyOf(ends);
  }
}
