package io.phenixdb.storage.column.codec;

import java.util.Arrays;

/** Packs small non-negative numbers into words, the lowest bits first. Stateless. */
final class BitPacking {
  private BitPacking() {}

  /** Words that {@code count} numbers of {@code bits} bits take. */
  static int words(int count, int bits) {
    return (int) (((long) count * bits + 63) >>> 6);
  }

  /** Packs the lowest {@code bits} (0 to 63) bits of each {@code values[i] - base}. */
  static long[] pack(long[] values, int count, long base, int bits) {
    long[] words = new long[words(count, bits)];
    long mask = (1L << bits) - 1;
    long word = 0;
    int used = 0;
    int full = 0;
    for (int i = 0; i < count; i++) {
      long value = values[i] - base & mask;
      word |= value << used;
      used += bits;
      if (used >= Long.SIZE) {
        words[full++] = word;
        used -= Long.SIZE;
        word = value >>> (bits - used);
      }
    }
    if (used > 0) {
      words[full] = word;
    }
    return words;
  }

  /** The numbers that {@link #pack} packed, with the base added. */
  static long[] unpack(long[] words, int count, long base, int bits) {
    long[] values = new long[count];
    long mask = (1L << bits) - 1;
    if (bits == 0) {
      Arrays.fill(values, base);
      return values;
    }
    int last = words.length - 1;
    for (int i = 0; i < count; i++) {
      long at = (long) i * bits;
      int word = (int) (at >>> 6);
      int shift = (int) at & 63;
      // What the next word adds is shifted out, or masked, where the number ends before it.
      long next = words[Math.min(word + 1, last)] << 1 << (63 - shift);
      values[i] = base + ((words[word] >>> shift | next) & mask);
    }
    return values;
  }
}
