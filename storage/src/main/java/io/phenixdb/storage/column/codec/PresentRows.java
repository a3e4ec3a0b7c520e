package io.phenixdb.storage.column.codec;

import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.NullBits;
import io.phenixdb.storage.column.batch.VectorColumn;
import io.phenixdb.storage.column.type.DataType;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Numbers the rows of a column that are not NULL, for encodings that store only those. Immutable.
 */
final class PresentRows {
  private final long[] nulls;

  /** For each word of the bitmap, the rows before it that are not NULL. */
  private final int[] before;

  private final int count;

  /** The rows of a bitmap that was read; XX001 if there is none. */
  PresentRows(long @Nullable [] nulls, int rows, ByteReader in) {
    if (nulls == null) {
      throw in.corrupt("omitted vectors without a NULL bitmap");
    }
    this.nulls = nulls;
    this.before = new int[NullBits.words(rows)];
    int present = 0;
    for (int word = 0; word < before.length; word++) {
      before[word] = present;
      int bits = Math.min(Long.SIZE, rows - word * Long.SIZE);
      present += Long.bitCount(~nulls[word] << (Long.SIZE - bits));
    }
    this.count = present;
  }

  /** Whether some row of a column is a NULL vector. */
  static boolean hasNullVector(ColumnVector column) {
    return column instanceof VectorColumn
        && NullBits.next(column.nulls(), 0, column.size()) < column.size();
  }

  /** The vectors that are not NULL. */
  static VectorColumn of(VectorColumn column) {
    int[] rows = IntStream.range(0, column.size()).filter(row -> !column.isNull(row)).toArray();
    return column.gather(rows, rows.length);
  }

  int count() {
    return count;
  }

  /** How many rows before one are not NULL. */
  int rank(int row) {
    return before[row >> 6] + Long.bitCount(~nulls[row >> 6] & ((1L << row) - 1));
  }

  /** The column of all rows, given the components of those that are not NULL. */
  VectorColumn spread(DataType type, float[] present, int rows, ByteReader in) {
    int dimension = type.precision();
    float[] values = new float[BytesBlocks.end((long) rows * dimension, in)];
    for (int row = 0, next = 0; row < rows; row++) {
      if (!NullBits.isNull(nulls, row)) {
        System.arraycopy(present, next++ * dimension, values, row * dimension, dimension);
      }
    }
    return new VectorColumn(type, values, nulls, rows);
  }
}
