package io.phenixdb.executor.operator.index;

import io.phenixdb.storage.index.key.KeyEncoder;
import io.phenixdb.storage.index.key.KeyRange;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** One range of values for each column of an index. Immutable. */
final class KeyBox {
  static final KeyRange NULL = KeyRange.startingWith(new KeyEncoder().appendNull());
  static final KeyRange NOT_NULL =
      new KeyRange(new byte[0], new KeyEncoder().appendNull().before());

  /** Limits no column. */
  static final KeyBox ALL = new KeyBox(new KeyRange[0], new boolean[0]);

  /** By position; null where a column is not limited. */
  private final @Nullable KeyRange[] ranges;

  /** By position, whether the range is a single value. */
  private final boolean[] points;

  private KeyBox(@Nullable KeyRange[] ranges, boolean[] points) {
    this.ranges = ranges;
    this.points = points;
  }

  /** Limits one column. */
  static KeyBox of(int position, KeyRange range, boolean point) {
    KeyBox box = new KeyBox(new KeyRange[position + 1], new boolean[position + 1]);
    box.ranges[position] = range;
    box.points[position] = point;
    return box;
  }

  /** The keys in both boxes, or null when there are none. */
  @Nullable KeyBox intersect(KeyBox other) {
    int width = Math.max(ranges.length, other.ranges.length);
    KeyBox both = new KeyBox(Arrays.copyOf(ranges, width), Arrays.copyOf(points, width));
    for (int i = 0; i < other.ranges.length; i++) {
      KeyRange own = both.ranges[i];
      KeyRange theirs = other.ranges[i];
      if (theirs != null) {
        KeyRange common = own == null ? theirs : own.intersect(theirs);
        if (common.isEmpty()) {
          return null;
        }
        both.ranges[i] = common;
        both.points[i] |= other.points[i];
      }
    }
    return both;
  }

  /** Whether it limits a column. */
  boolean limits(int position) {
    return position < ranges.length && ranges[position] != null;
  }

  /** The range of a column. */
  KeyRange range(int position) {
    return position < ranges.length && ranges[position] instanceof KeyRange range
        ? range
        : KeyRange.ALL;
  }

  /** Whether each of the first columns has a single value. */
  boolean fixes(int columns) {
    int fixed = 0;
    while (fixed < points.length && points[fixed]) {
      fixed++;
    }
    return fixed >= columns;
  }

  /** The smallest range of keys around the box: its leading values and the next column's range. */
  KeyRange keys() {
    KeyRange keys = KeyRange.ALL;
    for (int i = 0; i < ranges.length; i++) {
      KeyRange next = ranges[i];
      if (next == null) {
        break;
      }
      keys = i == 0 ? next : keys.followedBy(next);
      if (!points[i]) {
        break;
      }
    }
    return keys;
  }
}
