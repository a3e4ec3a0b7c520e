package io.phenixdb.executor.expression;

import io.phenixdb.executor.value.Integers;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;

/** The next value of a sequence for each row, allocated for the whole batch at once. */
public record SequenceEvaluator(long sequenceId, DataType type) implements Evaluator {
  @Override
  public ColumnVector evaluate(Batch input, EvaluationContext context) {
    int size = input.size();
    long[] out = new long[size];
    if (size > 0) {
      long next = context.nextSequenceValues(sequenceId, size);
      long increment = size == 1 ? 0 : context.sequenceIncrement(sequenceId);
      for (int i = 0; i < size; i++) {
        out[i] = next;
        Integers.check(next, type);
        next += increment;
      }
    }
    return new LongColumn(type, out, null, size);
  }
}
