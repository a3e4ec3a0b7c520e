package io.phenixdb.storage.transaction;

import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.column.codec.ByteWriter;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Row ids in their order. Many are kept as runs of consecutive ones, a few bytes each: a
 * transaction remembers every row that it ends. Immutable.
 */
final class RowIdRuns {
  private static final int MAX_PLAIN = 64;

  private static final byte[] NO_RUNS = {};

  private final int count;
  private final long @Nullable [] plain;
  private final byte[] runs;

  private RowIdRuns(int count, long @Nullable [] plain, byte[] runs) {
    this.count = count;
    this.plain = plain;
    this.runs = runs;
  }

  /** The first ids of an array, which is not to be changed afterwards. */
  static RowIdRuns of(long[] rowIds, int count) {
    if (count <= MAX_PLAIN) {
      return new RowIdRuns(
          count, count == rowIds.length ? rowIds : Arrays.copyOf(rowIds, count), NO_RUNS);
    }
    ByteWriter out = new ByteWriter(64);
    long previous = 0;
    for (int i = 0; i < count; ) {
      int end = i + 1;
      while (end < count && rowIds[end] == rowIds[end - 1] + 1) {
        end++;
      }
      long gap = rowIds[i] - previous;
      out.putVarLong(gap << 1 ^ gap >> 63);
      out.putVarLong(end - i);
      previous = rowIds[end - 1];
      i = end;
    }
    return new RowIdRuns(count, null, out.toByteArray());
  }

  /** Number of ids. */
  int count() {
    return count;
  }

  /** The ids; not to be changed. */
  long[] toArray() {
    if (plain != null) {
      return plain;
    }
    long[] rowIds = new long[count];
    ByteReader in = new ByteReader(runs, "row ids");
    long next = 0;
    for (int i = 0; i < count; ) {
      long gap = in.getVarLong();
      next += gap >>> 1 ^ -(gap & 1);
      long length = in.getVarLong();
      for (long end = next + length; next < end; next++) {
        rowIds[i++] = next;
      }
      next--;
    }
    return rowIds;
  }
}
