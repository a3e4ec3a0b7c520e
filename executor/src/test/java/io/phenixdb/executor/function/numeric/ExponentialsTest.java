package io.phenixdb.executor.function.numeric;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The oracle is Taylor's series of e^x in decimal arithmetic with many more digits. */
class ExponentialsTest {
  private static final long SEED = 108;
  private static final MathContext DIGITS = new MathContext(200);

  private final Random random = new Random(SEED);

  private static BigDecimal series(BigDecimal x) {
    if (x.signum() < 0) {
      return BigDecimal.ONE.divide(series(x.negate()), DIGITS);
    }
    BigDecimal sum = BigDecimal.ZERO;
    BigDecimal term = BigDecimal.ONE;
    for (int n = 1; term.movePointRight(DIGITS.getPrecision()).compareTo(sum) > 0; n++) {
      sum = sum.add(term, DIGITS);
      term = term.multiply(x).divide(BigDecimal.valueOf(n), DIGITS);
    }
    return sum;
  }

  /** A number of up to 30 digits, whose size is about a power of ten. */
  private BigDecimal number(int exponent) {
    BigDecimal digits =
        new BigDecimal(new BigInteger(random.nextInt(1, 100), random).add(BigInteger.ONE));
    return digits.scaleByPowerOfTen(exponent - digits.precision());
  }

  @Test
  void exponentialsAreRoundedCorrectly() {
    for (int i = 0; i < 300; i++) {
      BigDecimal size = number(random.nextInt(-30, 3));
      BigDecimal x = random.nextBoolean() ? size : size.negate();
      BigDecimal result = Exponentials.exp(x);
      assertEquals(
          series(x).setScale(result.scale(), RoundingMode.HALF_UP),
          result,
          "seed " + SEED + ": " + x);
    }
  }

  @Test
  void logarithmsAreRoundedCorrectly() {
    for (int i = 0; i < 300; i++) {
      BigDecimal x =
          switch (i % 3) {
            case 0 -> number(random.nextInt(-40, 40));
            case 1 -> BigDecimal.ONE.add(number(random.nextInt(-40, 0)));
            default -> BigDecimal.ONE.subtract(number(random.nextInt(-40, 0)));
          };
      BigDecimal result = Exponentials.ln(x);
      BigDecimal half = BigDecimal.valueOf(5, result.scale() + 1);
      assertTrue(
          series(result.subtract(half)).compareTo(x) <= 0
              && x.compareTo(series(result.add(half))) <= 0,
          "seed " + SEED + ": " + x);
    }
  }

  @Test
  void powersAgreeWithSquareRoots() {
    for (int i = 0; i < 300; i++) {
      BigDecimal base = number(random.nextInt(-25, 25));
      int halves = 2 * random.nextInt(3) + 1;
      BigDecimal result = Exponentials.power(base, BigDecimal.valueOf(5L * halves, 1));
      assertEquals(
          base.pow(halves).sqrt(DIGITS).setScale(result.scale(), RoundingMode.HALF_UP),
          result,
          "seed " + SEED + ": " + base + " to " + halves + "/2");
    }
  }
}
