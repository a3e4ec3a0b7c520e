package io.phenixdb.executor.value.hash;

import io.phenixdb.storage.column.batch.BytesColumn;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Finds the dictionary of a column of a few short byte strings, such as flags, that has none: rows
 * that are not in a segment yet. Stateless.
 */
final class SmallDictionary {
  private static final int MOST_VALUES = 32;
  private static final int SLOT_BITS = 8;

  /** Below a leading 1, which tells its length, a value is one long. */
  private static final int MOST_BYTES = Long.BYTES - 1;

  private static final VarHandle WORDS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private SmallDictionary() {}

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
      int length = starts[row + 1] - starts[row];
      if (length > MOST_BYTES) {
        return null;
      }
      long end = 1L << length * Byte.SIZE;
      long value = word(bytes, starts[row]) & end - 1 | end; // never 0, which marks a free slot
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

  /** The eight bytes from a position on, the first lowest; zeros behind the end. */
  private static long word(byte[] bytes, int at) {
    return at <= bytes.length - Long.BYTES
        ? (long) WORDS.get(bytes, at)
        : (long) WORDS.get(Arrays.copyOfRange(bytes, at, at + Long.BYTES), 0);
  }
}
