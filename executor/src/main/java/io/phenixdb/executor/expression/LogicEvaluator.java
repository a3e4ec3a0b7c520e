package io.phenixdb.executor.expression;

import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.batch.NullBits;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * AND or OR in three-valued logic. An operand is evaluated only for the rows that the operands
 * before it have not decided, so that {@code b <> 0 AND a / b > 1} never divides by zero.
 *
 * @param operands BOOLEAN, at least two
 * @param and AND, else OR
 */
public record LogicEvaluator(List<Evaluator> operands, boolean and) implements ScalarEvaluator {
  public LogicEvaluator {
    operands = List.copyOf(operands);
  }

  @Override
  public DataType type() {
    return DataType.BOOLEAN;
  }

  @Override
  public boolean constant() {
    return Evaluator.areConstant(operands);
  }

  @Override
  public int filter(Batch input, int[] positions, int count, EvaluationContext context) {
    if (and) {
      return filterByAll(input, positions, count, context);
    }
    boolean[] passed = new boolean[input.size()];
    int[] open = Arrays.copyOf(positions, count);
    int openCount = count;
    for (Evaluator operand : operands) {
      int[] tried = Arrays.copyOf(open, openCount);
      int found = operand.filter(input, tried, openCount, context);
      for (int i = 0; i < found; i++) {
        passed[tried[i]] = true;
      }
      openCount = found == 0 ? openCount : keep(open, openCount, passed, false);
    }
    return keep(positions, count, passed, true);
  }

  /** Where all rows are still in, what narrows a mask goes first, unless it may need a guard. */
  private int filterByAll(Batch input, int[] positions, int count, EvaluationContext context) {
    int kept = count;
    long[] mask = null;
    List<Evaluator> later = new ArrayList<>();
    for (Evaluator operand : count < input.size() ? operands : narrowingOrder()) {
      if (count < input.size()
          || !operand.narrows()
          || !(later.isEmpty() || operand.neverFails())) {
        later.add(operand);
      } else if (kept > 0) {
        mask = mask == null ? NullBits.all(count) : mask;
        kept = operand.narrow(input, mask, context);
      }
    }
    if (mask != null) {
      NullBits.positions(mask, kept, positions);
    }
    for (Evaluator operand : later) {
      kept = operand.filter(input, positions, kept, context);
    }
    return kept;
  }

  /** The operands of AND; first those that narrow a mask and need no guard, which are cheapest. */
  private List<Evaluator> narrowingOrder() {
    List<Evaluator> ordered = new ArrayList<>(operands.size());
    int cheap = 0;
    for (Evaluator operand : operands) {
      ordered.add(operand.narrows() && operand.neverFails() ? cheap++ : ordered.size(), operand);
    }
    return ordered;
  }

  @Override
  public boolean narrows() {
    for (Evaluator operand : operands) {
      if (!operand.narrows() || !(and || operand.neverFails())) {
        return false;
      }
    }
    return true;
  }

  @Override
  public boolean neverFails() {
    return operands.stream().allMatch(Evaluator::neverFails);
  }

  @Override
  public int narrow(Batch input, long[] mask, EvaluationContext context) {
    if (!and) {
      return narrowByAny(input, mask, context);
    }
    int left = input.size();
    for (Evaluator operand : narrowingOrder()) {
      left = left == 0 ? 0 : operand.narrow(input, mask, context);
    }
    return left;
  }

  private int narrowByAny(Batch input, long[] mask, EvaluationContext context) {
    long[] open = mask.clone();
    Arrays.fill(mask, 0);
    int passed = 0;
    for (Evaluator operand : operands) {
      long[] tried = open.clone();
      int found = operand.narrow(input, tried, context);
      for (int word = 0; found > 0 && word < mask.length; word++) {
        mask[word] |= tried[word];
        open[word] &= ~tried[word];
      }
      passed += found;
    }
    return passed;
  }

  private static int keep(int[] positions, int count, boolean[] marks, boolean wanted) {
    int kept = 0;
    for (int i = 0; i < count; i++) {
      int position = positions[i];
      positions[kept] = position;
      kept += marks[position] == wanted ? 1 : 0;
    }
    return kept;
  }

  @Override
  public ColumnVector evaluate(Batch input, EvaluationContext context) {
    int size = input.size();
    long deciding = and ? 0 : 1;
    long[] values = new long[size];
    Arrays.fill(values, 1 - deciding);
    long[] nulls = new long[NullBits.words(size)];
    int[] open = null;
    int openCount = size;
    boolean anyNull = false;
    for (Evaluator operand : operands) {
      if (openCount == 0) {
        break;
      }
      Batch rows = open == null ? input : input.select(open.clone(), openCount);
      LongColumn column = (LongColumn) operand.evaluate(rows, context);
      int[] stillOpen = new int[openCount];
      int stillCount = 0;
      for (int i = 0; i < openCount; i++) {
        int row = open == null ? i : open[i];
        if (column.isNull(i)) {
          NullBits.set(nulls, row);
          anyNull = true;
          stillOpen[stillCount++] = row;
        } else if (column.get(i) == deciding) {
          values[row] = deciding;
          nulls[row >> 6] &= ~(1L << row);
        } else {
          stillOpen[stillCount++] = row;
        }
      }
      if (stillCount < openCount || open != null) {
        open = stillOpen;
      }
      openCount = stillCount;
    }
    return new LongColumn(DataType.BOOLEAN, values, anyNull ? nulls : null, size);
  }

  @Override
  public @Nullable Object value(EvaluationContext context) {
    Long result = and ? 1L : 0L;
    for (int i = 0; i < operands.size(); i++) {
      if (!(operands.get(i).value(context) instanceof Long truth)) {
        result = null;
      } else if ((truth == 0) == and) {
        return truth;
      }
    }
    return result;
  }
}
