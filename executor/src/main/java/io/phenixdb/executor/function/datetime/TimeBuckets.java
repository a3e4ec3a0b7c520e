package io.phenixdb.executor.function.datetime;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.Integers;
import io.phenixdb.executor.value.codec.DateTimes;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Infinity;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * TIME_BUCKET(width, moment [, zone] [, origin] [, offset]): the start of the bucket. Buckets are
 * counted from the origin; without one those of microseconds from Monday 2000-01-03, so that weeks
 * start on Mondays, and those of months from 2000-01-01. With a time zone, their boundaries follow
 * local time. An offset moves all of them. Buckets of integers are counted from 0. An infinite
 * moment is a bucket of its own.
 */
final class TimeBuckets {
  private static final int MAX_BUCKETS = 10_000_000;

  private TimeBuckets() {}

  static RowFunction bucket(Arguments args) {
    if (args.type(0).isNumeric()) {
      return ofIntegers(args);
    }
    if (BucketGrid.hasZone(args, 2) && args.type(1).kind() != TypeKind.TIMESTAMP_TZ) {
      throw Errors.invalidArgument(
          "TIME_BUCKET with a zone needs a TIMESTAMP WITH TIME ZONE, not a " + args.type(1));
    }
    return new OfMoments(args);
  }

  /** Most rows are in the bucket of the row before, which then takes no arithmetic. */
  private static final class OfMoments implements RowFunction {
    private final Arguments args;
    private final boolean oneGrid;
    private @Nullable BucketGrid known;
    private long start;

    /** The moments from this one to before {@link #until} are in the bucket of {@link #start}. */
    private long since;

    private long until;

    OfMoments(Arguments args) {
      this.args = args;
      this.oneGrid =
          IntStream.range(0, args.count()).allMatch(each -> each == 1 || args.constant(each));
    }

    @Override
    public void apply(int row, ColumnBuilder out) {
      out.appendLong(bucket(row, args.longAt(1, row), out.type().kind() == TypeKind.DATE));
    }

    @Override
    public @Nullable LongColumn applyToAll(DataType type) {
      if (args.constant(1)
          || !(args.column(1) instanceof LongColumn moments)
          || IntStream.range(0, args.count()).anyMatch(each -> args.column(each).mayHaveNulls())) {
        return null;
      }
      boolean dates = type.kind() == TypeKind.DATE;
      long[] values = moments.values();
      long[] starts = new long[moments.size()];
      for (int row = 0; row < starts.length; row++) {
        starts[row] = bucket(row, values[row], dates);
      }
      return new LongColumn(type, starts, null, starts.length);
    }

    private long bucket(int row, long value, boolean dates) {
      return value >= since && value < until ? start : newBucket(row, value, dates);
    }

    private long newBucket(int row, long value, boolean dates) {
      BucketGrid grid = oneGrid && known != null ? known : BucketGrid.of(args, 0, 2, row);
      known = grid;
      if (Infinity.is(args.type(1).kind(), value)) {
        return value;
      }
      long moment = BucketGrid.micros(args, 1, row, null);
      long found = grid.start(moment);
      // The bounds are worth finding only if rows come in runs.
      boolean repeats = oneGrid && found == start && !dates;
      since = repeats ? grid.since(moment) : 0;
      until = repeats ? grid.until(moment) : 0;
      start = found;
      return dates ? DateTimes.day(found) : found;
    }
  }

  /**
   * TIME_BUCKETS(first, last, width, ...): every start that TIME_BUCKET gives between them with the
   * same further arguments, in order. Where clocks change, a bucket may come twice or before an
   * earlier one.
   */
  static RowFunction between(Arguments args) {
    return (row, out) -> {
      BucketGrid grid = BucketGrid.of(args, 2, 3, row);
      boolean dates = out.elements().type().kind() == TypeKind.DATE;
      long first = BucketGrid.micros(args, 0, row, null);
      long last = BucketGrid.micros(args, 1, row, null);
      requireFinite(first, "start");
      requireFinite(last, "end");
      LongStream.Builder starts = LongStream.builder();
      int count = 0;
      for (long moment = first; moment <= last; moment = grid.until(moment)) {
        long start = grid.start(moment);
        starts.add(dates ? Math.floorDiv(start, DateTimes.MICROS_PER_DAY) : start);
        if (++count > MAX_BUCKETS) {
          throw new DatabaseException(
              SqlState.PROGRAM_LIMIT_EXCEEDED,
              "TIME_BUCKET_GAPFILL has more than "
                  + MAX_BUCKETS
                  + " buckets; narrow the range or widen the buckets");
        }
      }
      starts.build().sorted().distinct().forEach(out.elements()::appendLong);
      out.endArray();
    };
  }

  private static RowFunction ofIntegers(Arguments args) {
    return (row, out) -> {
      long offset = args.count() > 2 ? args.longAt(2, row) : 0;
      long value = args.longAt(1, row);
      long start = value - remainder(value, BucketGrid.width(args, 0, row), offset);
      if (start > value) {
        throw Errors.outOfRange("the bucket of " + value, out.type());
      }
      Integers.check(start, out.type());
      out.appendLong(start);
    };
  }

  /** How far a value is past the start of its bucket. No step of it overflows. */
  private static long remainder(long value, long width, long origin) {
    return Math.floorMod(Math.floorMod(value, width) - Math.floorMod(origin, width), width);
  }

  /** The start of the bucket of a fixed width that holds a timestamp. */
  static long floor(long micros, long width, long origin) {
    requireFinite(origin, "origin");
    return DateTimes.plus(micros, -remainder(micros, width, origin));
  }

  static void requireFinite(long micros, String role) {
    if (DateTimes.isInfinite(micros)) {
      throw new DatabaseException(
          SqlState.DATETIME_FIELD_OVERFLOW, "the " + role + " of buckets cannot be infinite");
    }
  }
}
