package io.phenixdb.executor.function.numeric;

import static io.phenixdb.executor.function.numeric.NumericArithmetic.isNaN;
import static io.phenixdb.executor.function.numeric.NumericArithmetic.sign;
import static io.phenixdb.executor.function.numeric.NumericArithmetic.special;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.value.Integers;
import io.phenixdb.executor.value.codec.NumericCodec;
import io.phenixdb.planner.catalog.builtin.ArithmeticOperator;
import io.phenixdb.planner.catalog.builtin.NumericFunction;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Numerics;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;

/** The functions and operators of NUMERIC. They take arguments of any numeric type. */
public final class NumericFunctions {
  /** The largest number whose factorial is a NUMERIC. */
  private static final int MAX_FACTORIAL = 32_177;

  private NumericFunctions() {}

  /** The function that an operator is for a result of type NUMERIC. */
  public static NumericFunction of(ArithmeticOperator operator) {
    return switch (operator) {
      case ADD -> NumericFunction.NUMERIC_ADD;
      case SUBTRACT -> NumericFunction.NUMERIC_SUBTRACT;
      case MULTIPLY -> NumericFunction.NUMERIC_MULTIPLY;
      case DIVIDE -> NumericFunction.NUMERIC_DIVIDE;
      case MODULO -> NumericFunction.NUMERIC_MODULO;
      case NEGATE -> NumericFunction.NUMERIC_NEGATE;
      case ABS -> NumericFunction.NUMERIC_ABS;
    };
  }

  /** The computation of a function. */
  public static RowFunction.Factory of(NumericFunction function) {
    return switch (function) {
      case NUMERIC_ADD -> binary(NumericArithmetic::add);
      case NUMERIC_SUBTRACT -> binary(NumericArithmetic::subtract);
      case NUMERIC_MULTIPLY -> binary(NumericArithmetic::multiply);
      case NUMERIC_DIVIDE -> binary(NumericArithmetic::divide);
      case NUMERIC_MODULO -> binary(NumericArithmetic::modulo);
      case NUMERIC_QUOTIENT -> binary(NumericArithmetic::quotient);
      case NUMERIC_NEGATE -> unary(NumericArithmetic::negate);
      case NUMERIC_ABS -> unary(value -> sign(value) < 0 ? NumericArithmetic.negate(value) : value);
      case NUMERIC_SIGN -> unary(value -> special(Math.signum(sign(value))));
      case NUMERIC_ROUND -> rounding(RoundingMode.HALF_UP);
      case NUMERIC_TRUNCATE -> rounding(RoundingMode.DOWN);
      case NUMERIC_FLOOR -> rounding(RoundingMode.FLOOR);
      case NUMERIC_CEIL -> rounding(RoundingMode.CEILING);
      case NUMERIC_SQRT -> unary(NumericFunctions::sqrt);
      case NUMERIC_EXP ->
          unary(value ->
              value instanceof BigDecimal finite
                  ? Exponentials.exp(finite)
                  : special(Math.exp(sign(value))));
      case NUMERIC_LN ->
          unary(value ->
              positive(value) instanceof BigDecimal finite ? Exponentials.ln(finite) : value);
      case NUMERIC_LOG10 -> unary(value -> log(BigDecimal.TEN, value));
      case NUMERIC_LOG -> binary(NumericFunctions::log);
      case NUMERIC_POWER -> binary(NumericFunctions::power);
      case NUMERIC_GCD -> binary((left, right) -> common(left, right, false));
      case NUMERIC_LCM -> binary((left, right) -> common(left, right, true));
      case NUMERIC_FACTORIAL ->
          args -> (row, out) -> NumericCodec.append(out, factorial(args.longAt(0, row)));
      case NUMERIC_SCALE -> scale(UnaryOperator.identity());
      case NUMERIC_MIN_SCALE -> scale(BigDecimal::stripTrailingZeros);
      case TRIM_SCALE ->
          unary(value -> value instanceof BigDecimal finite ? finite.stripTrailingZeros() : value);
      case NUMERIC_WIDTH_BUCKET -> args -> (row, out) -> out.appendLong(bucket(args, row));
      case NUMERIC_VARIANCE -> NumericFunctions::variance;
    };
  }

  private static RowFunction.Factory unary(UnaryOperator<Number> function) {
    return args -> (row, out) -> NumericCodec.append(out, function.apply(args.number(0, row)));
  }

  private static RowFunction.Factory binary(BinaryOperator<Number> function) {
    return args ->
        (row, out) ->
            NumericCodec.append(out, function.apply(args.number(0, row), args.number(1, row)));
  }

  private static RowFunction.Factory rounding(RoundingMode mode) {
    return args ->
        (row, out) -> {
          int scale =
              args.count() < 2
                  ? 0
                  : Math.clamp(
                      args.longAt(1, row), -Numerics.MAX_WHOLE_DIGITS - 1, Numerics.MAX_SCALE);
          Number value = args.number(0, row);
          NumericCodec.append(
              out, value instanceof BigDecimal finite ? finite.setScale(scale, mode) : value);
        };
  }

