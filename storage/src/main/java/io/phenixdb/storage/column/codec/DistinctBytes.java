package io.phenixdb.storage.column.codec;

import io.phenixdb.storage.column.batch.BytesColumn;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The different values of a column of byte strings, in the order in which they come first.
 *
 * @param values each once
 * @param codes for each row the place of its value
 */
record DistinctBytes(BytesColumn values, long[] codes) {
  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  /** The golden ratio of 64 bits: it spreads whatever it multiplies over the upper ones. */
  private static final long SPREAD = 0x9E3779B97F4A7C15L;

  /** The values of all rows, null when there are more than {@code most}. */
  static @Nullable DistinctBytes of(BytesColumn column, int most) {
    int size = column.size();
    byte[] bytes = column.bytes();
    int[] offsets = column.offsets();
    int shift = Long.numberOfLeadingZeros(2L * most + 1);
    int[] table = new int[1 << (Long.SIZE - shift)];
    int[] firstRows = new int[most];
    long[] codes = new long[size];
    int count = 0;
    for (int row = 0; row < size; row++) {
      int at = (int) (hash(bytes, offsets[row], offsets[row + 1]) >>> shift);
      while (table[at] != 0 && !isSame(bytes, offsets, firstRows[table[at] - 1], row)) {
        at = at + 1 & table.length - 1;
      }
      if (table[at] == 0) {
        if (count == most) {
          return null;
        }
        firstRows[count++] = row;
        table[at] = count;
      }
      codes[row] = table[at] - 1;
    }
    return new DistinctBytes(column.withNulls(null).gather(firstRows, count), codes);
  }

  private static boolean isSame(byte[] bytes, int[] offsets, int left, int right) {
    return Arrays.equals(
        bytes, offsets[left], offsets[left + 1], bytes, offsets[right], offsets[right + 1]);
  }

  private static long hash(byte[] bytes, int from, int to) {
    long hash = to - from;
    int at = from;
    for (; at + Long.BYTES <= to; at += Long.BYTES) {
      hash = Long.rotateLeft((hash ^ (long) LONG.get(bytes, at)) * SPREAD, 29);
    }
    long rest = 0;
    for (; at < to; at++) {
      rest = rest << Byte.SIZE | bytes[at] & 0xFF;
    }
    return (hash ^ rest) * SPREAD;
  }
}
