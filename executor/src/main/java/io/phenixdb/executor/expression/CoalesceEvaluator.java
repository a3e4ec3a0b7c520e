package io.phenixdb.executor.expression;

import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** COALESCE: the first value that is not NULL; an operand is evaluated only where it is needed. */
public record CoalesceEvaluator(List<Evaluator> operands, DataType type)
    implements ScalarEvaluator {
  public CoalesceEvaluator {
    operands = List.copyOf(operands);
  }

  @Override
  public boolean constant() {
    return Evaluator.areConstant(operands);
  }

  @Override
  public ColumnVector evaluate(Batch input, EvaluationContext context) {
    int size = input.size();
    MergedColumn merge = new MergedColumn(type, size);
    int[] open = new int[size];
    for (int i = 0; i < size; i++) {
      open[i] = i;
    }
    int openCount = size;
    for (Evaluator operand : operands) {
      if (openCount == 0) {
        break;
      }
      Batch rows = openCount == size ? input : input.select(open.clone(), openCount);
      ColumnVector column = operand.evaluate(rows, context);
      int[] filled = new int[openCount];
      int[] positions = new int[openCount];
      int[] rest = new int[openCount];
      int filledCount = 0;
      int restCount = 0;
      for (int i = 0; i < openCount; i++) {
        if (column.isNull(i)) {
          rest[restCount++] = open[i];
        } else {
          positions[filledCount] = i;
          filled[filledCount++] = open[i];
        }
      }
      if (filledCount > 0) {
        ColumnVector values =
            filledCount == openCount ? column : column.gather(positions, filledCount);
        merge.add(values, filled, filledCount);
      }
      open = rest;
      openCount = restCount;
    }
    return merge.result();
  }

  @Override
  public @Nullable Object value(EvaluationContext context) {
    Object value = null;
    for (int i = 0; i < operands.size() && value == null; i++) {
      value = operands.get(i).value(context);
    }
    return value;
  }
}
