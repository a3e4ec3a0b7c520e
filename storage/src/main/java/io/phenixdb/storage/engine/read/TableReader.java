package io.phenixdb.storage.engine.read;

import io.phenixdb.storage.catalog.LookupIndex;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.RowSizes;
import io.phenixdb.storage.engine.report.TierUsage;
import io.phenixdb.storage.index.key.IndexCursor;
import io.phenixdb.storage.index.key.KeyRange;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A table as one transaction sees it: its snapshot merged with its own uncommitted writes. Confined
 * to the transaction's thread.
 *
 * <p>Row ids of the transaction's own uncommitted rows are negative; committed ones are positive.
 */
public interface TableReader {
  /** What {@link #lookup} reports for a key without a row. */
  long NO_ROW = Long.MIN_VALUE;

  /** The {@link #version} of a state that is private to a transaction. */
  long NO_VERSION = -1;

  TableDefinition table();

  /**
   * Reads rows in storage order; rows of the own transaction last. The cursor counts into {@code
   * statistics}.
   */
  BatchCursor scan(ScanRequest request, ScanStatistics statistics);

  /**
   * Finds rows by a unique key.
   *
   * @param key position among {@link TableDefinition#keys}
   * @param keys one column a key column, in the key's order and layout
   * @param rowIds receives a row id or {@link #NO_ROW} for each row of {@code keys} (NULLs never
   *     match)
   */
  void lookup(int key, Batch keys, long[] rowIds);

  /**
   * Finds the row of a single-column unique key of layout LONG, or {@link #NO_ROW}; the fast path
   * of point selects.
   */
  long lookupLong(int key, long value);

  /**
   * Says which columns will be fetched of the rows that lookups by a unique key find. A reader of
   * other nodes then asks for both at once.
   */
  default void expect(int[] columns) {}

  /**
   * The visible rows whose index columns equal one row of {@code keys}, ascending by row id.
   *
   * @param index one of the table's
   * @param row which row of {@code keys}
   */
  long[] lookupAll(LookupIndex index, Batch keys, int row);

  /**
   * As {@link #lookupAll} for the keys from one row on, until about a batch of rows is found. A key
   * with a NULL finds none.
   *
   * @return the rows of each key that was looked up, which is at least one
   */
  default List<long[]> lookupMany(LookupIndex index, Batch keys, int from) {
    List<long[]> found = new ArrayList<>();
    for (int row = from, count = 0; row < keys.size() && count < Batch.TARGET_ROWS; row++) {
      long[] rowIds = keys.hasNullAt(row) ? new long[0] : lookupAll(index, keys, row);
      found.add(rowIds);
      count += rowIds.length;
    }
    return found;
  }

  /**
   * Adds the rows of {@link #lookupAll} for each of some keys, which have no NULL, to a set. It may
   * also add row versions that are not visible, which saves a cache miss for each row.
   */
  default void collectEntries(LookupIndex index, Batch keys, RowIdSet rows) {
    for (int row = 0; row < keys.size(); row++) {
      Arrays.stream(lookupAll(index, keys, row)).forEach(rows::add);
    }
  }

  /**
   * Reads the ids of the visible rows in some ranges of an index, in the order of their keys. An
   * inverted index returns a row once for each of its terms in the ranges.
   *
   * @param index one of the table's, but no {@code EdgeEnd}
   * @param ranges disjoint, in the order in which they are read
   * @param descending whether each range is read from its end
   */
  IndexCursor scanIndex(LookupIndex index, List<KeyRange> ranges, boolean descending);

  /** About how many committed rows {@link #scanIndex} would examine, in logarithmic time. */
  long estimatedRows(LookupIndex index, List<KeyRange> ranges);

  /**
   * Reads rows by id, in the given order.
   *
   * @param rowIds ids that this reader returned
   * @param columns ordinals or pseudo-columns of {@link ScanRequest}
   */
  Batch fetch(long[] rowIds, int count, int[] columns, ScanStatistics statistics);

  /**
   * The same for candidates that may be skipped: it is not recorded that they were read, and
   * nothing is learned from it.
   */
  default Batch peek(long[] rowIds, int count, int[] columns, ScanStatistics statistics) {
    return fetch(rowIds, count, columns, statistics);
  }

  /** As {@link #peek}, for a caller that reads only some paths of JSONB columns. */
  default Batch peekPaths(
      long[] rowIds, int[] columns, List<PathRequest> paths, ScanStatistics statistics) {
    return peek(rowIds, rowIds.length, columns, statistics);
  }

  /** Whether updates of the table have shared large values, so that {@link #peekDeferred} pays. */
  default boolean sharesValues() {
    return false;
  }

  /**
   * As {@link #peek} for columns of byte strings that an update keeps. Large values may be read
   * only when their bytes are first needed, which must be before the statement ends.
   */
  default Batch peekDeferred(long[] rowIds, int[] columns) {
    return peek(rowIds, rowIds.length, columns, new ScanStatistics());
  }

  /**
   * The approximate size in bytes of each row that {@link #fetch} would return, or null if all are
   * known to fit in a batch.
   */
  int @Nullable [] rowSizes(long[] rowIds, int count, int[] columns, ScanStatistics statistics);

  /**
   * How many of the first {@code count} rows can be fetched as one batch; at least one, if there
   * are any.
   */
  default int batchRows(long[] rowIds, int count, int[] columns, ScanStatistics statistics) {
    return count > 1 && rowSizes(rowIds, count, columns, statistics) instanceof int[] sizes
        ? RowSizes.batchEnd(sizes, 0)
        : count;
  }

  /** Divides ids into at least one part, so that each can be fetched as one batch. */
  default List<long[]> batches(long[] rowIds, int count, int[] columns, ScanStatistics statistics) {
    return RowSizes.batches(
        rowIds, count, count <= 1 ? null : rowSizes(rowIds, count, columns, statistics));
  }

  /**
   * Names the rows that this reader sees: two readers of a table with the same version see the same
   * rows under the same ids. {@link #NO_VERSION} when the transaction has changed the table, or
   * when its snapshot is older than the newest change.
   */
  default long version() {
    return NO_VERSION;
  }

  /**
   * Whether this reader's snapshot is the one of a {@link #version} or a later one. Then it sees no
   * committed rows but those that readers of the version saw and rows with larger ids: row ids
   * ascend in the order of commits.
   */
  default boolean isSince(long version) {
    return false;
  }

  /**
   * Those of some committed row versions, visible or not, that exist and had not ended at a
   * timestamp. They can be fetched for as long as a snapshot of that timestamp is open.
   */
  default long[] keptSince(long[] rowIds, long timestamp) {
    return Arrays.stream(rowIds).filter(this::visible).toArray();
  }

  /** Whether a committed row version is visible, or an own row still stands. */
  boolean visible(long rowId);

  /** The tier in which a row lives; own and recent rows are HOT. */
  Tier tier(long rowId);

  /** Approximate number of visible rows, in constant time. */
  long estimatedRows();

  /** About how many rows a scan would examine in the blocks that it cannot skip. */
  default long estimatedRows(ScanRequest request) {
    return estimatedRows();
  }

  /** Use of each tier by the table. */
  List<TierUsage> tierUsage();
}
