package io.phenixdb.executor.function.number;

import static io.phenixdb.storage.column.batch.LongColumn.magnitudeBits;

import io.phenixdb.executor.value.codec.Decimals;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Layout;
import org.jspecify.annotations.Nullable;

/**
 * Adds, subtracts and multiplies batches of small decimals. The largest operands prove that no
 * result overflows a long or its type, so the loops need no checks and can be vectorized.
 * Immutable.
 */
final class NarrowDecimalLoop {
  private final ArithmeticOperation operation;
  private final DataType type;
  private final long leftFactor;
  private final long rightFactor;

  /** Results of a magnitude up to two to this power fit. */
  private final int mostBits;

  /**
   * A loop whose results are longs, also where their type is too wide for longs.
   *
   * @param leftShift digits that left operands are moved by before they are added
   * @param rightShift likewise for right operands
   */
  NarrowDecimalLoop(ArithmeticOperation operation, DataType type, int leftShift, int rightShift) {
    boolean wide = type.layout() != Layout.LONG;
    this.operation = operation;
    this.type = wide ? DataType.decimal(DataType.MAX_LONG_DECIMAL_PRECISION, type.scale()) : type;
    this.leftFactor = Decimals.power(leftShift);
    this.rightFactor = Decimals.power(rightShift);
    this.mostBits = wide ? Long.SIZE - 2 : magnitudeBits(Decimals.power(type.precision()) - 1) - 1;
  }

  /**
   * The results, or null when they may not fit. Rows that are NULL count as well.
   *
   * @param spare an unshared operand that may be overwritten, or null: fresh memory costs more than
   *     the arithmetic
   */
  @Nullable LongColumn evaluate(
      LongColumn left, LongColumn right, long @Nullable [] nulls, @Nullable LongColumn spare) {
    int size = left.size();
    long[] a = left.values();
    long[] b = right.values();
    int leftBits = left.magnitudeBits() + magnitudeBits(leftFactor - 1);
    int rightBits = right.magnitudeBits() + magnitudeBits(rightFactor - 1);
    int bits =
        switch (operation) {
          case MULTIPLY -> leftBits + rightBits;
          case ADD, SUBTRACT -> Math.max(leftBits, rightBits) + 1;
          case DIVIDE, MODULO -> Long.SIZE;
        };
    if (bits > mostBits) {
      return null;
    }
    long[] out = spare == null ? new long[size] : spare.values();
    if (operation == ArithmeticOperation.MULTIPLY) {
      multiply(a, b, out, size);
    } else {
      add(a, b, out, size);
    }
    return LongColumn.bounded(type, out, nulls, size, bits);
  }

  private static void multiply(long[] a, long[] b, long[] out, int size) {
    for (int i = 0; i < size; i++) {
      out[i] = a[i] * b[i];
    }
  }

  private void add(long[] a, long[] b, long[] out, int size) {
    long aFactor = leftFactor;
    long bFactor = operation == ArithmeticOperation.SUBTRACT ? -rightFactor : rightFactor;
    for (int i = 0; i < size; i++) {
      out[i] = a[i] * aFactor + b[i] * bFactor;
    }
  }
}
