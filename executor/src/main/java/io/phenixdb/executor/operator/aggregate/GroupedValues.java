package io.phenixdb.executor.operator.aggregate;

import io.phenixdb.executor.operator.sort.RowComparator;
import io.phenixdb.executor.operator.sort.RowSorter;
import io.phenixdb.executor.value.Columns;
import io.phenixdb.planner.plan.physical.SortKey;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Layout;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The values of all groups of an aggregate, without NULLs. Confined to one thread. */
final class GroupedValues {
  private final DataType type;
  private final List<Part> parts = new ArrayList<>();
  private long bytes;

  private record Part(int[] groups, ColumnVector values) {}

  GroupedValues(DataType type) {
    this.type = type;
  }

  /** Keeps the values that are not NULL, each with its group. */
  void add(ColumnVector values, int[] groups, int size) {
    int[] positions = new int[size];
    int[] groupOf = new int[size];
    int count = 0;
    for (int i = 0; i < size; i++) {
      positions[count] = i;
      groupOf[count] = groups[i];
      count += values.isNull(i) ? 0 : 1;
    }
    keep(new Part(Arrays.copyOf(groupOf, count), values.gather(positions, count)));
  }

  /** Takes over the values of others; {@code groups} has the group here for each of theirs. */
  void addAll(GroupedValues others, int[] groups) {
    for (Part part : others.parts) {
      keep(new Part(Arrays.stream(part.groups).map(group -> groups[group]).toArray(), part.values));
    }
  }

  private void keep(Part part) {
    parts.add(part);
    bytes += 4L * part.groups.length + Columns.sizeBytes(part.values);
  }

  long sizeBytes() {
    return bytes;
  }

  /** Where each group begins among the values ordered by group, and the number of values. */
  int[] starts(int groups) {
    int[] starts = new int[groups + 1];
    for (Part part : parts) {
      for (int group : part.groups) {
        starts[group + 1]++;
      }
    }
    for (int group = 0; group < groups; group++) {
      starts[group + 1] += starts[group];
    }
    return starts;
  }

  /** The values ordered by group, then by value. */
  ColumnVector sorted(boolean descending) {
    List<DataType> types = List.of(DataType.BIGINT, type);
    List<Batch> batches = new ArrayList<>();
    for (Part part : parts) {
      long[] groups = Arrays.stream(part.groups).asLongStream().toArray();
      batches.add(
          Batch.of(
              groups.length,
              new LongColumn(DataType.BIGINT, groups, null, groups.length),
              part.values));
    }
    Batch all = Columns.concat(batches, types);
    List<SortKey> keys = List.of(new SortKey(0, false, false), new SortKey(1, descending, false));
    return all.column(1).gather(RowSorter.sort(all, new RowComparator(keys, types)), all.size());
  }

  /**
   * The values at some positions of {@link #sorted}. Numbers are found by selection.
   *
   * @param starts see {@link #starts}
   * @param positions two for each group, the second equal to the first or next to it; -1 for an
   *     empty group
   */
  ColumnVector select(int[] starts, int[] positions, boolean descending) {
    if (type.layout() != Layout.LONG && type.layout() != Layout.DOUBLE) {
      return sorted(descending).gather(positions, positions.length);
    }
    long flip = descending ? -1 : 0;
    long[] keys = keysByGroup(starts, flip);
    long[] selected = new long[positions.length];
    for (int i = 0; i < positions.length; i += 2) {
      if (positions[i] >= 0) {
        int end = starts[i / 2 + 1];
        QuickSelect.place(keys, starts[i / 2], end, positions[i]);
        long next = keys[positions[i + 1]];
        for (int at = positions[i + 1]; at < end; at++) {
          next = Math.min(next, keys[at]);
        }
        selected[i] = keys[positions[i]] ^ flip;
        selected[i + 1] = next ^ flip;
      }
    }
    return type.layout() == Layout.LONG
        ? new LongColumn(type, selected, null, selected.length)
        : new DoubleColumn(
            type,
            Arrays.stream(selected)
                .mapToDouble(key -> Double.longBitsToDouble(ordered(key)))
                .toArray(),
            null,
            selected.length);
  }

  /** Longs that order as the values do, or in reverse if {@code flip} is -1, ordered by group. */
  private long[] keysByGroup(int[] starts, long flip) {
    long[] keys = new long[starts[starts.length - 1]];
    int[] next = starts.clone();
    for (Part part : parts) {
      for (int i = 0; i < part.groups.length; i++) {
        long key =
            part.values instanceof DoubleColumn doubles
                ? ordered(Double.doubleToLongBits(doubles.get(i)))
                : ((LongColumn) part.values).get(i);
        keys[next[part.groups[i]]++] = key ^ flip;
      }
    }
    return keys;
  }

  /** Maps the bits of a double to a long with its order, and back. It keeps the sign of a zero. */
  private static long ordered(long bits) {
    return bits >= 0 ? bits : bits ^ Long.MAX_VALUE;
  }
}
