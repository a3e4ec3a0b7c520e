package io.phenixdb.executor.file.parquet;

import dev.hardwood.metadata.ColumnOrder;
import dev.hardwood.metadata.FileMetaData;
import dev.hardwood.metadata.RowGroup;
import dev.hardwood.metadata.Statistics;
import io.phenixdb.storage.engine.read.ColumnRange;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The rows of consecutive row groups of a file.
 *
 * @param end the position behind the last row
 */
record RowRun(long start, long end) {
  /**
   * Returns the runs of the row groups whose statistics allow values in all ranges.
   *
   * @param columns gives a range's column, or null if it is nested or not in the file
   */
  static List<RowRun> matching(
      FileMetaData metadata, List<ColumnRange> ranges, IntFunction<@Nullable FlatColumn> columns) {
    List<RowRun> runs = new ArrayList<>();
    long start = 0;
    for (RowGroup group : metadata.rowGroups()) {
      long end = start + group.numRows();
      if (end > start
          && ranges.stream()
              .allMatch(range -> mayMatch(metadata, group, range, columns.apply(range.column())))) {
        boolean continues = !runs.isEmpty() && runs.getLast().end() == start;
        runs.add(new RowRun(continues ? runs.removeLast().start() : start, end));
      }
      start = end;
    }
    return runs;
  }

  private static boolean mayMatch(
      FileMetaData metadata, RowGroup group, ColumnRange range, @Nullable FlatColumn column) {
    if (column == null || hasUnknownOrder(metadata, column.chunk())) {
      return true;
    }
    Statistics statistics = group.columns().get(column.chunk()).metaData().statistics();
    return statistics == null || column.bounds(statistics).mayMatch(range, 1);
  }

  private static boolean hasUnknownOrder(FileMetaData metadata, int chunk) {
    List<ColumnOrder> orders = metadata.columnOrders();
    return chunk < orders.size() && orders.get(chunk) != ColumnOrder.TYPE_DEFINED_ORDER;
  }
}
