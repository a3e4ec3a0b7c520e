package io.phenixdb.storage.table.heat;

import io.phenixdb.storage.engine.report.HeatClass;

/**
 * An approximate read counter in one byte: exact up to 15, then with four significant bits. Larger
 * counts are incremented at random, which keeps them unbiased and makes writes rare for hot data.
 * After M. Csuros, "Approximate counting with a floating-point counter" (COCOON 2010).
 */
final class ReadCount {
  /** From here on a step is more than one read. */
  private static final int EXACT = 16;

  private static final int OCTAVE = 8;
  private static final int MAX = 255;

  private static final HeatClass[] HEATS = new HeatClass[MAX + 1];

  static {
    for (int value = 0; value <= MAX; value++) {
      HEATS[value] = HeatClass.of(reads((byte) value));
    }
  }

  private ReadCount() {}

  /** How many reads a count stands for. */
  static long reads(byte count) {
    int value = Byte.toUnsignedInt(count);
    return value < EXACT ? value : (long) (OCTAVE + value % OCTAVE) << (value / OCTAVE - 1);
  }

  /** The class of heat of a row with a count. */
  static HeatClass heat(byte count) {
    return HEATS[Byte.toUnsignedInt(count)];
  }

  /**
   * The count after one more read.
   *
   * @param random any bits; not looked at while the count is exact
   */
  static byte next(byte count, int random) {
    int value = Byte.toUnsignedInt(count);
    if (value >= EXACT) {
      int step = 1 << (value / OCTAVE - 1);
      if (value == MAX || (random & (step - 1)) != 0) {
        return count;
      }
    }
    return (byte) (value + 1);
  }

  /** The count of half as many reads, rounded down. */
  static byte half(byte count) {
    int value = Byte.toUnsignedInt(count);
    return (byte) (value < EXACT ? value / 2 : value - OCTAVE);
  }
}
