package io.phenixdb.storage.transaction.lock;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/**
 * The exclusive row locks of transactions that have very many, as bitmaps: an entry for each row
 * would take more memory than the rows. Guarded by the mutex of its {@link LockTable}.
 */
final class ManyLocks {
  /** From this many locks on a transaction keeps them here. */
  static final int FROM = 1_024;

  private final Map<Long, List<Rows>> tables = new HashMap<>();
  private volatile int size;

  private static final class Rows {
    final LockHolder holder;
    final Roaring64Bitmap rowIds = new Roaring64Bitmap();

    /** An upper bound of the ids, which spares scans a search for each row. */
    long highest;

    Rows(LockHolder holder) {
      this.holder = holder;
    }
  }

  /** Whether it holds no locks. May be called without the mutex. */
  boolean isEmpty() {
    return size == 0;
  }

  void add(long tableId, long rowId, LockHolder holder) {
    Rows rows = rows(tableId, holder);
    rows.rowIds.addLong(rowId);
    rows.highest = Math.max(rows.highest, rowId);
  }

  void remove(long tableId, long rowId, LockHolder holder) {
    rows(tableId, holder).rowIds.removeLong(rowId);
  }

  private Rows rows(long tableId, LockHolder holder) {
    List<Rows> all = tables.computeIfAbsent(tableId, id -> new ArrayList<>());
    for (Rows rows : all) {
      if (rows.holder == holder) {
        return rows;
      }
    }
    Rows fresh = new Rows(holder);
    all.add(fresh);
    size = size + 1;
    return fresh;
  }

  /** The holder of a row's lock, or null. */
  @Nullable LockHolder holder(long tableId, long rowId) {
    for (Rows rows : tables.getOrDefault(tableId, List.of())) {
      if (rowId <= rows.highest && rows.rowIds.contains(rowId)) {
        return rows.holder;
      }
    }
    return null;
  }

  /** The rows of a holder, by table. */
  Map<Long, Roaring64Bitmap> copyOf(LockHolder holder) {
    Map<Long, Roaring64Bitmap> copies = new HashMap<>();
    tables.forEach((tableId, all) ->
        all.stream()
            .filter(rows -> rows.holder == holder)
            .forEach(rows -> copies.put(tableId, rows.rowIds.clone())));
    return copies;
  }

  void release(LockHolder holder) {
    int left = 0;
    for (List<Rows> rows : tables.values()) {
      rows.removeIf(of -> of.holder == holder);
      left += rows.size();
    }
    tables.values().removeIf(List::isEmpty);
    size = left;
  }
}
