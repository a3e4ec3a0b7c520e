package io.phenixdb.executor.expression;

import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import java.util.Arrays;

/**
 * An expression that has one value for all times in a step of some seconds, counted from 1970. It
 * is evaluated for one row of each step in a batch.
 *
 * <p>The expression divides with rounding, which may move a time at the very end of a step into the
 * next one. Such times are evaluated by themselves, as are those thousands of years away.
 *
 * @param expression reads no other column
 * @param column index of its column of timestamps
 * @param seconds a DOUBLE that reads no column
 */
public record PerStepEvaluator(Evaluator expression, int column, Evaluator seconds)
    implements Evaluator {
  private static final int MIN_ROWS = 64;
  private static final long MARGIN_MICROS = 1_000;
  private static final long MAX_MICROS = 1L << 55;
  private static final double MAX_SECONDS = 1e9;

  /** So many recent steps are remembered, by their lowest bits. */
  private static final int SLOTS = 512;

  @Override
  public DataType type() {
    return expression.type();
  }

  @Override
  public ColumnVector evaluate(Batch input, EvaluationContext context) {
    int size = input.size();
    if (size < MIN_ROWS
        || !(seconds.value(context) instanceof Double width)
        || !(width >= 1 && width <= MAX_SECONDS && width == Math.rint(width))) {
      return expression.evaluate(input, context);
    }
    LongColumn times = (LongColumn) input.column(column);
    int[] codes = new int[size];
    int[] firstRows = firstRows(times, width.longValue() * 1_000_000, codes);
    ColumnVector[] columns = new ColumnVector[column + 1];
    Arrays.fill(columns, times.gather(firstRows, firstRows.length)); // The others are not read.
    ColumnVector values = expression.evaluate(Batch.of(firstRows.length, columns), context);
    return values instanceof BytesColumn bytes
            && bytes.dictionary() == null
            && !bytes.mayHaveNulls()
        ? BytesColumn.coded(bytes.type(), bytes, codes, null, size)
        : values.gather(codes, size);
  }

  /** The rows that stand for all others; {@code codes} receives the position of each row's. */
  private static int[] firstRows(LongColumn times, long widthMicros, int[] codes) {
    int[] firstRows = new int[codes.length];
    int count = 0;
    long[] steps = new long[SLOTS];
    Arrays.fill(steps, Long.MIN_VALUE);
    int[] codesOfSteps = new int[SLOTS];
    for (int row = 0; row < codes.length; row++) {
      long time = times.get(row);
      long step = Math.floorDiv(time, widthMicros);
      int slot = (int) step & (SLOTS - 1);
      boolean shares =
          !times.isNull(row)
              && time > -MAX_MICROS
              && time < MAX_MICROS
              && (step + 1) * widthMicros - time > MARGIN_MICROS;
      if (shares && steps[slot] == step) {
        codes[row] = codesOfSteps[slot];
        continue;
      }
      if (shares) {
        steps[slot] = step;
        codesOfSteps[slot] = count;
      }
      codes[row] = count;
      firstRows[count++] = row;
    }
    return Arrays.copyOf(firstRows, count);
  }

  @Override
  public boolean neverFails() {
    return expression.neverFails();
  }
}
