package io.phenixdb.storage.table.layout;

import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.RowSizes;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Layout;
import io.phenixdb.storage.engine.read.BoundOrder;
import io.phenixdb.storage.table.segment.Segment;
import io.phenixdb.storage.table.segment.ZoneMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A sorted sample of a column in some segments, in the order of zone maps. Immutable. */
public final class KeySample {
  private static final int BLOCKS = 32;
  private static final int ROWS_PER_BLOCK = 64;

  private final BoundOrder order;
  private final Comparator<@Nullable Object> nullsFirst;

  private final @Nullable Object[] keys;

  /** Samples blocks that are spread evenly over the segments. */
  public KeySample(List<Segment> segments, ColumnDefinition column) {
    this.order = BoundOrder.of(column.type());
    this.nullsFirst = Comparator.nullsFirst(order);
    int step = Math.ceilDiv(segments.stream().mapToInt(Segment::blockCount).sum(), BLOCKS);
    Random random = new Random(0); // Even steps would meet the period of generated values.
    List<@Nullable Object> found = new ArrayList<>();
    int number = 0;
    for (Segment segment : segments) {
      for (int block = 0; block < segment.blockCount(); block++) {
        if (number++ % step == 0) {
          ColumnVector values = segment.column(block, column.id(), column.type());
          random
              .ints(ROWS_PER_BLOCK, 0, values.size())
              .forEach(row -> found.add(shortened(BoundOrder.bound(values, row))));
        }
      }
    }
    found.sort(nullsFirst);
    this.keys = found.toArray();
  }

  /** A prefix is enough to divide long values into ranges. */
  private static @Nullable Object shortened(@Nullable Object key) {
    return key instanceof byte[] bytes && bytes.length > RowSizes.SHORT_VALUE_BYTES
        ? Arrays.copyOf(bytes, RowSizes.SHORT_VALUE_BYTES)
        : key;
  }

  /** Whether zone maps have bounds for the values of a type. */
  public static boolean isOrdered(DataType type) {
    return type.layout() != Layout.VECTOR && type.layout() != Layout.ARRAY;
  }

  /** The number of different results of {@link #bucket}. */
  public int buckets() {
    return 2 * keys.length + 1;
  }

  /** A number that grows with the value. A sampled value shares its number with no other one. */
  public int bucket(ColumnVector values, int row) {
    int found = Arrays.binarySearch(keys, BoundOrder.bound(values, row), nullsFirst);
    return found >= 0 ? 2 * found + 1 : 2 * (-found - 1);
  }

  /**
   * The zone maps that this many ranges of equal size would have. Those of only NULL are left out.
   */
  List<ZoneMap> zones(int ranges) {
    int nulls = (int) Arrays.stream(keys).filter(Objects::isNull).count();
    List<ZoneMap> zones = new ArrayList<>();
    for (int range = 0; range < ranges; range++) {
      int first = Math.max(nulls, range * keys.length / ranges);
      int last = Math.min(keys.length - 1, (range + 1) * keys.length / ranges);
      if (first <= last) {
        zones.add(new ZoneMap(order, 0, keys[first], keys[last]));
      }
    }
    return zones;
  }

  /** So many values that are spread evenly over the sample, without NULL. */
  List<Object> quantiles(int count) {
    return IntStream.range(0, count)
        .mapToObj(i -> keys[(2 * i + 1) * keys.length / (2 * count)])
        .filter(Objects::nonNull)
        .toList();
  }
}
