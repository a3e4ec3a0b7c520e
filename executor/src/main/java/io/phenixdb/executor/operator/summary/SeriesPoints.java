package io.phenixdb.executor.operator.summary;

import io.phenixdb.executor.operator.sort.RowComparator;
import io.phenixdb.executor.operator.sort.RowSorter;
import io.phenixdb.planner.plan.physical.SortKey;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import java.util.Arrays;
import java.util.List;

/** The times and values of one series, which come in any order. Confined to one thread. */
public final class SeriesPoints {
  private long[] times = new long[4];
  private double[] values = new double[4];
  private int size;

  /** Reads the points of one time, which have the positions {@code [from, to)}. */
  @FunctionalInterface
  interface SameTime {
    Span spanOf(int from, int to);
  }

  /** Adds a point. */
  public void add(long time, double value) {
    if (size == times.length) {
      times = Arrays.copyOf(times, 2 * size);
      values = Arrays.copyOf(values, 2 * size);
    }
    times[size] = time;
    values[size++] = value + 0.0; // -0 is 0
  }

  /** Adds the points of another series. */
  public void addAll(SeriesPoints other) {
    for (int i = 0; i < other.size; i++) {
      add(other.times[i], other.values[i]);
    }
  }

  public int size() {
    return size;
  }

  /** The time at a position. */
  public long time(int position) {
    return times[position];
  }

  /** The value at a position. */
  public double value(int position) {
    return values[position];
  }

  /** Sorts by time, and then by value, so that results do not depend on the order of rows. */
  public void sort() {
    Batch points =
        Batch.of(
            size,
            new LongColumn(DataType.BIGINT, times, null, size),
            new DoubleColumn(DataType.DOUBLE, values, null, size));
    List<SortKey> keys = List.of(new SortKey(0, false, false), new SortKey(1, false, false));
    int[] order =
        RowSorter.sort(points, new RowComparator(keys, List.of(DataType.BIGINT, DataType.DOUBLE)));
    long[] oldTimes = times.clone();
    double[] oldValues = values.clone();
    for (int i = 0; i < size; i++) {
      times[i] = oldTimes[order[i]];
      values[i] = oldValues[order[i]];
    }
  }

  /** Sorts the points, of which there is at least one, and joins the spans of their times. */
  Span fold(SameTime reader) {
    sort();
    Span all = reader.spanOf(0, endOfTime(0));
    for (int from = endOfTime(0); from < size; from = endOfTime(from)) {
      all = all.then(reader.spanOf(from, endOfTime(from)));
    }
    return all;
  }

  /** The position after the sorted points that have the time of a given one. */
  int endOfTime(int position) {
    int end = position + 1;
    while (end < size && times[end] == times[position]) {
      end++;
    }
    return end;
  }

  /** Bytes held in memory. */
  public long sizeBytes() {
    return 64 + 16L * times.length;
  }
}
