package io.phenixdb.server.telemetry.store;

import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.batch.NullBits;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Layout;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Values in the layout of a type, each with the number of its row. Rows ascend, and a row without a
 * value takes no memory. Confined to one thread.
 */
final class SparseColumn {
  private static final int ENTRY_BYTES = Integer.BYTES + Long.BYTES;

  private final DataType type;
  private final MemoryBudget budget;
  private int[] rows = new int[0];
  private long[] numbers = new long[0];
  private byte[][] strings = new byte[0][];
  private int size;
  private int lastRow = -1;

  /**
   * Consecutive rows that become one batch.
   *
   * @param from the first row
   * @param places for each row its position in the batch. Where rows share one, the last value
   *     wins.
   * @param size the rows of the batch
   */
  @SuppressWarnings("ArrayRecordComponent") // Pages are never compared.
  record Page(int from, int[] places, int size) {}

  SparseColumn(DataType type, MemoryBudget budget) {
    this.type = type;
    this.budget = budget;
  }

  /** Adds an integer, or the bits of a double. */
  void add(int row, long value) {
    makeRoom();
    rows[size] = row;
    lastRow = row;
    numbers[size++] = value;
  }

  void add(int row, byte[] value) {
    makeRoom();
    rows[size] = row;
    lastRow = row;
    strings[size++] = value;
  }

  private void makeRoom() {
    if (size < rows.length) {
      return;
    }
    int capacity = Math.max(4, 2 * size);
    budget.charge((long) (capacity - size) * ENTRY_BYTES);
    rows = Arrays.copyOf(rows, capacity);
    if (type.layout() == Layout.BYTES) {
      strings = Arrays.copyOf(strings, capacity);
    } else {
      numbers = Arrays.copyOf(numbers, capacity);
    }
  }

  /** How many rows have a value. */
  int size() {
    return size;
  }

  /** The last row that has a value, or -1. */
  int lastRow() {
    return lastRow;
  }

  void removeLast() {
    size--;
    lastRow = size == 0 ? -1 : rows[size - 1];
  }

  /** The values of a page, with NULL where there is none. */
  ColumnVector vector(Page page) {
    int first = firstEntry(page.from());
    int end = firstEntry(page.from() + page.places().length);
    if (type.layout() == Layout.LONG
        && end - first == page.size()
        && page.size() == page.places().length) {
      return new LongColumn(type, Arrays.copyOfRange(numbers, first, end), null, page.size());
    }
    int[] entries = new int[page.size()];
    Arrays.fill(entries, -1);
    for (int entry = first; entry < end; entry++) {
      entries[page.places()[rows[entry] - page.from()]] = entry;
    }
    return switch (type.layout()) {
      case BYTES -> bytes(entries);
      case DOUBLE -> doubles(entries);
      default -> longs(entries);
    };
  }

  private int firstEntry(int row) {
    int found = Arrays.binarySearch(rows, 0, size, row);
    return found < 0 ? -found - 1 : found;
  }

  private ColumnVector longs(int[] entries) {
    long[] out = new long[entries.length];
    for (int i = 0; i < out.length; i++) {
      out[i] = entries[i] < 0 ? 0 : numbers[entries[i]];
    }
    return new LongColumn(type, out, nulls(entries), out.length);
  }

  private ColumnVector doubles(int[] entries) {
    double[] out = new double[entries.length];
    for (int i = 0; i < out.length; i++) {
      out[i] = entries[i] < 0 ? 0 : Double.longBitsToDouble(numbers[entries[i]]);
    }
    return new DoubleColumn(type, out, nulls(entries), out.length);
  }

  private ColumnVector bytes(int[] entries) {
    int[] offsets = new int[entries.length + 1];
    for (int i = 0; i < entries.length; i++) {
      offsets[i + 1] = Math.addExact(offsets[i], entries[i] < 0 ? 0 : strings[entries[i]].length);
    }
    byte[] out = new byte[offsets[entries.length]];
    for (int i = 0; i < entries.length; i++) {
      if (entries[i] >= 0) {
        System.arraycopy(strings[entries[i]], 0, out, offsets[i], offsets[i + 1] - offsets[i]);
      }
    }
    return new BytesColumn(type, out, offsets, nulls(entries), entries.length);
  }

  private static long @Nullable [] nulls(int[] entries) {
    long[] nulls = null;
    for (int i = 0; i < entries.length; i++) {
      if (entries[i] < 0) {
        nulls = nulls == null ? new long[NullBits.words(entries.length)] : nulls;
        NullBits.set(nulls, i);
      }
    }
    return nulls;
  }
}
