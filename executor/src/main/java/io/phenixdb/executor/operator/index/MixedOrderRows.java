package io.phenixdb.executor.operator.index;

import io.phenixdb.storage.catalog.LookupIndex;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.index.key.IndexCursor;
import io.phenixdb.storage.index.key.KeyEncoder;
import io.phenixdb.storage.index.key.KeyRange;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads an index with its leading columns in one direction and the others in the opposite one. It
 * seeks the next value of the leading columns, and reads the range of that value. Confined to one
 * thread.
 */
final class MixedOrderRows implements Candidates.RowIds {
  private final TableReader table;
  private final LookupIndex index;
  private final int[] leading;
  private final boolean descending;

  /** The ranges that are left, in the order of the leading columns. */
  private List<KeyRange> ranges;

  private @Nullable IndexCursor group;

  /**
   * A reader of some ranges.
   *
   * @param width how many leading columns of the index have the direction {@code descending}
   */
  MixedOrderRows(
      TableReader table, LookupIndex index, List<KeyRange> ranges, int width, boolean descending) {
    this.table = table;
    this.index = index;
    this.ranges = ranges;
    this.descending = descending;
    this.leading = new int[width];
    Arrays.setAll(leading, index.columns()::get);
  }

  @Override
  public int next(long[] rowIds, int most) {
    long[] some = new long[most];
    int count = 0;
    while (count < most && (group == null ? nextGroup() : group) instanceof IndexCursor cursor) {
      int read = cursor.next(some, most - count);
      System.arraycopy(some, 0, rowIds, count, read);
      count += read;
      group = count < most ? null : cursor;
    }
    return count;
  }

  private @Nullable IndexCursor nextGroup() {
    long[] first = new long[1];
    if (table.scanIndex(index, ranges, descending).next(first, 1) == 0) {
      return null;
    }
    Batch row = table.peek(first, 1, leading, new ScanStatistics());
    KeyEncoder key = new KeyEncoder();
    for (int i = 0; i < leading.length; i++) {
      key.append(table.table().columns().get(leading[i]).type(), row.column(i), 0);
    }
    KeyRange value = KeyRange.startingWith(key);
    KeyRange rest =
        descending ? KeyRange.ALL.endingAt(key.before()) : KeyRange.ALL.startingAt(key.after());
    List<KeyRange> own = new ArrayList<>();
    List<KeyRange> left = new ArrayList<>();
    for (KeyRange range : ranges) {
      KeyRange part = range.intersect(value);
      if (!part.isEmpty()) {
        own.add(part);
      }
      // NULL may be read out of the order of the keys, so only the ranges up to this value are cut.
      KeyRange remainder = part.isEmpty() ? range : range.intersect(rest);
      if (!own.isEmpty() && !remainder.isEmpty()) {
        left.add(remainder);
      }
    }
    ranges = left;
    return table.scanIndex(index, own.reversed(), !descending);
  }
}
