package io.phenixdb.storage.column.type;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

class NumericsTest {
  @Test
  void compactNumbersHaveTheStoredFormOfAllOthers() {
    Random random = new Random(1);
    byte[] buffer = new byte[Numerics.MAX_COMPACT_BYTES];
    for (int i = 0; i < 20_000; i++) {
      int digits = random.nextInt(19);
      long step = Math.powExact(10L, random.nextInt(digits + 1));
      long largest = Math.powExact(10L, digits) - 1;
      long magnitude = i % 10 == 0 ? largest : random.nextLong(largest + 1) / step * step;
      long unscaled = random.nextBoolean() ? magnitude : -magnitude;
      BigDecimal number = BigDecimal.valueOf(unscaled, random.nextInt(39));
      byte[] stored = Arrays.copyOf(buffer, Numerics.encode(unscaled, number.scale(), buffer));
      assertArrayEquals(Numerics.encode(number), stored, number::toString);
      // Trailing zeros change only the tail, and make the number too long to be compact.
      byte[] padded = Numerics.encode(number.setScale(number.scale() + 20));
      assertArrayEquals(ExtendedValues.key(padded), ExtendedValues.key(stored), number::toString);
      assertEquals(number, Numerics.decode(stored));
      BigDecimal longer = number.setScale(number.scale() + random.nextInt(4));
      assertEquals(longer, Numerics.decode(Numerics.encode(longer)));
    }
  }

  @Test
  void longerNumbersAreReadAsTheyWereWritten() {
    Random random = new Random(1);
    for (int i = 0; i < 20_000; i++) {
      BigInteger digits =
          new BigInteger(55 + random.nextInt(80), random)
              .multiply(BigInteger.TEN.pow(random.nextInt(4)));
      BigDecimal number =
          new BigDecimal(random.nextBoolean() ? digits : digits.negate(), random.nextInt(50));
      assertEquals(number, Numerics.decode(Numerics.encode(number)));
    }
  }
}
