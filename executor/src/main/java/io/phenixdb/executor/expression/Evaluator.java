package io.phenixdb.executor.expression;

import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A compiled expression. Immutable and thread-safe; all state is in the context. */
public interface Evaluator {

  /** A batch of one row without columns, over which constants are evaluated. */
  Batch ONE_ROW = Batch.of(1);

  /** The type of the result. */
  DataType type();

  /**
   * The value of the expression for each row of a batch.
   *
   * @return a column of {@code input.size()} rows of {@link #type}
   * @throws io.phenixdb.storage.error.DatabaseException 22xxx as the functions say; never for a row
   *     that is not in the batch
   */
  ColumnVector evaluate(Batch input, EvaluationContext context);

  /**
   * Keeps those of some rows for which this BOOLEAN expression is true: what filters ask for, so
   * that conditions need not write a column of zeros and ones for rows that are out already.
   *
   * @param input all rows
   * @param positions ascending positions of rows in {@code input}; those that are kept move to the
   *     front, in order
   * @param count how many positions there are
   * @return how many are kept
   * @throws io.phenixdb.storage.error.DatabaseException as {@link #evaluate}, for the given rows
   *     alone
   */
  default int filter(Batch input, int[] positions, int count, EvaluationContext context) {
    if (count == 0) {
      return 0;
    }
    boolean all = count == input.size();
    Batch rows = all ? input : input.select(Arrays.copyOf(positions, count), count);
    LongColumn condition = (LongColumn) evaluate(rows, context);
    long[] values = condition.values();
    boolean nullable = condition.mayHaveNulls();
    int kept = 0;
    for (int i = 0; i < count; i++) {
      positions[kept] = positions[i];
      kept += values[i] != 0 && !(nullable && condition.isNull(i)) ? 1 : 0;
    }
    return kept;
  }

  /**
   * Whether {@link #narrow} can be called: the expression compares columns of the input as they are
   * with constants or with each other, which costs less for all rows at once than for some of them
   * one by one. The paths that a segment keeps of JSONB documents count as columns.
   */
  default boolean narrows() {
    return false;
  }

  /**
   * As {@link #filter}, for rows named by bits; never fails for another row. Only where {@link
   * #narrows}.
   *
   * @param mask a bit a row of {@code input}; those of rows that are not kept are cleared
   * @return how many are left
   */
  default int narrow(Batch input, long[] mask, EvaluationContext context) {
    throw new IllegalStateException("not a condition that narrows a mask: " + this);
  }

  /** Whether it is sure never to raise an error, so that no other condition can be its guard. */
  default boolean neverFails() {
    return false;
  }

  /**
   * Whether a row costs about as much as copying it, and has no effect but its value or an error:
   * then unselected rows may be evaluated too.
   */
  default boolean cheap() {
    return false;
  }

  /**
   * Whether the value is the same for all rows of an execution and reads no input column; such an
   * evaluator may be evaluated over {@link #ONE_ROW}.
   */
  default boolean constant() {
    return false;
  }

  /** The value of a {@link #constant} evaluator in its layout, or null. */
  default @Nullable Object value(EvaluationContext context) {
    return BoxedValues.get(evaluate(ONE_ROW, context), 0);
  }

  /** The value of a {@link #constant} evaluator as a column of one row. */
  default ColumnVector single(EvaluationContext context) {
    return evaluate(ONE_ROW, context);
  }

  /** Whether all are {@link #constant}. It is asked at each evaluation, so it allocates nothing. */
  static boolean areConstant(List<Evaluator> evaluators) {
    for (int i = 0; i < evaluators.size(); i++) {
      if (!evaluators.get(i).constant()) {
        return false;
      }
    }
    return true;
  }
}
