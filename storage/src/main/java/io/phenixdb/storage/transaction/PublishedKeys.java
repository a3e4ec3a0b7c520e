package io.phenixdb.storage.transaction;

import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.delta.DeltaChunk;
import io.phenixdb.storage.index.key.KeyEncoder;
import io.phenixdb.storage.index.key.KeyIndex;
import io.phenixdb.storage.table.IndexColumns;
import io.phenixdb.storage.table.RowBlock;
import io.phenixdb.storage.transaction.lock.Claim;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The values of one unique key that a bulk writer has inserted, for other writers to search. It
 * refers to the write set's index, or to the rows themselves while their keys ascend, and takes one
 * bit a row. Thread-safe.
 */
final class PublishedKeys {
  /** Only its transaction may read it. */
  final TableWriteSet own;

  /** Held by that transaction. */
  final Claim marker;

  private final IndexColumns columns;
  private final BitSet ordinals = new BitSet();
  private final KeyEncoder encoder = new KeyEncoder();
  private final LongPredicate isPublished = id -> ordinals.get((int) (id - 1));

  /** By their first keys. */
  private final NavigableMap<Long, Run> runs = new TreeMap<>();

  private @Nullable KeyIndex index;

  /** Rows of a block whose keys ascend. */
  private record Run(RowBlock block, int firstOrdinal, int rows, long lastKey) {}

  PublishedKeys(TableWriteSet own, IndexColumns columns, Claim marker) {
    this.own = own;
    this.columns = columns;
    this.marker = marker;
  }

  boolean isOver(LatestRows key) {
    return isOver(key.table().id(), key.columns());
  }

  boolean isOver(long tableId, IndexColumns key) {
    return marker.tableId() == tableId && columns.sameAs(key);
  }

  /** Publishes the rows from an ordinal on, which were checked against the other own rows. */
  synchronized void add(int from) {
    ordinals.set(from, own.ordinals());
    if (!own.ascends(columns)) {
      index = own.index(columns);
      runs.clear();
      return;
    }
    for (int first = from - from % DeltaChunk.ROWS;
        first < own.ordinals();
        first += DeltaChunk.ROWS) {
      RowBlock block = own.block(TableWriteSet.rowId(first));
      long[] keys = keys(block, block.rows());
      runs.put(keys[0], new Run(block, first, block.rows(), keys[block.rows() - 1]));
    }
  }

  private long[] keys(RowBlock block, int rows) {
    return ((LongColumn) columns.read(block, rows)[0]).values();
  }

  /** Takes back the rows from an ordinal on. */
  synchronized void withdraw(int from) {
    ordinals.clear(from, Integer.MAX_VALUE);
  }

  synchronized boolean isEmpty() {
    return ordinals.isEmpty();
  }

  /** Whether it has the key of any row in a range. */
  synchronized boolean hasAny(ColumnVector[] key, int from, int to) {
    if (index == null) {
      return !runs.isEmpty() && runsHaveAny((LongColumn) key[0], from, to);
    }
    for (int row = from; row < to; row++) {
      if (index.find(key, row, encoder, isPublished) != 0) {
        return true;
      }
    }
    return false;
  }

  private boolean runsHaveAny(LongColumn key, int from, int to) {
    long highest = runs.lastEntry().getValue().lastKey();
    int loaded = -1;
    long[] keys = {};
    for (int row = from; row < to; row++) {
      Map.Entry<Long, Run> floor =
          key.isNull(row) || key.get(row) > highest ? null : runs.floorEntry(key.get(row));
      if (floor == null || key.get(row) > floor.getValue().lastKey()) {
        continue;
      }
      Run run = floor.getValue();
      if (loaded != run.firstOrdinal()) {
        loaded = run.firstOrdinal();
        keys = keys(run.block(), run.rows());
      }
      int position = Arrays.binarySearch(keys, 0, run.rows(), key.get(row));
      if (position >= 0 && ordinals.get(loaded + position)) {
        return true;
      }
    }
    return false;
  }
}
