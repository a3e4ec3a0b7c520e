package io.phenixdb.executor.expression;

import io.phenixdb.storage.batch.Batch;
import io.phenixdb.storage.batch.BytesColumn;
import io.phenixdb.storage.batch.ColumnVector;
import io.phenixdb.storage.batch.LongColumn;
import io.phenixdb.storage.batch.NullBits;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.type.DataType;
import io.phenixdb.storage.type.TypeKind;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * An expression over one column of byte strings. Where a batch has them as codes of a small
 * dictionary the expression is evaluated for the values of the dictionary, not for each row.
 */
public final class PerValueEvaluator implements Evaluator {
  private final Evaluator expression;
  private final int column;

  /**
   * A wrapper.
   *
   * @param expression reads no other column, and gives equal values for equal ones
   * @param column index of its column, whose layout is BYTES
   */
  public PerValueEvaluator(Evaluator expression, int column) {
    this.expression = expression;
    this.column = column;
  }

  @Override
  public DataType type() {
    return expression.type();
  }

  /**
   * The results for each value of the dictionary.
   *
   * @param ofValues one row a value, and behind them one for NULL when the column may have any
   */
  private record Results(BytesColumn texts, ColumnVector ofValues) {

    /** For each row the position of its result. */
    int[] positions() {
      if (!texts.mayHaveNulls()) {
        return texts.codes();
      }
      int[] positions = new int[texts.size()];
      int ofNull = ofValues.size() - 1;
      for (int row = 0; row < positions.length; row++) {
        positions[row] = texts.isNull(row) ? ofNull : texts.codes()[row];
      }
      return positions;
    }
  }

  /** A dictionary may have an empty entry for its NULLs, which is no value of a fixed width. */
  private static boolean hasPlaceholder(BytesColumn dictionary, DataType type) {
    return (type.kind() == TypeKind.DECIMAL
            || type.kind() == TypeKind.UUID
            || type.kind() == TypeKind.EXTENDED)
        && IntStream.range(0, dictionary.size()).anyMatch(entry -> dictionary.length(entry) == 0);
  }

  /** Null when rows have to be evaluated one by one. */
  private @Nullable Results results(Batch input, int rows, EvaluationContext context) {
    BytesColumn texts = (BytesColumn) input.column(column);
    BytesColumn dictionary = texts.dictionary();
    if (dictionary == null
        || dictionary.size() > rows / 2
        || hasPlaceholder(dictionary, texts.type())) {
      return null;
    }
    int size = dictionary.size();
    BytesColumn values = dictionary.withType(texts.type());
    if (texts.mayHaveNulls()) {
      int[] positions = new int[size + 1];
      Arrays.setAll(positions, i -> i < size ? i : -1);
      values = values.gather(positions, size + 1);
    }
    ColumnVector[] columns = new ColumnVector[column + 1];
    Arrays.fill(columns, values); // the others are not read
    try {
      return new Results(texts, expression.evaluate(Batch.of(values.size(), columns), context));
    } catch (DatabaseException e) {
      return null; // perhaps for a value that no row of the batch has
    }
  }

  @Override
  public ColumnVector evaluate(Batch input, EvaluationContext context) {
    int size = input.size();
    Results results = results(input, size, context);
    if (results == null) {
      return expression.evaluate(input, context);
    }
    int[] positions = results.positions();
    ColumnVector values = results.ofValues();
    return values instanceof BytesColumn texts && texts.dictionary() == null
        ? BytesColumn.coded(
            texts.type(), texts, positions, NullBits.gather(texts.nulls(), positions, size), size)
        : values.gather(positions, size);
  }

  @Override
  public int filter(Batch input, int[] positions, int count, EvaluationContext context) {
    Results results = results(input, count, context);
    if (results == null) {
      return expression.filter(input, positions, count, context);
    }
    LongColumn values = (LongColumn) results.ofValues();
    int[] passes = new int[values.size()];
    for (int i = 0; i < passes.length; i++) {
      passes[i] = !values.isNull(i) && values.get(i) != 0 ? 1 : 0;
    }
    int[] codes = results.positions();
    int kept = 0;
    for (int i = 0; i < count; i++) {
      int row = positions[i];
      positions[kept] = row;
      kept += passes[codes[row]];
    }
    return kept;
  }
}
