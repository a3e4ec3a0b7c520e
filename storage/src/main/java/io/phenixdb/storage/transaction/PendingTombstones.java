package io.phenixdb.storage.transaction;

import io.phenixdb.storage.effects.EndedRows;
import io.phenixdb.storage.key.LongHashTable;
import io.phenixdb.storage.read.RowIdSet;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The committed rows of a table that a transaction has ended: a hash table of a few, bits of many.
 * Confined to the transaction's thread until the commit, then read only.
 */
final class PendingTombstones {
  private static final int MAX_FEW = 4096;
  private static final long ENDED = 1;
  private static final long NOT_ENDED = 2;

  private LongHashTable few = new LongHashTable();
  private @Nullable RowIdSet many;
  private int count;

  int count() {
    return count;
  }

  boolean contains(long rowId) {
    RowIdSet all = many;
    return count > 0 && (all == null ? few.get(rowId) == ENDED : all.accepts(rowId));
  }

  /** Adds a row; false when it is there. */
  boolean add(long rowId) {
    if (contains(rowId)) {
      return false;
    }
    if (count == MAX_FEW && many == null) {
      RowIdSet all = new RowIdSet();
      few.forEach((known, state) -> {
        if (state == ENDED) {
          all.add(known);
        }
      });
      many = all;
      few = new LongHashTable();
    }
    if (many == null) {
      few.put(rowId, ENDED);
    } else {
      many.add(rowId);
    }
    count++;
    return true;
  }

  void remove(long rowId) {
    if (many == null) {
      few.put(rowId, NOT_ENDED);
    } else {
      boolean unused = many.remove(rowId);
    }
    count--;
  }

  /** The rows by ascending id. */
  EndedRows rows() {
    if (many != null) {
      return EndedRows.of(many);
    }
    long[] rowIds = new long[count];
    int[] filled = new int[1];
    few.forEach((rowId, state) -> {
      if (state == ENDED) {
        rowIds[filled[0]++] = rowId;
      }
    });
    Arrays.sort(rowIds);
    return EndedRows.of(rowIds);
  }
}
