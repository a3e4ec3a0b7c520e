package io.phenixdb.executor.function.number;

import io.phenixdb.executor.expression.EvaluationContext;
import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.codec.Decimals;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.batch.NullBits;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Layout;
import java.math.BigDecimal;
import java.math.RoundingMode;
import org.jspecify.annotations.Nullable;

/**
 * Arithmetic on decimals (and integers as decimals of scale 0). Exact; a result with more
 * fractional digits than its type is rounded half up; too many digits are 22003, a zero divisor is
 * 22012.
 *
 * <p>Where operands and result are scaled longs a loop on longs does the work and leaves the rows
 * that overflow a long on the way to the exact path. Wider results are computed in 128 bits: {@link
 * WideDecimalLoop}.
 */
public final class DecimalArithmetic implements Evaluator {
  private static final int MAX_SHIFT = 18;

  private final ArithmeticOperation operation;
  private final Evaluator left;
  private final Evaluator right;
  private final DataType type;
  private final boolean longs;
  private final @Nullable WideDecimalLoop wide;
  private final int leftShift;
  private final int rightShift;
  private final @Nullable NarrowDecimalLoop unchecked;

  /** An operation on exact numbers whose result type is a DECIMAL. */
  public DecimalArithmetic(
      ArithmeticOperation operation, Evaluator left, Evaluator right, DataType type) {
    this(operation, left, right, type, false);
  }

  private DecimalArithmetic(
      ArithmeticOperation operation,
      Evaluator left,
      Evaluator right,
      DataType type,
      boolean narrow) {
    this.operation = operation;
    this.left = left;
    this.right = right;
    this.type = type;
    int leftScale = Decimals.scale(left.type());
    int rightScale = Decimals.scale(right.type());
    int scale = type.scale();
    boolean fits =
        switch (operation) {
          case ADD, SUBTRACT, MODULO -> scale >= leftScale && scale >= rightScale;
          case MULTIPLY -> scale == leftScale + rightScale;
          case DIVIDE -> scale + rightScale >= leftScale && type.layout() == Layout.BYTES;
        };
    this.longs =
        fits
            && left.type().layout() == Layout.LONG
            && right.type().layout() == Layout.LONG
            && type.layout() == Layout.LONG;
    boolean divides = operation == ArithmeticOperation.DIVIDE;
    boolean additive = operation != ArithmeticOperation.MULTIPLY && !divides;
    this.leftShift = additive ? scale - leftScale : divides ? scale + rightScale - leftScale : 0;
    this.rightShift = additive ? scale - rightScale : 0;
    this.wide =
        fits && WideDecimalLoop.takes(operation) && type.layout() == Layout.BYTES
            ? wideLoop(operation, type, leftShift, rightShift)
            : null;
    this.unchecked =
        longs || narrow ? new NarrowDecimalLoop(operation, type, leftShift, rightShift) : null;
  }

  /**
   * An evaluator of the same values for a consumer that takes a wide decimal in either form: its
   * column holds longs, and has a DECIMAL type that fits them, whenever a batch's values allow it.
   * Evaluators without such a form are returned as they are.
   */
  public static Evaluator narrowed(Evaluator evaluator) {
    return evaluator instanceof DecimalArithmetic sum
            && sum.wide != null
            && sum.operation != ArithmeticOperation.DIVIDE
            && sum.type.scale() <= DataType.MAX_LONG_DECIMAL_PRECISION
        ? new DecimalArithmetic(
            sum.operation, narrowed(sum.left), narrowed(sum.right), sum.type, true)
        : evaluator;
  }

  /** Moving a number by more digits than a long has is left to the exact way. */
  private static @Nullable WideDecimalLoop wideLoop(
      ArithmeticOperation operation, DataType type, int leftShift, int rightShift) {
    return Math.max(leftShift, rightShift) > MAX_SHIFT
        ? null
        : new WideDecimalLoop(operation, type, leftShift, rightShift);
  }

  @Override
  public DataType type() {
    return type;
  }

