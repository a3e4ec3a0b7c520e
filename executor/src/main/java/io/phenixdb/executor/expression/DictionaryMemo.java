package io.phenixdb.executor.expression;

import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The results of an expression for a dictionary that many batches share. They are computed once the
 * batches have had enough rows for the size of the dictionary. Thread-safe.
 */
public final class DictionaryMemo {
  /** Dictionaries are shared where many rows are expected, so results are computed early. */
  private static final int MAX_VALUES_PER_ROW = 6;

  private @Nullable BytesColumn dictionary;
  private long rowsSeen;
  private @Nullable ColumnVector results;

  /**
   * The results for a dictionary, or null while rows are to be evaluated one by one.
   *
   * @param compute called at most once for a dictionary; null if it fails
   */
  @SuppressWarnings("ReferenceEquality")
  synchronized @Nullable ColumnVector of(
      BytesColumn shared, int rows, Supplier<@Nullable ColumnVector> compute) {
    if (shared != dictionary) {
      dictionary = shared;
      rowsSeen = 0;
      results = null;
    }
    long enough = shared.size() / MAX_VALUES_PER_ROW;
    boolean due = rowsSeen <= enough && rowsSeen + rows > enough;
    rowsSeen += rows;
    if (due) {
      results = compute.get();
    }
    return results;
  }
}
