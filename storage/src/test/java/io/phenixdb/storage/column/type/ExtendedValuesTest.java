package io.phenixdb.storage.column.type;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ExtendedValuesTest {
  private static final long SEED = 39;

  private static BigDecimal number(Random random) {
    BigInteger digits = new BigInteger(random.nextInt(random.nextBoolean() ? 12 : 200), random);
    BigDecimal value =
        new BigDecimal(random.nextBoolean() ? digits : digits.negate(), random.nextInt(8));
    return value.setScale(
        value.scale() + random.nextInt(3) * random.nextInt(200), RoundingMode.UNNECESSARY);
  }

  @Test
  void numbersKeepTheirScaleAndAreOrderedByValue() {
    Random random = new Random(SEED);
    for (int i = 0; i < 5_000; i++) {
      BigDecimal left = number(random);
      BigDecimal right = number(random);
      assertEquals(left, Numerics.decode(Numerics.encode(left)));
      int order = ExtendedValues.compare(Numerics.encode(left), Numerics.encode(right));
      assertEquals(left.compareTo(right), Integer.signum(order), left + " and " + right);
    }
  }

  @Test
  void specialNumbersAreOutsideOfAllOthers() {
    BigDecimal largest = BigDecimal.ONE.scaleByPowerOfTen(Numerics.MAX_WHOLE_DIGITS - 1);
    BigDecimal smallest = BigDecimal.valueOf(1, Numerics.MAX_SCALE);
    List<Number> ascending =
        List.of(
            Double.NEGATIVE_INFINITY,
            largest.negate(),
            smallest.negate(),
            BigDecimal.ZERO,
            smallest,
            largest,
            Double.POSITIVE_INFINITY,
            Double.NaN);
    for (int i = 1; i < ascending.size(); i++) {
      assertTrue(
          ExtendedValues.compare(
                  Numerics.encode(ascending.get(i - 1)), Numerics.encode(ascending.get(i)))
              < 0);
    }
    assertEquals(Double.NaN, Numerics.decode(Numerics.encode(Double.NaN)));
    assertEquals(
        SqlState.NUMERIC_VALUE_OUT_OF_RANGE,
        assertThrows(DatabaseException.class, () -> Numerics.encode(largest.scaleByPowerOfTen(1)))
            .state());
  }

  @Test
  void intervalsKeepTheirFieldsAndAreOrderedByLength() {
    Random random = new Random(SEED);
    for (int i = 0; i < 5_000; i++) {
      Interval left = new Interval(random.nextInt(), random.nextInt(), random.nextLong());
      Interval right = new Interval(left.months(), random.nextInt(), random.nextLong());
      assertEquals(left, Interval.decode(left.encode()));
      assertEquals(
          length(left).compareTo(length(right)),
          Integer.signum(ExtendedValues.compare(left.encode(), right.encode())));
    }
    assertEquals(
        0,
        ExtendedValues.compare(
            new Interval(1, 0, 0).encode(), new Interval(0, 29, 86_400_000_000L).encode()));
  }

  private static BigInteger length(Interval interval) {
    return BigInteger.valueOf(interval.months() * 30L + interval.days())
        .multiply(BigInteger.valueOf(86_400_000_000L))
        .add(BigInteger.valueOf(interval.micros()));
  }

  @Test
  void tailsOfAnyLengthAreFound() {
    for (int length : new int[] {0, 1, 254, 255, 256, 70_000}) {
      byte[] tail = new byte[length];
      new Random(SEED).nextBytes(tail);
      byte[] value = ExtendedValues.of(new byte[] {7, -1}, tail);
      assertArrayEquals(new byte[] {7, -1}, ExtendedValues.key(value));
      assertArrayEquals(tail, ExtendedValues.tail(value));
    }
  }

  @Test
  void theStoredFormsDoNotChange() {
    assertEquals(
        "8100021363" + "0101", HexFormat.of().formatHex(Numerics.encode(new BigDecimal("19.990"))));
    assertEquals(
        "7effff" + "5464" + "00",
        HexFormat.of().formatHex(Numerics.encode(new BigDecimal("-1.5"))));
    assertEquals(
        "8000000000000020" + "0000000000000003" + "0000000100000002" + "08",
        HexFormat.of().formatHex(new Interval(1, 2, 3).encode()));
  }
}
