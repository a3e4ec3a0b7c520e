package io.phenixdb.storage.index.key;

import io.phenixdb.storage.column.type.DataType;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Reads row ids in the order of their keys. Confined to one thread. */
public abstract sealed class IndexCursor permits KeyCursor, MergedCursor, PagedCursor {
  private static final int SMALL_BATCH_ROWS = 32;

  /**
   * Reads the next visible rows.
   *
   * @return how many ids were stored; less than {@code most} only at the end
   */
  public abstract int next(long[] rowIds, int most);

  /**
   * Reads as many visible rows as an array holds, with their first key column. Its values must be
   * of layout LONG, not NULL, and fit in seven bytes.
   *
   * @return how many were stored; 0 at the end
   */
  public int nextWithKeys(long[] rowIds, long[] keys) {
    long[] one = new long[1];
    int count = 0;
    for (; count < rowIds.length && next(one, 1) == 1; count++) {
      rowIds[count] = one[0];
      keys[count] = KeyEncoder.decodeLong(key().head);
    }
    return count;
  }

  /** Reads all remaining rows. */
  public long[] rest() {
    LongStream.Builder all = LongStream.builder();
    long[] some = new long[SMALL_BATCH_ROWS];
    for (int count; (count = next(some, some.length)) > 0; ) {
      for (int i = 0; i < count; i++) {
        all.add(some[i]);
      }
    }
    return all.build().toArray();
  }

  /**
   * The first key column of the rows that {@link #next} returned last. That column must have layout
   * LONG.
   *
   * @return null when it has to be fetched, as when a value is NULL or needs all eight bytes
   */
  public long @Nullable [] firstKeyColumn() {
    return null;
  }

  /**
   * The encoded values of the leading columns of the row that was read last, after a call of {@link
   * #next} for one row.
   *
   * @param types of those columns, each {@linkplain KeyEncoder#isDelimited delimited}
   */
  public byte[] leadingKey(List<DataType> types) {
    byte[] key = key().padded();
    int end = 0;
    for (DataType type : types) {
      end = KeyEncoder.endOfValue(type, key, end);
    }
    return Arrays.copyOf(key, end);
  }

  /** The key of the row that was read last, after a call of {@link #next} for one row. */
  abstract EncodedKey key();

  /** How many ranges were begun up to that row. They need not be in the order of their keys. */
  abstract int rangesBegun();
}
