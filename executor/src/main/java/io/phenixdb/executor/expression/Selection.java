package io.phenixdb.executor.expression;

import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.batch.NullBits;
import io.phenixdb.storage.column.batch.RowSizes;
import java.util.Objects;
import java.util.stream.IntStream;

/** Rows of a batch for which a condition is true. */
public final class Selection {
  private Selection() {}

  /** The rows of a batch for which the condition is true; the batch itself when all are. */
  public static Batch of(Batch input, Evaluator condition, EvaluationContext context) {
    if (input.size() > 0 && condition.narrows()) {
      long[] mask = NullBits.all(input.size());
      int left = condition.narrow(input, mask, context);
      return left == input.size() ? input : input.select(mask, left);
    }
    int[] positions = new int[input.size()];
    int count = positions(condition, input, positions, context);
    return count == input.size() ? input : input.select(positions, count);
  }

  /**
   * Writes the positions of the rows for which a condition is true, ascending. Of a conjunction an
   * operand is evaluated only where those before it are true.
   *
   * @return how many there are
   */
  public static int positions(
      Evaluator condition, Batch rows, int[] positions, EvaluationContext context) {
    int size = rows.size();
    if (size >= Long.SIZE && condition.narrows()) {
      long[] mask = NullBits.all(size);
      int count = condition.narrow(rows, mask, context);
      NullBits.positions(mask, count, positions);
      return count;
    }
    for (int i = 0; i < size; i++) {
      positions[i] = i;
    }
    return condition.filter(rows, positions, size, context);
  }

  /**
   * The same for the pairs of a join, which may repeat long values more often than fits in a batch.
   */
  public static int pairPositions(
      Evaluator condition, Batch pairs, int[] positions, EvaluationContext context) {
    if (!(pairs.rowSizes() instanceof int[] sizes)) {
      return positions(condition, pairs, positions, context);
    }
    int count = 0;
    for (int from = 0; from < sizes.length; ) {
      int[] rows = IntStream.range(from, RowSizes.batchEnd(sizes, from)).toArray();
      int[] passed = new int[rows.length];
      int found = positions(condition, pairs.select(rows, rows.length), passed, context);
      for (int i = 0; i < found; i++) {
        positions[count++] = from + passed[i];
      }
      from += rows.length;
    }
    return count;
  }

  /**
   * Writes the positions of the rows that are true, ascending.
   *
   * @param condition a BOOLEAN column
   * @return how many there are
   */
  public static int positions(ColumnVector condition, int[] positions) {
    long[] values = ((LongColumn) condition).values();
    int size = condition.size();
    int count = 0;
    if (!condition.mayHaveNulls()) {
      for (int i = 0; i < size; i++) {
        positions[count] = i;
        count += (int) values[i];
      }
      return count;
    }
    long[] nulls = Objects.requireNonNull(condition.nulls());
    for (int i = 0; i < size; i++) {
      positions[count] = i;
      count += (int) (values[i] & ~(nulls[i >> 6] >>> i) & 1);
    }
    return count;
  }
}
