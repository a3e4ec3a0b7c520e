package io.phenixdb.executor.hash;

import io.phenixdb.storage.batch.BytesColumn;
import org.jspecify.annotations.Nullable;

/**
 * Finds the dictionary of a column of a few short byte strings, such as flags, that has none: rows
 * that are not in a segment yet. Stateless.
 */
final class FewTexts {
  private static final int MOST_VALUES = 32;
  private static final int SLOT_BITS = 8;

  /** Behind a leading 1, which tells its length, a value is one long. */
  private static final int MOST_BYTES = Long.BYTES - 1;

  private FewTexts() {}

  /** The column with a dictionary, or null as soon as it shows many values or a long one. */
  static @Nullable BytesColumn coded(BytesColumn column) {
    byte[] bytes = column.bytes();
    int[] starts = column.offsets();
    int[] codes = new int[column.size()];
    long[] values = new long[1 << SLOT_BITS];
    int[] slotCodes = new int[values.length];
    int[] firstRows = new int[MOST_VALUES];
    int count = 0;
    for (int row = 0; row < codes.length; row++) {
      if (starts[row + 1] - starts[row] > MOST_BYTES) {
        return null;
      }
      long value = 1; // never 0, which marks a free slot
      for (int at = starts[row]; at < starts[row + 1]; at++) {
        value = value << Byte.SIZE | bytes[at] & 0xFF;
      }
      int slot = (int) (value * 0x9E3779B97F4A7C15L >>> Long.SIZE - SLOT_BITS);
      while (values[slot] != value) {
        if (values[slot] != 0) {
          slot = slot + 1 & values.length - 1;
        } else if (count == MOST_VALUES) {
          return null;
        } else {
          values[slot] = value;
          slotCodes[slot] = count;
          firstRows[count++] = row;
        }
      }
      codes[row] = slotCodes[slot];
    }
    BytesColumn dictionary = column.withNulls(null).gather(firstRows, count);
    return BytesColumn.coded(column.type(), dictionary, codes, column.nulls(), codes.length);
  }
}
