package io.phenixdb.executor.operator.modify;

import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.engine.read.RowIdSet;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The row ids that a statement has touched. Confined to one run.
 *
 * <p>Ids that come in ascending order, as those of a lookup or a scan do, are new without a look. A
 * few of them are kept as a list; many, or the first one out of order, make a set of bits.
 */
final class RowIdTracker {
  private static final int MAX_LISTED = 1_024;
  private static final long[] NONE = {};

  private long[] ascending = NONE;
  private int ascendingCount;
  private @Nullable RowIdSet seen;
  private long last = Long.MIN_VALUE;

  /**
   * Keeps the rows whose id (column {@code rowIdColumn}) is there for the first time, and none
   * without an id.
   */
  Batch firstOnly(Batch batch, int rowIdColumn) {
    LongColumn rowIds = (LongColumn) batch.column(rowIdColumn);
    if (batch.size() == 1 && !rowIds.isNull(0)) {
      return add(rowIds.get(0)) ? batch : batch.select(new int[0], 0);
    }
    int[] positions = new int[batch.size()];
    int count = 0;
    for (int i = 0; i < positions.length; i++) {
      if (!rowIds.isNull(i) && add(rowIds.get(i))) {
        positions[count++] = i;
      }
    }
    return count == batch.size() ? batch : batch.select(positions, count);
  }

  /** Adds ids; whether all of them were new. */
  boolean addAll(long[] rowIds, int count) {
    boolean allNew = true;
    for (int i = 0; i < count; i++) {
      allNew &= add(rowIds[i]);
    }
    return allNew;
  }

  private boolean add(long rowId) {
    if (rowId <= last && contains(rowId)) {
      return false;
    }
    RowIdSet set = seen;
    if (set == null && rowId > last && ascendingCount < MAX_LISTED) {
      if (ascendingCount == ascending.length) {
        ascending = Arrays.copyOf(ascending, Math.max(4, 2 * ascendingCount));
      }
      ascending[ascendingCount++] = rowId;
    } else {
      if (set == null) {
        set = new RowIdSet();
        for (int i = 0; i < ascendingCount; i++) {
          set.add(ascending[i]);
        }
        seen = set;
        ascending = NONE;
      }
      set.add(rowId);
    }
    last = Math.max(last, rowId);
    return true;
  }

  /** Whether an id has been added. */
  boolean contains(long rowId) {
    RowIdSet set = seen;
    return set == null
        ? Arrays.binarySearch(ascending, 0, ascendingCount, rowId) >= 0
        : set.accepts(rowId);
  }
}