  @Override
  public boolean cheap() {
    return unchecked != null
        && operation != ArithmeticOperation.MODULO
        && left.cheap()
        && right.cheap();
  }

  @Override
  public boolean constant() {
    return left.constant() && right.constant();
  }

  @Override
  public ColumnVector evaluate(Batch input, EvaluationContext context) {
    ColumnVector a = left.evaluate(input, context);
    ColumnVector b = right.evaluate(input, context);
    long[] nulls = NullBits.or(a.nulls(), b.nulls(), input.size());
    if (unchecked != null && a instanceof LongColumn x && b instanceof LongColumn y) {
      LongColumn spare =
          left instanceof DecimalArithmetic ? x : right instanceof DecimalArithmetic ? y : null;
      LongColumn result = unchecked.evaluate(x, y, nulls, spare);
      if (result != null) {
        return result;
      }
    }
    if (longs) {
      return onLongs((LongColumn) a, (LongColumn) b, nulls);
    }
    return wide != null
        ? wide.evaluate(a, b, nulls, input.size(), row -> exactWide(a, b, row))
        : exact(a, b, nulls, input.size());
  }

  private ColumnVector onLongs(LongColumn left, LongColumn right, long @Nullable [] nulls) {
    long[] a = left.values();
    long[] b = right.values();
    long[] out = new long[left.size()];
    long aFactor = Decimals.power(leftShift);
    long bFactor = Decimals.power(rightShift);
    long limit = Decimals.power(type.precision());
    for (int i = 0; i < out.length; i++) {
      if (NullBits.isNull(nulls, i)) {
        continue;
      }
      long x = a[i] * aFactor;
      long y = b[i] * bFactor;
      boolean safe =
          Math.multiplyHigh(a[i], aFactor) == x >> 63
              && Math.multiplyHigh(b[i], bFactor) == y >> 63;
      long result = 0;
      switch (operation) {
        case ADD -> {
          result = x + y;
          safe &= ((x ^ result) & (y ^ result)) >= 0;
        }
        case SUBTRACT -> {
          result = x - y;
          safe &= ((x ^ y) & (x ^ result)) >= 0;
        }
        case MULTIPLY -> {
          result = x * y;
          safe &= Math.multiplyHigh(x, y) == result >> 63;
        }
        case MODULO -> {
          if (y == 0) {
            throw Errors.divisionByZero();
          }
          result = x % y;
        }
        case DIVIDE -> throw new IllegalStateException("division has no path on longs");
      }
      if (!safe || result <= -limit || result >= limit) {
        result = (Long) Decimals.box(apply(Decimals.get(left, i), Decimals.get(right, i)), type);
      }
      out[i] = result;
    }
    return new LongColumn(type, out, nulls, out.length);
  }

  private ColumnVector exact(ColumnVector a, ColumnVector b, long @Nullable [] nulls, int size) {
    ColumnBuilder out = new ColumnBuilder(type);
    for (int i = 0; i < size; i++) {
      if (NullBits.isNull(nulls, i)) {
        out.appendNull();
      } else {
        Decimals.append(out, apply(Decimals.get(a, i), Decimals.get(b, i)));
      }
    }
    return out.build();
  }

  private byte[] exactWide(ColumnVector a, ColumnVector b, int row) {
    return (byte[]) Decimals.box(apply(Decimals.get(a, row), Decimals.get(b, row)), type);
  }

  private BigDecimal apply(BigDecimal a, BigDecimal b) {
    return switch (operation) {
      case ADD -> a.add(b);
      case SUBTRACT -> a.subtract(b);
      case MULTIPLY -> a.multiply(b);
      case DIVIDE -> {
        if (b.signum() == 0) {
          throw Errors.divisionByZero();
        }
        yield a.divide(b, type.scale(), RoundingMode.HALF_UP);
      }
      case MODULO -> {
        if (b.signum() == 0) {
          throw Errors.divisionByZero();
        }
        yield a.remainder(b);
      }
    };
  }
}
