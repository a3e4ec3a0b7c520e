package io.phenixdb.executor.value.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.executor.value.codec.ValueRange.Cut;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The oracle is a set of small integers as the bits of a number. */
class MultirangeTest {
  private static final long SEED = 108;
  private static final int BITS = 12;

  @Test
  void setOperationsAgreeWithBits() {
    Random random = new Random(SEED);
    for (int i = 0; i < 2_000; i++) {
      int one = random.nextInt(1 << BITS);
      int other = random.nextInt(1 << BITS);
      String message = "seed " + SEED + ": " + one + ", " + other;
      assertEquals(runs(one | other), singles(one).union(singles(other)).ranges(), message);
      assertEquals(runs(one & other), singles(one).intersection(singles(other)).ranges(), message);
      assertEquals(runs(one & ~other), singles(one).difference(singles(other)).ranges(), message);
    }
  }

  private static ValueRange range(long from, long to) {
    return new ValueRange(new Cut(from, false), new Cut(to, false));
  }

  /** Made of a range for each bit, in descending order. */
  private static Multirange singles(int bits) {
    List<ValueRange> ranges = new ArrayList<>();
    for (int bit = BITS - 1; bit >= 0; bit--) {
      ranges.add((bits >> bit & 1) == 0 ? ValueRange.EMPTY : range(bit, bit + 1L));
    }
    return new Multirange(ranges);
  }

  private static List<ValueRange> runs(int bits) {
    List<ValueRange> ranges = new ArrayList<>();
    for (int rest = bits; rest != 0; ) {
      int from = Integer.numberOfTrailingZeros(rest);
      int to = from + Integer.numberOfTrailingZeros(~(rest >> from));
      ranges.add(range(from, to));
      rest &= -1 << to;
    }
    return ranges;
  }
}
