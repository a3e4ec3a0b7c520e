package io.phenixdb.executor.value.hash;

import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The keys of a batch whose columns all have small dictionaries: only one row of each combination
 * of codes has to be looked up. Confined to one thread.
 */
final class CodedKeys {
  /** More combinations than that are not worth a table. */
  private static final int MAX_COMBINATIONS = 4096;

  /** Fewer rows are not worth to look for a dictionary. */
  private static final int LEAST_ROWS = 256;

  private final BytesColumn[] keys;
  private final int rows;

  /** For each combination of codes the number of its first row among the first ones, + 1. */
  private final int[] firsts;

  private CodedKeys(BytesColumn[] keys, int rows, int combinations) {
    this.keys = keys;
    this.rows = rows;
    this.firsts = new int[combinations];
  }

  /** The keys of some rows, or null when they have to be looked up one by one. */
  static @Nullable CodedKeys of(ColumnVector[] keys, int rows) {
    for (ColumnVector key : keys) {
      if (!(key instanceof BytesColumn)) {
        return null;
      }
    }
    BytesColumn[] coded = new BytesColumn[keys.length];
    long combinations = 1;
    for (int i = 0; i < keys.length; i++) {
      BytesColumn key = (BytesColumn) keys[i];
      // One text is looked up as quickly as it is coded.
      boolean worth = key.dictionary() == null && keys.length > 1 && rows >= LEAST_ROWS;
      BytesColumn texts = worth ? SmallDictionary.coded(key) : key;
      BytesColumn dictionary = texts == null ? null : texts.dictionary();
      if (texts == null || dictionary == null) {
        return null;
      }
      coded[i] = texts;
      combinations *= dictionary.size() + 1L; // and NULL
      if (combinations > Math.min(MAX_COMBINATIONS, rows)) {
        return null;
      }
    }
    return keys.length == 0 ? null : new CodedKeys(coded, rows, (int) combinations);
  }

  /** As {@link KeyIndex#assign}. */
  void assign(KeyIndex index, int[] ids, boolean insert) {
    combine(ids);
    int[] firstRows = new int[firsts.length];
    int count = 0;
    for (int row = 0; row < rows; row++) {
      int combination = ids[row];
      if (firsts[combination] == 0) {
        firstRows[count] = row;
        firsts[combination] = ++count;
      }
      ids[row] = firsts[combination] - 1;
    }
    ColumnVector[] representatives = new ColumnVector[keys.length];
    for (int i = 0; i < keys.length; i++) {
      representatives[i] = keys[i].gather(firstRows, count);
    }
    int[] found = new int[count];
    index.assignEach(representatives, count, found, insert);
    for (int row = 0; row < rows; row++) {
      ids[row] = found[ids[row]];
    }
  }

  /** Writes the codes of each row as one number, 0 standing for NULL. */
  private void combine(int[] out) {
    Arrays.fill(out, 0, rows, 0);
    for (BytesColumn column : keys) {
      int[] codes = column.codes();
      int factor = Objects.requireNonNull(column.dictionary()).size() + 1;
      boolean nullable = column.mayHaveNulls();
      for (int row = 0; row < rows; row++) {
        int code = nullable && column.isNull(row) ? 0 : codes[row] + 1;
        out[row] = out[row] * factor + code;
      }
    }
  }
}
