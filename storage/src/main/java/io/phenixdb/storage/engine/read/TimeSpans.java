package io.phenixdb.storage.engine.read;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/**
 * A set of days or moments, as spans that neither touch nor overlap. NULL counts as the time {@link
 * #NULL}, before all others. Immutable.
 */
public final class TimeSpans {
  /** What stands for NULL. */
  public static final long NULL = Long.MIN_VALUE;

  /** The first and the last time of each span, ascending. */
  private final long[] bounds;

  private TimeSpans(long[] bounds) {
    this.bounds = bounds;
  }

  /** The set that {@link #bounds} describes; the array is not copied. */
  public static TimeSpans ofBounds(long[] bounds) {
    return new TimeSpans(bounds);
  }

  /** All times of some spans, each given as its first and its last time. */
  public static TimeSpans union(List<long[]> spans) {
    List<long[]> sorted = new ArrayList<>(spans);
    sorted.sort(Comparator.comparingLong(span -> span[0]));
    long[] bounds = new long[2 * sorted.size()];
    int count = 0;
    for (long[] span : sorted) {
      if (count > 0 && (span[0] <= bounds[count - 1] || span[0] - 1 == bounds[count - 1])) {
        bounds[count - 1] = Math.max(bounds[count - 1], span[1]);
      } else {
        bounds[count++] = span[0];
        bounds[count++] = span[1];
      }
    }
    return new TimeSpans(Arrays.copyOf(bounds, count));
  }

  /** The times of this set and of another one. */
  public TimeSpans with(TimeSpans other) {
    if (other.isEmpty()) {
      return this;
    }
    List<long[]> spans = new ArrayList<>();
    for (long[] each : List.of(bounds, other.bounds)) {
      for (int i = 0; i < each.length; i += 2) {
        spans.add(new long[] {each[i], each[i + 1]});
      }
    }
    return union(spans);
  }

  /** The times that another set has not. */
  public TimeSpans without(TimeSpans other) {
    long[] left = new long[bounds.length + other.bounds.length];
    int count = 0;
    for (int i = 0; i < bounds.length; i += 2) {
      long from = bounds[i];
      long last = bounds[i + 1];
      boolean rest = true;
      for (int j = other.reaching(from);
          rest && j < other.bounds.length && other.bounds[j] <= last;
          j += 2) {
        if (other.bounds[j] > from) {
          left[count++] = from;
          left[count++] = other.bounds[j] - 1;
        }
        rest = other.bounds[j + 1] < last;
        from = other.bounds[j + 1] + 1;
      }
      if (rest) {
        left[count++] = from;
        left[count++] = last;
      }
    }
    return new TimeSpans(Arrays.copyOf(left, count));
  }

  /** The first and the last time of each span, ascending; not to be changed. */
  public long[] bounds() {
    return bounds;
  }

  public boolean isEmpty() {
    return bounds.length == 0;
  }

  /** Whether it has any time from one to another. Logarithmic. */
  public boolean overlaps(long first, long last) {
    int span = reaching(first);
    return span < bounds.length && bounds[span] <= last;
  }

  /** Where the first span stands that does not end before a time. */
  private int reaching(long time) {
    int found = Arrays.binarySearch(bounds, time);
    return (found < 0 ? -found - 1 : found) & ~1;
  }
}