  private static RowFunction.Factory scale(UnaryOperator<BigDecimal> form) {
    return args ->
        (row, out) -> {
          if (args.number(0, row) instanceof BigDecimal finite) {
            out.appendLong(Math.max(0, form.apply(finite).scale()));
          } else {
            out.appendNull();
          }
        };
  }

  private static RowFunction variance(Arguments args) {
    return (row, out) -> {
      long count = args.longAt(0, row);
      Variances.Kind kind = new Variances.Kind(args.longAt(3, row) != 0, args.longAt(4, row) != 0);
      if (count <= (kind.sample() ? 1 : 0)) {
        out.appendNull();
      } else {
        NumericCodec.append(
            out, Variances.of(count, args.number(1, row), args.number(2, row), kind));
      }
    };
  }

  private static Number sqrt(Number value) {
    if (sign(value) < 0) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT_FOR_POWER, "a negative number has no square root");
    }
    return value instanceof BigDecimal finite ? Exponentials.sqrt(finite) : value;
  }

  private static Number positive(Number value) {
    if (sign(value) <= 0) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT_FOR_LOGARITHM, "zero and negative numbers have no logarithm");
    }
    return value;
  }

  private static Number log(Number base, Number value) {
    if (isNaN(base) || isNaN(value)) {
      return Double.NaN;
    }
    positive(base);
    positive(value);
    return base instanceof BigDecimal a && value instanceof BigDecimal b
        ? Exponentials.log(a, b)
        : special(sign(value) / sign(base));
  }

  private static Number power(Number base, Number exponent) {
    if (sign(base) == 0 && sign(exponent) < 0) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT_FOR_POWER, "zero has no negative power");
    } else if (sign(base) < 0
        && exponent instanceof BigDecimal finite
        && !Exponentials.isWhole(finite)) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT_FOR_POWER, "a negative number has no fractional power");
    } else if (base instanceof BigDecimal a && exponent instanceof BigDecimal b) {
      return Exponentials.power(a, b);
    } else if (base instanceof BigDecimal finite) {
      int size = finite.abs().compareTo(BigDecimal.ONE);
      boolean one = size == 0 && (finite.signum() > 0 || !isNaN(exponent));
      return one ? BigDecimal.ONE : special(Math.pow(size < 0 ? 0.5 : 2, sign(exponent)));
    }
    boolean odd = exponent instanceof BigDecimal finite && Exponentials.isOdd(finite);
    return special(Math.pow(sign(base), sign(exponent) * (odd ? 1 : 2)));
  }

  /** The least common multiple or the greatest common divisor, with the larger scale. */
  private static Number common(Number left, Number right, boolean multiple) {
    if (!(left instanceof BigDecimal a && right instanceof BigDecimal b)) {
      return Double.NaN;
    }
    int scale = Math.max(a.scale(), b.scale());
    BigInteger x = a.movePointRight(scale).toBigInteger();
    BigInteger y = b.movePointRight(scale).toBigInteger();
    BigInteger divisor = x.gcd(y);
    return new BigDecimal(
        multiple && divisor.signum() != 0 ? x.divide(divisor).multiply(y).abs() : divisor, scale);
  }

  private static BigDecimal factorial(long number) {
    if (number < 0) {
      throw new DatabaseException(
          SqlState.NUMERIC_VALUE_OUT_OF_RANGE, "a negative number has no factorial");
    } else if (number > MAX_FACTORIAL) {
      throw Numerics.overflow();
    }
    BigInteger product = BigInteger.ONE;
    for (long factor = 2; factor <= number; factor++) {
      product = product.multiply(BigInteger.valueOf(factor));
    }
    return new BigDecimal(product);
  }

  private static long bucket(Arguments args, int row) {
    Number value = args.number(0, row);
    long count = args.longAt(3, row);
    if (!(args.number(1, row) instanceof BigDecimal low
            && args.number(2, row) instanceof BigDecimal high)
        || count <= 0
        || isNaN(value)
        || low.compareTo(high) == 0) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT_FOR_WIDTH_BUCKET,
          "WIDTH_BUCKET needs a number, two different finite bounds and a positive count");
    }
    BigDecimal width = high.subtract(low);
    long bucket;
    if (value instanceof BigDecimal finite) {
      BigDecimal index =
          finite
              .subtract(low)
              .multiply(BigDecimal.valueOf(count))
              .divide(width, 0, RoundingMode.FLOOR);
      bucket = index.min(BigDecimal.valueOf(count)).max(BigDecimal.ONE.negate()).longValue() + 1;
    } else {
      bucket = sign(value) * width.signum() > 0 ? count + 1 : 0;
    }
    Integers.check(bucket, DataType.INTEGER);
    return bucket;
  }
}
