package io.phenixdb.executor.value.hash;

import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An index of grouping keys with texts. A text column that arrives with a dictionary is replaced by
 * the numbers of its values, and each entry of a dictionary is looked up once. Confined to one
 * thread, also for lookups.
 */
final class NumberedKeyIndex extends KeyIndex {
  private final List<DataType> types;

  /** For each column its numbers; null for a column that is kept as it is. */
  private final @Nullable Numbers[] numbers;

  /** The index of the replaced keys; null until the first rows have shown their dictionaries. */
  private @Nullable KeyIndex keys;

  NumberedKeyIndex(List<DataType> types) {
    super(1);
    this.types = types;
    this.numbers = new Numbers[types.size()];
  }

  /** The distinct values of one column. */
  private static final class Numbers {
    private static final int UNKNOWN = 0;
    private static final int PENDING = -1;

    /** What is added to a number in {@link #ofEntries}; {@link #ABSENT} becomes unknown. */
    private static final int BIAS = 1;

    final TextKeyIndex values = new TextKeyIndex(false);
    private @Nullable BytesColumn dictionary;
    private int[] ofEntries = {};

    /** NULL stays NULL; a value that is absent gets {@link #ABSENT}, which no key has. */
    LongColumn of(BytesColumn column, int rows, boolean insert) {
      long[] out = new long[rows];
      if (column.dictionary() == null) {
        int[] ids = new int[rows];
        values.assignEach(new ColumnVector[] {column}, rows, ids, insert);
        Arrays.setAll(out, row -> ids[row]);
      } else {
        lookUpEntries(column, rows, insert);
        int[] codes = column.codes();
        for (int row = 0; row < rows; row++) {
          out[row] = (long) ofEntries[codes[row]] - BIAS;
        }
      }
      return new LongColumn(DataType.BIGINT, out, column.nulls(), rows);
    }

    @SuppressWarnings("ReferenceEquality")
    private void lookUpEntries(BytesColumn column, int rows, boolean insert) {
      if (column.dictionary() != dictionary) {
        dictionary = Objects.requireNonNull(column.dictionary());
        ofEntries = new int[dictionary.size()];
      }
      int[] codes = column.codes();
      int[] firstRows = new int[rows];
      int count = 0;
      for (int row = 0; row < rows; row++) {
        if (ofEntries[codes[row]] == UNKNOWN && !column.isNull(row)) {
          ofEntries[codes[row]] = PENDING;
          firstRows[count++] = row;
        }
      }
      int[] ids = new int[count];
      values.assignEach(new ColumnVector[] {column.gather(firstRows, count)}, count, ids, insert);
      for (int i = 0; i < count; i++) {
        ofEntries[codes[firstRows[i]]] = ids[i] + BIAS;
      }
    }

    long sizeBytes() {
      return values.sizeBytes() + 4L * ofEntries.length;
    }
  }

  @Override
  void assignEach(ColumnVector[] columns, int rows, int[] ids, boolean insert) {
    if (keys == null) {
      keys = indexFor(columns);
    }
    ColumnVector[] replaced = columns.clone();
    for (int i = 0; i < replaced.length; i++) {
      if (numbers[i] instanceof Numbers some) {
        replaced[i] = some.of((BytesColumn) columns[i], rows, insert);
      }
    }
    keys.assignEach(replaced, rows, ids, insert);
    size = keys.size();
  }

  private KeyIndex indexFor(ColumnVector[] columns) {
    List<DataType> replaced = new ArrayList<>(types);
    long plain =
        Arrays.stream(columns)
            .filter(column ->
                !(column instanceof LongColumn)
                    && !(column instanceof BytesColumn texts && texts.dictionary() != null))
            .count();
    for (int i = 0; i < columns.length; i++) {
      // Numbering the only column that is left pays too, because the keys can then be packed.
      if (types.get(i).isText()
          && columns[i] instanceof BytesColumn texts
          && (texts.dictionary() != null || plain == 1)) {
        numbers[i] = new Numbers();
        replaced.set(i, DataType.BIGINT);
      }
    }
    return confined(replaced);
  }

  @Override
  public long sizeBytes() {
    long bytes = keys == null ? 0 : keys.sizeBytes();
    for (Numbers column : numbers) {
      bytes += column == null ? 0 : column.sizeBytes();
    }
    return bytes;
  }
}
