package io.phenixdb.executor.expression;

import io.phenixdb.executor.value.Columns;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.RowSizes;
import io.phenixdb.storage.column.type.DataType;
import java.util.List;
import java.util.stream.IntStream;

/**
 * An expression with a short result whose operands may copy long constants into every row, as in
 * {@code coalesce(note, ?) < title}. It evaluates as many rows at once as those copies allow.
 *
 * @param constants the literals and parameters that may be long
 */
public record SlicedEvaluator(Evaluator whole, List<Evaluator> constants) implements Evaluator {
  public SlicedEvaluator {
    constants = List.copyOf(constants);
  }

  @Override
  public DataType type() {
    return whole.type();
  }

  @Override
  public boolean neverFails() {
    return whole.neverFails();
  }

  @Override
  public ColumnVector evaluate(Batch input, EvaluationContext context) {
    int size = input.size();
    int step = rowsAtOnce(size, context);
    if (step == size) {
      return whole.evaluate(input, context);
    }
    ColumnVector[] parts = new ColumnVector[Math.ceilDiv(size, step)];
    for (int i = 0; i < parts.length; i++) {
      int[] rows = IntStream.range(i * step, Math.min(size, (i + 1) * step)).toArray();
      parts[i] = whole.evaluate(input.select(rows, rows.length), context);
    }
    return Columns.concat(type(), parts, size);
  }

  @Override
  public int filter(Batch input, int[] positions, int count, EvaluationContext context) {
    return rowsAtOnce(count, context) == count
        ? whole.filter(input, positions, count, context)
        : Evaluator.super.filter(input, positions, count, context);
  }

  private int rowsAtOnce(int rows, EvaluationContext context) {
    if (rows <= 1) {
      return rows;
    }
    long bytes = 1;
    for (Evaluator constant : constants) {
      bytes += RowSizes.bytes(constant.evaluate(ONE_ROW, context), 0, 1);
    }
    return Math.clamp(Batch.TARGET_BYTES / bytes, 1, rows);
  }
}
