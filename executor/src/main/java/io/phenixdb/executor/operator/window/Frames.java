package io.phenixdb.executor.operator.window;

import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.executor.value.codec.IntervalCodec;
import io.phenixdb.executor.value.codec.NumericCodec;
import io.phenixdb.executor.value.codec.ValueOrder;
import io.phenixdb.executor.value.codec.ZonedTime;
import io.phenixdb.planner.plan.physical.SortKey;
import io.phenixdb.planner.plan.physical.WindowFrame;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.IntBinaryOperator;
import java.util.function.IntFunction;
import java.util.function.IntToLongFunction;

/**
 * The frame of each row: rows {@code starts[i] .. ends[i] - 1}, perhaps empty, before exclusion.
 * 22013 for an offset that is NULL or negative.
 */
final class Frames {
  private final Partitions partitions;
  private final WindowFrame frame;
  private final List<SortKey> orderBy;
  private final int[] starts;
  private final int[] ends;

  private Frames(Partitions partitions, WindowFrame frame, List<SortKey> orderBy) {
    this.partitions = partitions;
    this.frame = frame;
    this.orderBy = orderBy;
    this.starts = new int[partitions.rows().size()];
    this.ends = new int[partitions.rows().size()];
  }

  static Frames of(Partitions partitions, WindowFrame frame, List<SortKey> orderBy) {
    Frames frames = new Frames(partitions, frame, orderBy);
    frames.fill(frame.start(), true, frames.starts);
    frames.fill(frame.end(), false, frames.ends);
    return frames;
  }

  int start(int row) {
    return starts[row];
  }

  int end(int row) {
    return Math.max(ends[row], starts[row]);
  }

  WindowFrame.Exclusion exclusion() {
    return frame.exclusion();
  }

  /** Whether every frame is the whole partition. */
  boolean wholePartition() {
    return frame.start().kind() == WindowFrame.Kind.UNBOUNDED_PRECEDING
        && frame.end().kind() == WindowFrame.Kind.UNBOUNDED_FOLLOWING
        && frame.exclusion() == WindowFrame.Exclusion.NONE;
  }

  /** Whether every frame begins with its partition and ends no earlier than the one before. */
  boolean running() {
    return frame.start().kind() == WindowFrame.Kind.UNBOUNDED_PRECEDING
        && frame.end().kind() == WindowFrame.Kind.CURRENT_ROW
        && frame.exclusion() == WindowFrame.Exclusion.NONE;
  }

  private void fill(WindowFrame.Bound bound, boolean start, int[] out) {
    int[] partitionStarts = partitions.starts();
    for (int p = 0; p < partitions.count(); p++) {
      int from = partitionStarts[p];
      int to = partitionStarts[p + 1];
      switch (bound.kind()) {
        case UNBOUNDED_PRECEDING -> Arrays.fill(out, from, to, from);
        case UNBOUNDED_FOLLOWING -> Arrays.fill(out, from, to, to);
        case CURRENT_ROW -> {
          for (int i = from; i < to; i++) {
            out[i] = current(i, start);
          }
        }
        case PRECEDING, FOLLOWING -> {
          switch (frame.unit()) {
            case ROWS -> byRows(bound, start, from, to, out);
            case RANGE -> byValue(bound, start, from, to, out);
            case GROUPS -> byGroups(bound, start, from, to, out);
          }
        }
      }
    }
  }

  private int current(int row, boolean start) {
    if (frame.unit() == WindowFrame.Unit.ROWS) {
      return start ? row : row + 1;
    }
    return start ? partitions.peerStarts()[row] : partitions.peerEnds()[row];
  }

  private void byRows(WindowFrame.Bound bound, boolean start, int from, int to, int[] out) {
    ColumnVector offsets = partitions.rows().column(bound.offsetColumn());
    boolean preceding = bound.kind() == WindowFrame.Kind.PRECEDING;
    for (int i = from; i < to; i++) {
      checkOffset(offsets, i);
      long offset = Math.min(((LongColumn) offsets).get(i), Integer.MAX_VALUE);
      long at = i + (preceding ? -offset : offset) + (start ? 0 : 1);
      out[i] = (int) Math.min(to, Math.max(from, at));
    }
  }

  private void byGroups(WindowFrame.Bound bound, boolean start, int from, int to, int[] out) {
    ColumnVector offsets = partitions.rows().column(bound.offsetColumn());
    int[] groups = new int[to - from + 1];
    int count = 0;
    for (int i = from; i < to; i = partitions.peerEnds()[i]) {
      groups[count++] = i;
    }
    groups[count] = to;
    boolean preceding = bound.kind() == WindowFrame.Kind.PRECEDING;
    int group = 0;
    for (int i = from; i < to; i++) {
      checkOffset(offsets, i);
      group += i == groups[group + 1] ? 1 : 0;
      long offset = Math.min(((LongColumn) offsets).get(i), Integer.MAX_VALUE);
      long at = group + (preceding ? -offset : offset) + (start ? 0 : 1);
      out[i] = groups[(int) Math.min(count, Math.max(0, at))];
    }
  }

