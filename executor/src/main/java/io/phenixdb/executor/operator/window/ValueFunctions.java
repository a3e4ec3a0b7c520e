package io.phenixdb.executor.operator.window;

import io.phenixdb.planner.plan.physical.WindowCall;
import io.phenixdb.planner.plan.physical.WindowFunction;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;

/** The functions that take a value from another row: LAG, LEAD, FIRST_, LAST_ and NTH_VALUE. */
final class ValueFunctions {
  private ValueFunctions() {}

  static ColumnVector ofFrame(WindowCall call, Partitions partitions, Frames frames) {
    FrameRows rows = new FrameRows(partitions, frames);
    ColumnVector values = partitions.rows().column(call.arguments().getFirst());
    CountedRows counted = new CountedRows(values, call.ignoreNulls());
    boolean last = call.function() == WindowFunction.LAST_VALUE;
    int size = partitions.rows().size();
    int[] positions = new int[size];
    for (int row = 0; row < size; row++) {
      long nth = call.function() == WindowFunction.NTH_VALUE ? nth(call, partitions, row) : 1;
      positions[row] = nth < 0 ? -1 : rows.find(row, nth, last, counted);
    }
    return values.gather(positions, size);
  }

  /** The position asked for, -1 for NULL; 22016 when it is below 1. */
  private static long nth(WindowCall call, Partitions partitions, int row) {
    LongColumn column = (LongColumn) partitions.rows().column(call.arguments().get(1));
    if (column.isNull(row)) {
      return -1;
    }
    long nth = column.get(row);
    if (nth < 1) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT_FOR_NTH_VALUE,
          "NTH_VALUE(..., " + nth + "): the position must be at least 1");
    }
    return nth;
  }

  static ColumnVector shifted(WindowCall call, Partitions partitions) {
    ColumnVector values = partitions.rows().column(call.arguments().getFirst());
    CountedRows counted = new CountedRows(values, call.ignoreNulls());
    int[] sources = new int[values.size()];
    for (int p = 0; p < partitions.count(); p++) {
      int from = partitions.starts()[p];
      int to = partitions.starts()[p + 1];
      for (int row = from; row < to; row++) {
        sources[row] = shifted(call, partitions, counted, row, from, to);
      }
    }
    boolean hasDefault = call.arguments().size() > 2;
    if (!hasDefault && values.type().equals(call.type())) {
      return values.gather(sources, sources.length);
    }
    ColumnBuilder out = new ColumnBuilder(call.type());
    for (int row = 0; row < sources.length; row++) {
      if (sources[row] >= 0) {
        append(out, values, sources[row]);
      } else if (sources[row] == OUTSIDE && hasDefault) {
        append(out, partitions.rows().column(call.arguments().get(2)), row);
      } else {
        out.appendNull();
      }
    }
    return out.build();
  }

  private static final int OUTSIDE = -1;
  private static final int UNKNOWN = -2;

  private static int shifted(
      WindowCall call, Partitions partitions, CountedRows counted, int row, int from, int to) {
    long offset = 1;
    if (call.arguments().size() > 1) {
      LongColumn offsets = (LongColumn) partitions.rows().column(call.arguments().get(1));
      if (offsets.isNull(row)) {
        return UNKNOWN;
      }
      offset = offsets.get(row);
    }
    // Beyond any partition, and safe to negate and to add.
    long rows = Math.max(-Integer.MAX_VALUE, Math.min(Integer.MAX_VALUE, offset));
    long step = call.function() == WindowFunction.LEAD ? rows : -rows;
    if (step == 0) {
      return row;
    }
    return step > 0 ? counted.find(row + 1, to, step, false) : counted.find(from, row, -step, true);
  }

  private static void append(ColumnBuilder out, ColumnVector column, int row) {
    if (column.isNull(row)) {
      out.appendNull();
    } else {
      out.appendFrom(column, row);
    }
  }
}
