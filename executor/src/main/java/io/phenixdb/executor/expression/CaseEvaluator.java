package io.phenixdb.executor.expression;

import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A searched CASE. Conditions and results are evaluated only for the rows that reach them.
 *
 * @param conditions BOOLEAN
 * @param results one more than there are conditions: the last is ELSE
 */
public record CaseEvaluator(List<Evaluator> conditions, List<Evaluator> results, DataType type)
    implements ScalarEvaluator {
  public CaseEvaluator {
    conditions = List.copyOf(conditions);
    results = List.copyOf(results);
  }

  @Override
  public boolean constant() {
    return Evaluator.areConstant(conditions) && Evaluator.areConstant(results);
  }

  @Override
  public ColumnVector evaluate(Batch input, EvaluationContext context) {
    int size = input.size();
    MergedColumn merged = new MergedColumn(type, size);
    if (conditions.size() == 1
        && results.getLast() instanceof ConstantEvaluator otherwise
        && merged.fill(otherwise.value(context))) {
      int[] taken = new int[size];
      int count = Selection.positions(conditions.getFirst(), input, taken, context);
      merged.add(results.getFirst(), input, taken, count, context);
      return merged.result();
    }
    int[] open = identity(size);
    int openCount = size;
    for (int branch = 0; branch < conditions.size() && openCount > 0; branch++) {
      Batch rows = openCount == size ? input : input.select(open, openCount);
      int[] taken = new int[openCount + 1];
      int takenCount = Selection.positions(conditions.get(branch), rows, taken, context);
      for (int i = 0; openCount < size && i < takenCount; i++) {
        taken[i] = open[taken[i]];
      }
      merged.add(results.get(branch), input, taken, takenCount, context);
      taken[takenCount] = size;
      open = without(open, openCount, taken);
      openCount -= takenCount;
    }
    merged.add(results.getLast(), input, open, openCount, context);
    return merged.result();
  }

  @Override
  public @Nullable Object value(EvaluationContext context) {
    int branch = 0;
    while (branch < conditions.size()
        && !(conditions.get(branch).value(context) instanceof Long truth && truth != 0)) {
      branch++;
    }
    return results.get(branch).value(context);
  }

  /** Ascending positions without some of them, which end with a larger number. */
  private static int[] without(int[] positions, int count, int[] removed) {
    int[] rest = new int[count];
    for (int i = 0, next = 0; i < count; i++) {
      rest[i - next] = positions[i];
      next += (removed[next] - positions[i] - 1) >>> 31; // no branch, which could not be foreseen
    }
    return rest;
  }

  private static int[] identity(int size) {
    int[] positions = new int[size];
    for (int i = 0; i < size; i++) {
      positions[i] = i;
    }
    return positions;
  }
}
