package io.phenixdb.executor.operator.aggregate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.executor.function.numeric.NumericArithmetic;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Sums in primitive arrays against sums of objects. */
class NumericSumsTest {
  private static final int GROUPS = 2_000;

  private final NumericSums sums = new NumericSums();

  @Test
  void sumsKeepTheirDigitsAndScaleBeyondTheRangeOfALong() {
    Random random = new Random(1);
    for (int group = 0; group < GROUPS; group++) {
      sums.ensure(group + 1);
      Number expected = BigDecimal.ZERO;
      int bits = random.nextInt(50, 66);
      for (int i = 0; i < 40; i++) {
        Number value = randomValue(random, bits, group % 2 == 0);
        expected = NumericArithmetic.add(expected, value);
        sums.add(group, value);
        assertEquals(expected, sums.get(group));
      }
    }
  }

  private static Number randomValue(Random random, int bits, boolean mostlyNegative) {
    BigInteger magnitude = new BigInteger(bits, random);
    BigInteger digits = mostlyNegative ? magnitude.negate() : magnitude;
    return switch (random.nextInt(200)) {
      case 0 -> Double.NaN;
      case 1 -> Double.NEGATIVE_INFINITY;
      case 2, 3, 4 -> new BigDecimal(digits, random.nextInt(25));
      case 5, 6, 7, 8, 9 -> new BigDecimal(digits.negate(), 2);
      default -> new BigDecimal(digits, 2);
    };
  }

  @Test
  void shortSumsOfMixedScalesNeedNoObjects() {
    sums.ensure(GROUPS);
    long empty = sums.sizeBytes();
    for (int group = 0; group < GROUPS; group++) {
      sums.add(group, BigDecimal.valueOf(group, 1));
      sums.add(group, new BigDecimal("19.990"));
    }
    assertEquals(new BigDecimal("20.690"), sums.get(7));
    assertEquals(empty, sums.sizeBytes());
  }
}
