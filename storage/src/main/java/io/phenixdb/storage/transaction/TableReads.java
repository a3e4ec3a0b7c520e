package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.read.BoundOrder;
import io.phenixdb.storage.engine.read.ColumnRange;
import io.phenixdb.storage.index.key.HashIndex;
import io.phenixdb.storage.index.key.KeyCursor;
import io.phenixdb.storage.index.key.KeyEncoder;
import io.phenixdb.storage.table.IndexColumns;
import io.phenixdb.storage.table.RowBlock;
import io.phenixdb.storage.table.TableStore;
import io.phenixdb.storage.table.segment.ZoneMap;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The read set of a serializable transaction on one table: rows by key, rows in ranges, or
 * everything. A row that others insert, change or delete matters when it is among them. Confined to
 * the transaction's thread, and to the sequencer during the commit.
 */
final class TableReads {
  /** Ranges that are tracked individually; with more of them the whole table counts as read. */
  private static final int MAX_RANGES = 256;

  /** Keys and index ranges that are tracked individually after the transaction has ended. */
  private static final int MAX_RETAINED = 1_024;

  private final List<KeyReads> keys = new ArrayList<>();
  private final List<List<Bound>> ranges = new ArrayList<>();
  private final List<IndexReads> indexes = new ArrayList<>();
  private final KeyEncoder encoder = new KeyEncoder();
  private boolean everything;
  private long keyCount;

  /** Keys read through one list of columns. */
  private record KeyReads(IndexColumns columns, HashIndex values) {}

  private record Bound(ColumnDefinition column, ColumnRange range) {}

  boolean everything() {
    return everything;
  }

  /** The whole table was read. */
  void addAll() {
    everything = true;
    keys.clear();
    ranges.clear();
    indexes.clear();
  }

  /** The rows with a key, or their absence, were read. */
  void addKey(IndexColumns columns, ColumnVector[] key, int row) {
    if (!everything) {
      keyReads(columns).values.add(key, row, encoder, 1);
      keyCount++;
    }
  }

  private KeyReads keyReads(IndexColumns columns) {
    for (KeyReads reads : keys) {
      if (reads.columns.sameAs(columns)) {
        return reads;
      }
    }
    KeyReads fresh = new KeyReads(columns, new HashIndex(columns.types()));
    keys.add(fresh);
    return fresh;
  }

  /** The keys that a cursor passes are read, however far it gets. */
  void addCursor(IndexColumns columns, KeyCursor cursor) {
    if (everything) {
      return;
    }
    for (IndexReads reads : indexes) {
      if (reads.isOver(columns)) {
        reads.add(cursor);
        return;
      }
    }
    indexes.add(new IndexReads(columns, cursor));
  }

  /** The rows in all of some ranges were read. */
  void addRange(TableDefinition table, List<ColumnRange> conjunction) {
    if (conjunction.isEmpty() || ranges.size() == MAX_RANGES) {
      addAll();
    } else if (!everything) {
      ranges.add(
          conjunction.stream()
              .map(range -> new Bound(table.columns().get(range.column()), range))
              .toList());
    }
  }

  /** Makes {@link #contains} include what cursors have read since its last call. */
  void refresh() {
    indexes.forEach(IndexReads::refresh);
  }

  /** Bounds its memory, so that it can outlive the transaction. */
  void seal() {
    long retained = keyCount;
    for (IndexReads reads : indexes) {
      retained += reads.seal();
    }
    if (retained > MAX_RETAINED) {
      addAll();
    }
  }

  /** Whether writes that are not applied yet end or add a row that is among what was read. */
  boolean areChangedBy(TableWriteSet writes, @Nullable TableStore store) {
    for (long[] rowIds : writes.endedRows()) {
      for (long rowId : rowIds) {
        if (store == null
            || (store.place(rowId) instanceof TableStore.Place row
                && contains(row.block(), row.offset()))) {
          return true;
        }
      }
    }
    for (long rowId : writes.standingRowIds()) {
      if (contains(writes.block(rowId), writes.offset(rowId))) {
        return true;
      }
    }
    return false;
  }

  /** Whether a row is among what was read. */
  boolean contains(RowBlock block, int offset) {
    if (everything) {
      return true;
    }
    for (KeyReads reads : keys) {
      ColumnVector[] key = reads.columns.readRow(block, offset);
      if (reads.values.find(key, 0, encoder, id -> true) != 0) {
        return true;
      }
    }
    for (IndexReads reads : indexes) {
      if (reads.contains(block, offset, encoder)) {
        return true;
      }
    }
    for (List<Bound> conjunction : ranges) {
      if (conjunction.stream().allMatch(bound -> within(bound, block, offset))) {
        return true;
      }
    }
    return false;
  }

  private static ColumnVector value(RowBlock block, int offset, int columnId, DataType type) {
    return block.values(columnId, type, new int[] {offset}, 1);
  }

  private static boolean within(Bound bound, RowBlock block, int offset) {
    ColumnVector value = value(block, offset, bound.column.id(), bound.column.type());
    Object key = BoundOrder.bound(value, 0);
    return new ZoneMap(BoundOrder.of(value.type()), value.isNull(0) ? 1 : 0, key, key)
        .mayMatch(bound.range, 1);
  }
}
