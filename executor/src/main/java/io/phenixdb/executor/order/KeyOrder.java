package io.phenixdb.executor.order;

import io.phenixdb.executor.operator.Buffer;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.sort.RowComparator;
import io.phenixdb.executor.sort.RowSorter;
import io.phenixdb.executor.value.Columns;
import io.phenixdb.planner.expression.SortKey;
import io.phenixdb.storage.batch.Batch;
import io.phenixdb.storage.batch.BatchCursor;
import io.phenixdb.storage.batch.BytesColumn;
import io.phenixdb.storage.batch.ColumnVector;
import io.phenixdb.storage.batch.LongColumn;
import io.phenixdb.storage.read.ScanRequest;
import io.phenixdb.storage.read.ScanStatistics;
import io.phenixdb.storage.read.TableReader;
import io.phenixdb.storage.type.DataType;
import io.phenixdb.storage.type.Layout;
import io.phenixdb.storage.type.TypeKind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The rows that one snapshot saw, ascending by a key. It stays true for later snapshots: these see
 * some of its rows, and rows with larger ids. Immutable.
 *
 * @param version of the table, as {@link TableReader#version} names it
 * @param nextRowId what was committed later has this id or a larger one
 * @param keys ascending, without NULLs
 * @param rowIds of the keys
 */
record KeyOrder(long version, long nextRowId, ColumnVector keys, long[] rowIds) {
  /** Keys and ids are there as they were read, joined, and sorted. */
  private static final int COPIES_WHILE_SORTING = 3;

  /**
   * Reads and sorts the keys; null when they take more memory than they or the statement may.
   *
   * @param table whose version is not {@link TableReader#NO_VERSION}
   * @param version that one
   */
  static @Nullable KeyOrder of(
      TableReader table, long version, int column, long mostBytes, ExecutionContext context) {
    List<Batch> batches = new ArrayList<>();
    ScanRequest request = ScanRequest.of(column, ScanRequest.ROW_ID);
    try (Buffer buffer = context.workBuffer();
        BatchCursor rows = table.scan(request, new ScanStatistics())) {
      long bytes = 0;
      for (Batch batch = rows.next(); batch != null; batch = rows.next()) {
        context.checkCancelled();
        batches.add(Columns.dense(batch));
        bytes += Columns.sizeBytes(batch);
        if (bytes > mostBytes || !buffer.tryResize(COPIES_WHILE_SORTING * bytes)) {
          return null;
        }
      }
      List<DataType> types = List.of(table.table().columns().get(column).type(), DataType.BIGINT);
      return sorted(version, Columns.concat(batches, types), types);
    }
  }

  private static KeyOrder sorted(long version, Batch rows, List<DataType> types) {
    int[] positions =
        RowSorter.sort(rows, new RowComparator(List.of(new SortKey(0, false, false)), types));
    LongColumn ids = (LongColumn) rows.column(1);
    long[] rowIds = new long[positions.length];
    long last = 0;
    for (int i = 0; i < positions.length; i++) {
      rowIds[i] = ids.get(positions[i]);
      last = Math.max(last, rowIds[i]);
    }
    // Joined, since what is gathered may be a view that holds on to all it was made of.
    ColumnVector[] keys = {rows.column(0).gather(positions, positions.length)};
    return new KeyOrder(
        version, last + 1, Columns.concat(types.getFirst(), keys, positions.length), rowIds);
  }

  /** Whether {@link #compare} orders the values of a type as ORDER BY does. */
  static boolean orders(DataType type) {
    return type.layout() == Layout.LONG
        || type.kind() == TypeKind.VARCHAR
        || type.kind() == TypeKind.UUID;
  }

  /** Compares a key with a bound in its layout: a Long, or bytes. */
  static int compare(ColumnVector keys, int row, Object bound) {
    if (keys instanceof BytesColumn texts) {
      byte[] other = (byte[]) bound;
      int start = texts.start(row);
      return Arrays.compareUnsigned(
          texts.bytes(), start, start + texts.length(row), other, 0, other.length);
    }
    return Long.compare(((LongColumn) keys).get(row), (Long) bound);
  }

  /** The key at a position, as a bound. */
  Object key(int position) {
    return keys instanceof BytesColumn texts
        ? texts.get(position)
        : (Object) ((LongColumn) keys).get(position);
  }

  /** How many keys are below a bound, or at most as large. O(log n). */
  int countBelow(Object bound, boolean orEqual) {
    int low = 0;
    int high = rowIds.length;
    while (low < high) {
      int middle = (low + high) >>> 1;
      int order = compare(keys, middle, bound);
      if (order < 0 || (orEqual && order == 0)) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  long sizeBytes() {
    return Columns.sizeBytes(keys) + (long) Long.BYTES * rowIds.length;
  }
}
