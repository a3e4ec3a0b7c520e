package io.phenixdb.executor.function.number;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.Integers;
import io.phenixdb.executor.value.codec.Decimals;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.SplittableRandom;

/** Functions of whole numbers: quotients, divisors, factorials, buckets of a histogram. */
public final class IntegerFunctions {
  /** The largest number whose factorial has at most 38 digits. */
  private static final int MAX_FACTORIAL = 33;

  private IntegerFunctions() {}

  static RowFunction quotient(Arguments args) {
    return (row, out) -> {
      BigDecimal divisor = Decimals.get(args.column(1), args.position(1, row));
      if (divisor.signum() == 0) {
        throw Errors.divisionByZero();
      }
      BigDecimal quotient =
          Decimals.get(args.column(0), args.position(0, row))
              .divideToIntegralValue(divisor)
              .setScale(0, RoundingMode.DOWN);
      if (out.type().kind() == TypeKind.DECIMAL) {
        Decimals.append(out, quotient);
      } else {
        out.appendLong(exact(quotient.toBigInteger(), "DIV"));
      }
    };
  }

  static RowFunction gcd(Arguments args) {
    return (row, out) -> out.appendLong(exact(divisor(args, row), "GCD"));
  }

  static RowFunction lcm(Arguments args) {
    return (row, out) -> {
      BigInteger divisor = divisor(args, row);
      out.appendLong(
          divisor.signum() == 0
              ? 0
              : exact(
                  value(args, 0, row).divide(divisor).multiply(value(args, 1, row)).abs(), "LCM"));
    };
  }

  static RowFunction factorial(Arguments args) {
    return (row, out) -> Decimals.append(out, new BigDecimal(factorial(args.longAt(0, row))));
  }

  /** SplitMix64's mixing of bits, as a share of one. */
  public static double share(long number, long seed) {
    return (new SplittableRandom(number * 0x9E3779B97F4A7C15L ^ seed).nextLong() >>> 11) * 0x1p-53;
  }

  private static BigInteger value(Arguments args, int argument, int row) {
    return BigInteger.valueOf(args.longAt(argument, row));
  }

  private static BigInteger divisor(Arguments args, int row) {
    return value(args, 0, row).gcd(value(args, 1, row));
  }

  private static long exact(BigInteger value, String function) {
    if (value.bitLength() > 63) {
      throw Errors.resultOutOfRange(function, io.phenixdb.storage.column.type.DataType.BIGINT);
    }
    return value.longValue();
  }

  private static BigInteger factorial(long n) {
    if (n < 0 || n > MAX_FACTORIAL) {
      throw Errors.invalidArgument(
          "the factorial of " + n + " is not supported: 0 to " + MAX_FACTORIAL + " are");
    }
    BigInteger product = BigInteger.ONE;
    for (long i = 2; i <= n; i++) {
      product = product.multiply(BigInteger.valueOf(i));
    }
    return product;
  }

  static long bucket(Arguments args, int row) {
    return bucket(
        args.doubleAt(0, row), args.doubleAt(1, row), args.doubleAt(2, row), args.longAt(3, row));
  }

  /** WIDTH_BUCKET: 0 below the range, one more than the number of buckets above it. */
  public static long bucket(double value, double low, double high, long count) {
    if (Double.isNaN(value)
        || count < 1
        || low == high
        || !Double.isFinite(low)
        || !Double.isFinite(high)) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT_FOR_WIDTH_BUCKET,
          "WIDTH_BUCKET needs a number, two different finite bounds and at least one bucket");
    }
    double share =
        Double.isFinite(high - low)
            ? (value - low) / (high - low)
            : (value / 2 - low / 2) / (high / 2 - low / 2);
    // The share of a value just outside the bounds can round to zero.
    boolean before = low < high ? value < low : value > low;
    boolean after = low < high ? value >= high : value <= high;
    long bucket =
        before ? 0 : after ? count + 1 : Math.min(count, (long) Math.floor(share * count) + 1);
    Integers.check(bucket, DataType.INTEGER);
    return bucket;
  }
}
