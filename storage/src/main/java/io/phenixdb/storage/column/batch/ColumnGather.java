package io.phenixdb.storage.column.batch;

import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Layout;
import org.jspecify.annotations.Nullable;

/**
 * Copies rows of several columns into one.
 *
 * <p>Each row is likely to miss the processor's cache. The work is therefore split into short loops
 * whose loads do not depend on each other, so that the misses overlap.
 */
public final class ColumnGather {
  private static final int CACHE_LINE_BYTES = 64;

  private final ColumnVector[] sources;
  private final int[] sourceOfRow;
  private final int[] positions;
  private final int count;

  /** Keeps the compiler from removing the loads that fetch values into the cache. */
  @SuppressWarnings("UnusedVariable")
  private int prefetched;

  /** Row {@code i} is row {@code positions[i]} of {@code sources[sourceOfRow[i]]}. */
  public ColumnGather(ColumnVector[] sources, int[] sourceOfRow, int[] positions, int count) {
    this.sources = sources;
    this.sourceOfRow = sourceOfRow;
    this.positions = positions;
    this.count = count;
  }

  /** The rows as a new column, which shares no array with the sources. */
  public ColumnVector column(DataType type) {
    if (type.layout() == Layout.LONG && allAre(LongColumn.class)) {
      return longs(type);
    }
    if (type.layout() == Layout.BYTES && allAre(BytesColumn.class)) {
      return bytes(type);
    }
    ColumnBuilder builder = new ColumnBuilder(type, count);
    for (int row = 0; row < count; row++) {
      builder.appendFrom(sources[sourceOfRow[row]], positions[row]);
    }
    return builder.build();
  }

  private boolean allAre(Class<? extends ColumnVector> layout) {
    for (ColumnVector source : sources) {
      if (!layout.isInstance(source)) {
        return false;
      }
    }
    return true;
  }

  private long @Nullable [] nulls() {
    long[] nulls = null;
    for (int row = 0; row < count; row++) {
      if (NullBits.isNull(sources[sourceOfRow[row]].nulls(), positions[row])) {
        nulls = nulls == null ? new long[NullBits.words(count)] : nulls;
        NullBits.set(nulls, row);
      }
    }
    return nulls;
  }

  private LongColumn longs(DataType type) {
    long[][] arrays = new long[sources.length][];
    for (int i = 0; i < arrays.length; i++) {
      arrays[i] = ((LongColumn) sources[i]).values();
    }
    long[] values = new long[count];
    for (int row = 0; row < count; row++) {
      values[row] = arrays[sourceOfRow[row]][positions[row]];
    }
    long[] nulls = nulls();
    for (int row = 0; nulls != null && row < count; row++) {
      values[row] = NullBits.isNull(nulls, row) ? 0 : values[row];
    }
    return new LongColumn(type, values, nulls, count);
  }

  private BytesColumn bytes(DataType type) {
    byte[][] arrays = new byte[sources.length][];
    int[][] offsets = new int[sources.length][];
    int[] @Nullable [] codes = new int[sources.length][];
    for (int i = 0; i < arrays.length; i++) {
      BytesColumn source = (BytesColumn) sources[i];
      BytesColumn dictionary = source.dictionary();
      codes[i] = dictionary == null ? null : source.codes();
      arrays[i] = (dictionary == null ? source : dictionary).bytes();
      offsets[i] = (dictionary == null ? source : dictionary).offsets();
    }
    int[] starts = new int[count];
    int[] ends = new int[count + 1];
    for (int row = 0; row < count; row++) {
      int source = sourceOfRow[row];
      int[] coded = codes[source];
      int entry = coded == null ? positions[row] : coded[positions[row]];
      starts[row] = offsets[source][entry];
      ends[row + 1] = offsets[source][entry + 1] - starts[row];
    }
    long[] nulls = nulls();
    for (int row = 0; row < count; row++) {
      ends[row + 1] = Math.addExact(ends[row], NullBits.isNull(nulls, row) ? 0 : ends[row + 1]);
    }
    return new BytesColumn(type, copy(arrays, starts, ends), ends, nulls, count);
  }

  private byte[] copy(byte[][] arrays, int[] starts, int[] ends) {
    int sum = 0;
    for (int row = 0; row < count; row++) {
      int last = Math.min(ends[row + 1] - ends[row], 2 * CACHE_LINE_BYTES) - 1;
      if (last >= 0) {
        byte[] array = arrays[sourceOfRow[row]];
        sum += array[starts[row]] + array[starts[row] + last / 2] + array[starts[row] + last];
      }
    }
    prefetched = sum;
    byte[] bytes = new byte[ends[count]];
    for (int row = 0; row < count; row++) {
      System.arraycopy(
          arrays[sourceOfRow[row]], starts[row], bytes, ends[row], ends[row + 1] - ends[row]);
    }
    return bytes;
  }
}
