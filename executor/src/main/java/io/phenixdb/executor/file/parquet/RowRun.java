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
record RowRun(long start, long end, List<RowGroup> groups) {
  /**
   * Returns a run for each row group whose statistics allow values in all ranges.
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
        runs.add(new RowRun(start, end, List.of(group)));
      }
      start = end;
    }
    return runs;
  }

  /** Joins the runs that follow each other without a gap. */
  static List<RowRun> joined(List<RowRun> runs) {
    List<RowRun> joined = new ArrayList<>();
    for (int from = 0, to = 1; from < runs.size(); to++) {
      if (to == runs.size() || runs.get(to).start != runs.get(to - 1).end) {
        List<RowGroup> groups =
            runs.subList(from, to).stream().flatMap(run -> run.groups.stream()).toList();
        joined.add(new RowRun(runs.get(from).start, runs.get(to - 1).end, groups));
        from = to;
      }
    }
    return joined;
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
