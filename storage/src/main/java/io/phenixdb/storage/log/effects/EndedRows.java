package io.phenixdb.storage.log.effects;

import io.phenixdb.storage.engine.read.RowIdSet;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The ids of rows that a transaction ends, ascending: a few in an array, many as bits. */
public final class EndedRows implements Iterable<long[]> {
  /** No rows. */
  public static final EndedRows NONE = new EndedRows(new long[0], true, null);

  private final long[] few;
  private final boolean sorted;
  private final @Nullable RowIdSet many;

  private EndedRows(long[] few, boolean sorted, @Nullable RowIdSet many) {
    this.sorted = sorted;
    this.few = few;
    this.many = many;
  }

  /** Some rows; the array is not to be changed. */
  public static EndedRows of(long... ascending) {
    return ascending.length == 0 ? NONE : new EndedRows(ascending, true, null);
  }

  /** Distinct rows in any order, which are sorted only when they are read. */
  public static EndedRows ofUnsorted(long[] rowIds) {
    return new EndedRows(rowIds, false, null);
  }

  /** Many rows; the set is not to be changed. */
  public static EndedRows of(RowIdSet rows) {
    return new EndedRows(NONE.few, true, rows);
  }

  /** Number of rows. */
  public long count() {
    return many == null ? few.length : many.size();
  }

  /** Whether there are none. */
  public boolean isEmpty() {
    return count() == 0;
  }

  /** The ids in their order, in arrays of at most 65,536 or so; not to be changed. */
  @Override
  public Iterator<long[]> iterator() {
    if (many != null) {
      return many.pieces();
    }
    if (!sorted) {
      long[] ascending = few.clone();
      Arrays.sort(ascending);
      return List.of(ascending).iterator();
    }
    return few.length == 0 ? Collections.emptyIterator() : Collections.singleton(few).iterator();
  }
}
