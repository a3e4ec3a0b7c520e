package io.phenixdb.executor.function.datetime;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.planner.catalog.builtin.SpanFunction;
import io.phenixdb.storage.catalog.StaleTable.Kind;
import io.phenixdb.storage.column.batch.ArrayColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.codec.LateValues;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.read.TimeSpans;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Functions over the spans of time in which a continuous aggregate is stale. */
public final class SpanFunctions {
  private static final int KINDS = 0;
  private static final int FIRSTS = 1;
  private static final int LASTS = 2;
  private static final int FINAL_BEFORE = 3;
  private static final int WANTED = 4;
  private static final int EARLIER = 5;
  private static final int LATER = 6;

  private SpanFunctions() {}

  /** The computation of a function. */
  public static RowFunction.Factory of(SpanFunction function) {
    return switch (function) {
      case STALE_SPANS ->
          args ->
              (row, out) -> {
                for (long bound : stale(args, row).bounds()) {
                  out.elements().appendLong(bound);
                }
                out.endArray();
              };
      case WITHIN_SPANS -> SpanFunctions::within;
      case LATE_COLUMN -> SpanFunctions::lateColumn;
      case IS_NEW_ROW ->
          args ->
              (row, out) -> {
                long rowId = args.longAt(0, row);
                out.appendLong(rowId < 0 || rowId >= args.longAt(1, row) ? 1 : 0);
              };
    };
  }

  /** The spans in a row of a column of arrays. */
  public static TimeSpans spans(ArrayColumn column, int row) {
    long[] elements = ((LongColumn) column.elements()).values();
    return TimeSpans.ofBounds(
        Arrays.copyOfRange(elements, column.offsets()[row], column.offsets()[row + 1]));
  }

  private static RowFunction lateColumn(Arguments args) {
    DataType type = args.arrays(2).elements().type();
    return (row, out) -> {
      ColumnVector values = LateValues.decode(args.value(0, row), args.longAt(1, row), type);
      for (int i = 0; i < values.size(); i++) {
        out.elements().appendFrom(values, i);
      }
      out.endArray();
    };
  }

  private static RowFunction within(Arguments args) {
    if (!args.constant(1)) {
      throw Errors.invalidArgument("the spans of WITHIN_SPANS must be the same for all rows");
    }
    TimeSpans spans = spans(args.arrays(1), 0);
    if (spans.isEmpty()) {
      return (row, out) -> out.appendLong(0);
    }
    return (row, out) -> {
      long time = args.isNull(0, row) ? TimeSpans.NULL : args.longAt(0, row);
      out.appendLong(spans.overlaps(time, time) ? 1 : 0);
    };
  }

  private static TimeSpans stale(Arguments args, int row) {
    long wanted = args.longAt(WANTED, row);
    TimeSpans spans;
    if (wanted == Kind.EVERYTHING.ordinal()) {
      spans = ofKinds(args, row, EnumSet.of(Kind.ADDED, Kind.CHANGED));
    } else {
      spans = ofKinds(args, row, EnumSet.of(Kind.CHANGED));
      if (wanted != Kind.CHANGED.ordinal()) {
        spans = ofKinds(args, row, EnumSet.of(Kind.ADDED)).without(spans);
      }
    }
    if (args.isNull(FINAL_BEFORE, row)) {
      return spans;
    }
    long lastFinal = args.longAt(FINAL_BEFORE, row) - args.longAt(EARLIER, row) - 1;
    spans = spans.without(TimeSpans.ofBounds(new long[] {TimeSpans.NULL + 1, lastFinal}));
    if (wanted != Kind.EVERYTHING.ordinal() && wanted != Kind.LATE.ordinal()) {
      return spans;
    }
    TimeSpans open = TimeSpans.ofBounds(new long[] {lastFinal + 1, Long.MAX_VALUE});
    return spans.with(ofKinds(args, row, EnumSet.of(Kind.LATE)).without(open));
  }

  private static TimeSpans ofKinds(Arguments args, int row, Set<Kind> wanted) {
    Kind[] all = Kind.values();
    LongColumn kinds = (LongColumn) args.arrays(KINDS).elements();
    LongColumn firsts = (LongColumn) args.arrays(FIRSTS).elements();
    LongColumn lasts = (LongColumn) args.arrays(LASTS).elements();
    int[] offsets = args.arrays(KINDS).offsets();
    int position = args.position(KINDS, row);
    List<long[]> spans = new ArrayList<>();
    for (int i = offsets[position]; i < offsets[position + 1]; i++) {
      Kind kind = all[(int) kinds.get(i)];
      if (kind == Kind.EVERYTHING && wanted.contains(Kind.CHANGED)) {
        return TimeSpans.ofBounds(new long[] {Long.MIN_VALUE, Long.MAX_VALUE});
      }
      if (wanted.contains(kind)) {
        long later = args.longAt(LATER, row);
        spans.add(
            firsts.isNull(i)
                ? new long[] {TimeSpans.NULL, TimeSpans.NULL}
                : new long[] {
                  firsts.get(i) - args.longAt(EARLIER, row),
                  Math.min(lasts.get(i), Long.MAX_VALUE - later) + later
                });
      }
    }
    return TimeSpans.union(spans);
  }
}
