package io.phenixdb.executor.function.number;

import io.phenixdb.executor.expression.EvaluationContext;
import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.expression.ScalarEvaluator;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.Integers;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.batch.NullBits;
import io.phenixdb.storage.column.type.DataType;
import org.jspecify.annotations.Nullable;

/**
 * Arithmetic on longs: integers, and intervals. 22003 when the result leaves the type's range,
 * 22012 for a zero divisor. Division truncates; the sign of MODULO is the dividend's.
 *
 * <p>The loops also compute NULL rows, and accumulate one overflow flag. Only if it is set does a
 * second loop check whether a non-NULL row overflowed.
 */
public record IntegerArithmetic(
    ArithmeticOperation operation, Evaluator left, Evaluator right, DataType type)
    implements ScalarEvaluator {

  @Override
  public boolean constant() {
    return left.constant() && right.constant();
  }

  @Override
  public ColumnVector evaluate(Batch input, EvaluationContext context) {
    LongColumn a = (LongColumn) left.evaluate(input, context);
    LongColumn b = (LongColumn) right.evaluate(input, context);
    int size = input.size();
    long[] nulls = NullBits.or(a.nulls(), b.nulls(), size);
    long[] out = new long[size];
    boolean suspicious =
        switch (operation) {
          case ADD -> add(a.values(), b.values(), out);
          case SUBTRACT -> subtract(a.values(), b.values(), out);
          case MULTIPLY -> multiply(a.values(), b.values(), out);
          case DIVIDE -> {
            divide(a.values(), b.values(), out, nulls);
            yield true;
          }
          case MODULO -> {
            modulo(a.values(), b.values(), out, nulls);
            yield false;
          }
        };
    if (suspicious) {
      verify(a.values(), b.values(), out, nulls);
    }
    return new LongColumn(type, out, nulls, size);
  }

  @Override
  public @Nullable Object value(EvaluationContext context) {
    Object first = ScalarEvaluator.valueOf(left, context);
    if (!(ScalarEvaluator.valueOf(right, context) instanceof Long b)
        || !(first instanceof Long a)) {
      return null;
    }
    if (b == 0
        && (operation == ArithmeticOperation.DIVIDE || operation == ArithmeticOperation.MODULO)) {
      throw Errors.divisionByZero();
    }
    long result =
        switch (operation) {
          case ADD -> a + b;
          case SUBTRACT -> a - b;
          case MULTIPLY -> a * b;
          case DIVIDE -> a / b;
          case MODULO -> a % b;
        };
    verify(a, b, result);
    return result;
  }

  private boolean add(long[] a, long[] b, long[] out) {
    long min = Integers.min(type);
    long max = Integers.max(type);
    long bad = 0;
    for (int i = 0; i < out.length; i++) {
      long sum = a[i] + b[i];
      out[i] = sum;
      bad |= ((a[i] ^ sum) & (b[i] ^ sum)) | (sum < min ? -1 : 0) | (sum > max ? -1 : 0);
    }
    return bad < 0;
  }

  private boolean subtract(long[] a, long[] b, long[] out) {
    long min = Integers.min(type);
    long max = Integers.max(type);
    long bad = 0;
    for (int i = 0; i < out.length; i++) {
      long difference = a[i] - b[i];
      out[i] = difference;
      bad |=
          ((a[i] ^ b[i]) & (a[i] ^ difference))
              | (difference < min ? -1 : 0)
              | (difference > max ? -1 : 0);
    }
    return bad < 0;
  }

  private boolean multiply(long[] a, long[] b, long[] out) {
    long min = Integers.min(type);
    long max = Integers.max(type);
    boolean bad = false;
    for (int i = 0; i < out.length; i++) {
      long product = a[i] * b[i];
      out[i] = product;
      bad |= Math.multiplyHigh(a[i], b[i]) != product >> 63 || product < min || product > max;
    }
    return bad;
  }

  private static void divide(long[] a, long[] b, long[] out, long @Nullable [] nulls) {
    for (int i = 0; i < out.length; i++) {
      if (!NullBits.isNull(nulls, i)) {
        if (b[i] == 0) {
          throw Errors.divisionByZero();
        }
        out[i] = a[i] / b[i];
      }
    }
  }

  private static void modulo(long[] a, long[] b, long[] out, long @Nullable [] nulls) {
    for (int i = 0; i < out.length; i++) {
      if (!NullBits.isNull(nulls, i)) {
        if (b[i] == 0) {
          throw Errors.divisionByZero();
        }
        out[i] = a[i] % b[i];
      }
    }
  }

  private void verify(long[] a, long[] b, long[] out, long @Nullable [] nulls) {
    for (int i = 0; i < out.length; i++) {
      if (!NullBits.isNull(nulls, i)) {
        verify(a[i], b[i], out[i]);
      }
    }
  }

  private void verify(long a, long b, long result) {
    boolean overflow =
        switch (operation) {
          case ADD -> ((a ^ result) & (b ^ result)) < 0;
          case SUBTRACT -> ((a ^ b) & (a ^ result)) < 0;
          case MULTIPLY -> Math.multiplyHigh(a, b) != result >> 63;
          case DIVIDE -> a == Long.MIN_VALUE && b == -1;
          case MODULO -> false;
        };
    if (overflow || result < Integers.min(type) || result > Integers.max(type)) {
      throw Errors.resultOutOfRange(a + symbol() + b, type);
    }
  }

  private String symbol() {
    return switch (operation) {
      case ADD -> " + ";
      case SUBTRACT -> " - ";
      case MULTIPLY -> " * ";
      case DIVIDE -> " / ";
      case MODULO -> " % ";
    };
  }
}
