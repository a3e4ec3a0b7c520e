package io.phenixdb.server.postgres.type;

import io.phenixdb.executor.value.CastText;
import io.phenixdb.server.postgres.message.ClientMessage;
import io.phenixdb.server.postgres.message.ServerOutput;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.math.BigDecimal;
import java.math.BigInteger;

/**
 * The binary form of exact numbers: digits in base 10,000, the power of the first one, a sign, and
 * how many decimal places are shown. Stateless.
 */
final class NumericForm {
  private static final int DIGITS = 4;
  private static final int BASE = 10_000;
  private static final BigInteger BIG_BASE = BigInteger.valueOf(BASE);
  private static final int NEGATIVE = 0x4000;

  private NumericForm() {}

  static void write(ServerOutput out, BigDecimal value) {
    int scale = Math.max(0, value.scale());
    int fraction = (scale + DIGITS - 1) / DIGITS;
    BigInteger rest = value.setScale(fraction * DIGITS).unscaledValue().abs();
    int count = rest.signum() == 0 ? 0 : (rest.toString().length() + DIGITS - 1) / DIGITS;
    int[] digits = new int[count];
    for (int i = count - 1; i >= 0; i--) {
      BigInteger[] parts = rest.divideAndRemainder(BIG_BASE);
      digits[i] = parts[1].intValue();
      rest = parts[0];
    }
    int used = count;
    while (used > 0 && digits[used - 1] == 0) {
      used--;
    }
    out.int16(used)
        .int16(used == 0 ? 0 : count - fraction - 1)
        .int16(value.signum() < 0 ? NEGATIVE : 0)
        .int16(scale);
    for (int i = 0; i < used; i++) {
      out.int16(digits[i]);
    }
  }

  /** Reads a number; 22003 for NaN and infinity, which exact numbers here do not have. */
  static BigDecimal read(ClientMessage value) {
    int count = value.count();
    int weight = value.int16();
    int sign = value.count();
    int scale = value.count();
    if (sign != 0 && sign != NEGATIVE) {
      throw new DatabaseException(
          SqlState.NUMERIC_VALUE_OUT_OF_RANGE, "an exact number cannot be NaN or infinite");
    }
    StringBuilder text = new StringBuilder(count * DIGITS + 1).append('0');
    for (int i = 0; i < count; i++) {
      int digit = value.count();
      if (digit >= BASE) {
        throw new DatabaseException(
            SqlState.INVALID_BINARY_REPRESENTATION, digit + " is no digit of base 10,000");
      }
      text.append(Integer.toString(BASE + digit), 1, DIGITS + 1);
    }
    CastText.requireShortNumber(text.length());
    BigInteger digits = new BigInteger(text.toString());
    BigDecimal exact =
        new BigDecimal(sign == 0 ? digits : digits.negate(), (count - weight - 1) * DIGITS);
    return exact.setScale(Math.max(scale, exact.stripTrailingZeros().scale()));
  }
}
