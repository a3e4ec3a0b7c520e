package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.engine.read.OwnRowIndex;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.engine.read.UncommittedRows;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Gives an {@link OwnRowIndex} each of a transaction's rows once. Confined to the transaction's
 * thread.
 */
final class OwnRowFeed {
  private final OwnRowIndex index;
  private final CatalogVersion catalog;
  private final Map<Long, Progress> tables = new HashMap<>();

  /** How far the rows of one table were given. */
  private static final class Progress {
    final TableWriteSet rows;

    /** Rows that were deleted when their turn came. A rollback can restore them. */
    final BitSet skipped = new BitSet();

    int nextOrdinal;
    long reopenings;

    Progress(TableWriteSet rows) {
      this.rows = rows;
    }

    /** The ids of the standing rows that were not given yet. */
    long[] takeNew() {
      IntStream restored =
          reopenings == rows.reopenings() ? IntStream.empty() : ((BitSet) skipped.clone()).stream();
      LongStream.Builder ids = LongStream.builder();
      IntStream.concat(restored, IntStream.range(nextOrdinal, rows.ordinals()))
          .forEach(ordinal -> {
            boolean stands = rows.standing(ordinal);
            skipped.set(ordinal, !stands);
            if (stands) {
              ids.add(TableWriteSet.rowId(ordinal));
            }
          });
      nextOrdinal = rows.ordinals();
      reopenings = rows.reopenings();
      return ids.build().toArray();
    }
  }

  OwnRowFeed(OwnRowIndex index, WriteSet writes) {
    this.index = index;
    this.catalog = writes.catalog();
  }

  OwnRowIndex index() {
    return index;
  }

  /** False once the catalog has changed, or a rollback has discarded the write set of a table. */
  @SuppressWarnings("ReferenceEquality")
  boolean follows(WriteSet writes) {
    return catalog == writes.catalog()
        && tables.values().stream().allMatch(each -> writes.find(each.rows.tableId()) == each.rows);
  }

  /** Gives the index the rows of a table that it lacks. If this fails, the feed must be dropped. */
  void catchUp(TableWriteSet rows, TableReader reader) {
    long[] rowIds = tables.computeIfAbsent(rows.tableId(), _ -> new Progress(rows)).takeNew();
    for (int from = 0; from < rowIds.length; from += Batch.TARGET_ROWS) {
      long[] part =
          Arrays.copyOfRange(rowIds, from, Math.min(rowIds.length, from + Batch.TARGET_ROWS));
      index.add(rows.tableId(), UncommittedRows.of(reader, part));
    }
  }
}
