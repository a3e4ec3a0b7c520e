package io.phenixdb.executor.expression;

import io.phenixdb.executor.value.Columns;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.batch.NullBits;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.DatabaseException;
import java.util.Arrays;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * An expression over one column of byte strings. Where a batch has them as codes of a small
 * dictionary the expression is evaluated for the values of the dictionary, not for each row.
 */
public final class PerValueEvaluator implements Evaluator {
  /** With one row in this many left, testing those by position is quicker than testing all. */
  private static final int SPARSE = 8;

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

    /** For each result of a condition, 1 if it is true and otherwise 0. */
    long[] truths() {
      return ((LongColumn) ofValues).values();
    }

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

  /** A dictionary may have an empty entry for its NULLs, which is no value of these types. */
  private static boolean hasPlaceholder(BytesColumn dictionary, DataType type) {
    return (type.kind() == TypeKind.DECIMAL
            || type.kind() == TypeKind.UUID
            || type.kind() == TypeKind.JSON
            || type.kind() == TypeKind.EXTENDED)
        && IntStream.range(0, dictionary.size()).anyMatch(entry -> dictionary.length(entry) == 0);
  }

  /** Null when rows have to be evaluated one by one. */
  private @Nullable Results results(Batch input, int rows, EvaluationContext context) {
    BytesColumn texts = (BytesColumn) input.column(column);
    BytesColumn dictionary = texts.dictionary();
    if (dictionary == null) {
      return null;
    }
    ColumnVector ofValues = null;
    if (texts.isPinned() && texts.type().isText()) {
      ofValues = context.memo(this).of(dictionary, rows, () -> ofValues(texts, true, context));
    } else if (dictionary.size() <= rows / 2 && !hasPlaceholder(dictionary, texts.type())) {
      ofValues = ofValues(texts, texts.mayHaveNulls(), context);
    }
    return ofValues == null ? null : new Results(texts, ofValues);
  }

  /** The results for the dictionary of a column; null when one fails, which no row may need. */
  private @Nullable ColumnVector ofValues(
      BytesColumn texts, boolean withNull, EvaluationContext context) {
    BytesColumn values = Objects.requireNonNull(texts.dictionary()).withType(texts.type());
    int size = values.size();
    if (withNull) {
      int[] positions = new int[size + 1];
      Arrays.setAll(positions, i -> i < size ? i : -1);
      values = values.gather(positions, size + 1);
    }
    try {
      ColumnVector results = expression.evaluate(batchOf(values), context);
      // Filters read the values alone, so a NULL must be 0.
      return results instanceof LongColumn longs && longs.mayHaveNulls()
          ? Columns.computed(longs.type(), longs.values().clone(), longs)
          : results;
    } catch (DatabaseException e) {
      return null;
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
    if (!(values instanceof BytesColumn texts) || texts.dictionary() != null) {
      return values.gather(positions, size);
    }
    long[] nulls = NullBits.gather(texts.nulls(), positions, size);
    return results.texts().isPinned() && texts.type().isText()
        ? BytesColumn.pinned(texts.type(), texts, positions, nulls, size)
        : BytesColumn.coded(texts.type(), texts, positions, nulls, size);
  }

  @Override
  public int filter(Batch input, int[] positions, int count, EvaluationContext context) {
    Results results = results(input, count, context);
    if (results == null) {
      BytesColumn texts = (BytesColumn) input.column(column);
      return texts.dictionary() != null && count < input.size() / 2
          ? filterGathered(texts, positions, count, context)
          : expression.filter(input, positions, count, context);
    }
    long[] truths = results.truths();
    int[] codes = results.positions();
    int kept = 0;
    for (int i = 0; i < count; i++) {
      int row = positions[i];
      positions[kept] = row;
      kept += (int) truths[codes[row]];
    }
    return kept;
  }

  /** Tests a copy of a few rows, because the expression would expand the codes of all rows. */
  private int filterGathered(
      BytesColumn texts, int[] positions, int count, EvaluationContext context) {
    int[] passed = new int[count];
    Arrays.setAll(passed, i -> i);
    int kept = expression.filter(batchOf(texts.gather(positions, count)), passed, count, context);
    for (int i = 0; i < kept; i++) {
      positions[i] = positions[passed[i]];
    }
    return kept;
  }

  private Batch batchOf(BytesColumn values) {
    ColumnVector[] columns = new ColumnVector[column + 1];
    Arrays.fill(columns, values); // the others are not read
    return Batch.of(values.size(), columns);
  }

  @Override
  public boolean neverFails() {
    return expression.neverFails();
  }

  @Override
  public boolean narrows() {
    return type().kind() == TypeKind.BOOLEAN && neverFails();
  }

  @Override
  public int narrow(Batch input, long[] mask, EvaluationContext context) {
    int count = 0;
    for (long word : mask) {
      count += Long.bitCount(word);
    }
    Results results = count < input.size() / SPARSE ? null : results(input, count, context);
    if (results == null) {
      int[] positions = new int[count];
      NullBits.positions(mask, count, positions);
      int kept = filter(input, positions, count, context);
      Arrays.fill(mask, 0);
      for (int i = 0; i < kept; i++) {
        NullBits.set(mask, positions[i]);
      }
      return kept;
    }
    long[] truths = results.truths();
    int[] codes = results.positions();
    int left = 0;
    for (int number = 0; number < mask.length; number++) {
      long word = 0;
      for (int row = Math.min(input.size(), (number + 1) * Long.SIZE) - 1;
          row >= number * Long.SIZE;
          row--) {
        word = word << 1 | truths[codes[row]];
      }
      mask[number] &= word;
      left += Long.bitCount(mask[number]);
    }
    return left;
  }
}