  /** The first row whose key is not before the bound's value, or that is after it. */
  private void byValue(WindowFrame.Bound bound, boolean start, int from, int to, int[] out) {
    SortKey key = orderBy.getFirst();
    ColumnVector keys = partitions.rows().column(key.column());

    ColumnVector offsets = partitions.rows().column(bound.offsetColumn());
    IntBinaryOperator order = boundOrder(bound, key);
    int first = from;
    int last = to;
    while (first < last && keys.isNull(first)) {
      first++;
    }
    while (last > first && keys.isNull(last - 1)) {
      last--;
    }
    // As in PostgreSQL, a bound never moves back, although months and days vary in length.
    int low = first;
    for (int i = from; i < to; i++) {
      checkOffset(offsets, i);
      if (keys.isNull(i)) {
        out[i] = start ? partitions.peerStarts()[i] : partitions.peerEnds()[i];
        continue;
      }
      int high = last;
      while (low < high) {
        int middle = (low + high) >>> 1;
        int compared = order.applyAsInt(middle, i);
        compared = key.descending() ? -compared : compared;
        if (compared < 0 || (!start && compared == 0)) {
          low = middle + 1;
        } else {
          high = middle;
        }
      }
      out[i] = low;
    }
  }

  /** Compares the key of one row with the bound of another. */
  private IntBinaryOperator boundOrder(WindowFrame.Bound bound, SortKey key) {
    ColumnVector keys = partitions.rows().column(key.column());
    ColumnVector offsets = partitions.rows().column(bound.offsetColumn());
    int sign = (bound.kind() == WindowFrame.Kind.PRECEDING) == key.descending() ? 1 : -1;
    // A time of day does not wrap around, and ignores the months and days of an interval.
    IntToLongFunction amounts =
        IntervalCodec.isInterval(offsets.type())
            ? row -> IntervalCodec.get(offsets, row).micros()
            : row -> ((LongColumn) offsets).get(row);
    if (keys.type().is(ExtendedKind.TIMETZ)) {
      IntFunction<ZonedTime> times =
          row -> ZonedTime.decode((byte[]) Objects.requireNonNull(BoxedValues.get(keys, row)));
      return (other, row) -> {
        ZonedTime own = times.apply(row);
        ZonedTime near = times.apply(other);
        int order =
            Long.compare(near.utcMicros() - own.utcMicros(), sign * amounts.applyAsLong(row));
        return order != 0 ? order : Integer.compare(own.offsetSeconds(), near.offsetSeconds());
      };
    } else if (bound.valueColumn() < 0) {
      LongColumn numbers = (LongColumn) keys;
      return (other, row) -> {
        long value = numbers.get(row) + sign * amounts.applyAsLong(row);
        boolean overflow = Long.compare(value, numbers.get(row)) == -sign;
        return overflow ? -sign : Long.compare(numbers.get(other), value);
      };
    }
    ColumnVector values = partitions.rows().column(bound.valueColumn());
    ValueOrder order = ValueOrder.of(keys.type());
    // An infinite offset from the opposite infinity reaches every number, but not NaN.
    return (other, row) ->
        isNaN(values, row) && !isNaN(keys, row)
            ? Boolean.compare(isNaN(keys, other), false)
            : order.compare(keys, other, values, row);
  }

  private static boolean isNaN(ColumnVector column, int row) {
    return column instanceof DoubleColumn doubles
        ? Double.isNaN(doubles.get(row))
        : column.type().is(ExtendedKind.NUMERIC)
            && Double.isNaN(NumericCodec.get(column, row).doubleValue());
  }

  private static void checkOffset(ColumnVector offsets, int row) {
    boolean fine =
        !offsets.isNull(row)
            && switch (offsets) {
              case LongColumn longs -> longs.get(row) >= 0;
              case DoubleColumn doubles -> doubles.get(row) >= 0;
              case BytesColumn c when c.type().is(ExtendedKind.INTERVAL) ->
                  IntervalCodec.get(c, row).signum() >= 0;
              case BytesColumn c when c.type().is(ExtendedKind.NUMERIC) ->
                  NumericCodec.get(c, row).doubleValue() >= 0;
              case BytesColumn wide -> wide.bytes()[wide.start(row)] >= 0;
              default -> true;
            };
    if (!fine) {
      throw new DatabaseException(
          SqlState.INVALID_PRECEDING_OR_FOLLOWING,
          "the offset of a window frame is NULL or negative; it must be 0 or more");
    }
  }
}
