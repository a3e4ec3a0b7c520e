package io.phenixdb.storage.transaction;

import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.index.key.LongHashTable;
import io.phenixdb.storage.log.effects.EndedRows;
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

  /** The row of a transaction that has ended no other so far, or 0. */
  private long only;

  private @Nullable LongHashTable few;
  private @Nullable RowIdSet many;
  private int count;

  int count() {
    return count;
  }

  boolean contains(long rowId) {
    if (count == 0) {
      return false;
    } else if (many != null) {
      return many.accepts(rowId);
    }
    return few == null ? rowId == only : few.get(rowId) == ENDED;
  }

  /** Adds a row; false when it is there. */
  boolean add(long rowId) {
    if (contains(rowId)) {
      return false;
    }
    makeRoom();
    if (many != null) {
      many.add(rowId);
    } else if (few != null) {
      few.put(rowId, ENDED);
    } else {
      only = rowId;
    }
    count++;
    return true;
  }

  private void makeRoom() {
    if (count == 1 && few == null && many == null) {
      few = new LongHashTable();
      few.put(only, ENDED);
      only = 0;
    } else if (count == MAX_FEW && few != null) {
      RowIdSet all = new RowIdSet();
      few.forEach((known, state) -> {
        if (state == ENDED) {
          all.add(known);
        }
      });
      many = all;
      few = null;
    }
  }

  void remove(long rowId) {
    if (many != null) {
      boolean unused = many.remove(rowId);
    } else if (few != null) {
      few.put(rowId, NOT_ENDED);
    } else {
      only = 0;
    }
    count--;
  }

  /** The rows by ascending id. */
  EndedRows rows() {
    if (many != null) {
      return EndedRows.of(many);
    }
    if (few == null) {
      return count == 0 ? EndedRows.NONE : EndedRows.of(only);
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
