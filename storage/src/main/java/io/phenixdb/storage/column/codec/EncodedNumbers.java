package io.phenixdb.storage.column.codec;

import java.nio.LongBuffer;

/**
 * Encoded 64-bit numbers with random access, from {@link LongBlocks#open}. They share memory with
 * the bytes that they were made of. Confined to one thread.
 */
sealed interface EncodedNumbers {

  /** The number at an index, which must be one of them. */
  long get(int index);

  /**
   * The sum of the numbers before an index: where a value begins whose predecessors are as long.
   */
  default long sum(int end) {
    long sum = 0;
    for (int i = 0; i < end; i++) {
      sum += get(i);
    }
    return sum;
  }

  /** Equal numbers. */
  record Same(long value) implements EncodedNumbers {
    @Override
    public long get(int index) {
      return value;
    }

    @Override
    public long sum(int end) {
      return end * value;
    }
  }

  /** Numbers of which the differences from each to the next are kept. */
  record Summed(long first, EncodedNumbers differences) implements EncodedNumbers {
    @Override
    public long get(int index) {
      return first + differences.sum(index);
    }

    @Override
    public long sum(int end) {
      long sum = 0;
      long value = first;
      for (int i = 0; i < end; i++) {
        sum += value;
        value += i + 1 < end ? differences.get(i) : 0;
      }
      return sum;
    }
  }

  /** Bit-packed numbers with a base that is added to each. */
  record Packed(LongBuffer words, int bits, long base) implements EncodedNumbers {
    @Override
    public long get(int index) {
      return base + difference((long) index * bits);
    }

    private long difference(long atBits) {
      int word = (int) (atBits >>> 6);
      int shift = (int) atBits & 63;
      long value = words.get(word) >>> shift;
      if (shift + bits > Long.SIZE) {
        value |= words.get(word + 1) << Long.SIZE - shift;
      }
      return value & -1L >>> Long.SIZE - bits;
    }

    @Override
    public long sum(int end) {
      long sum = end * base;
      long atBits = 0;
      for (int i = 0; i < end; i++) {
        sum += difference(atBits);
        atBits += bits;
      }
      return sum;
    }
  }

  /** The same with numbers that need more bits: ascending positions, and what is above the bits. */
  record Patched(EncodedNumbers packed, int bits, int[] positions, long[] high)
      implements EncodedNumbers {
    @Override
    public long get(int index) {
      long value = packed.get(index);
      for (int i = 0; i < positions.length && positions[i] <= index; i++) {
        value += positions[i] == index ? high[i] << bits : 0;
      }
      return value;
    }

    @Override
    public long sum(int end) {
      long sum = packed.sum(end);
      for (int i = 0; i < positions.length && positions[i] < end; i++) {
        sum += high[i] << bits;
      }
      return sum;
    }
  }

  /** Runs of equal numbers: the value of each, and its length. */
  record Runs(long[] values, long[] lengths) implements EncodedNumbers {
    @Override
    public long get(int index) {
      int run = 0;
      for (long end = lengths[0]; end <= index; end += lengths[run]) {
        run++;
      }
      return values[run];
    }

    @Override
    public long sum(int end) {
      long sum = 0;
      long left = end;
      for (int run = 0; left > 0; run++) {
        sum += values[run] * Math.min(left, lengths[run]);
        left -= lengths[run];
      }
      return sum;
    }
  }
}
