package io.phenixdb.storage.table.state;

import java.util.Map;

/**
 * A point in the order of commits. Row ids ascend with commits, so the rows of a table that came
 * later are those from one id on.
 *
 * @param nextRowIds those ids, by table
 */
public record Watermark(long timestamp, Map<Long, Long> nextRowIds) {
  /** Before the first commit. */
  public static final Watermark START = new Watermark(0, Map.of());

  /** Above the ids of the table's rows so far. */
  public long below(long tableId) {
    return nextRowIds.getOrDefault(tableId, 1L);
  }
}
