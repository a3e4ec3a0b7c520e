package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.engine.SchemaChange;
import io.phenixdb.storage.engine.read.ShardRowIds;
import io.phenixdb.storage.log.effects.PendingColumn;
import io.phenixdb.storage.table.state.RowProgress;
import io.phenixdb.storage.table.state.Watermark;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Runs a {@link SchemaChange.RowPass} over the rows that it has not seen, and stores the new
 * columns that it computes. Confined to the transaction's thread.
 */
final class Backfill {
  private final ChangeScope scope;
  private final List<ChangePart> parts;
  private final TableDefinition table;
  private final List<ColumnDefinition> filled;
  private final SchemaChange.RowPass pass;

  /** By shard. They are 0 for the first run, which includes the transaction's own rows. */
  private final long[] nextRowIds;

  Backfill(
      ChangeScope scope,
      List<ChangePart> parts,
      TableDefinition table,
      List<ColumnDefinition> filled,
      SchemaChange.RowPass pass) {
    this.scope = scope;
    this.parts = parts;
    this.table = table;
    this.filled = filled;
    this.pass = pass;
    this.nextRowIds = new long[parts.size()];
  }

  /** Processes the new rows that the transaction's snapshot sees. */
  void run(RowProgress progress) {
    for (int shard = 0; shard < parts.size(); shard++) {
      parts.get(shard).beginPass(table.id(), nextRowIds[shard]);
      advance(shard, 1);
    }
    try {
      pass.run((rowIds, rows) -> {
        if (!filled.isEmpty()) {
          store(rowIds, rows, progress);
        }
      });
    } finally {
      parts.forEach(part -> part.endPass(table.id()));
    }
    parts.forEach(ChangePart::flushPatches);
    progress.read(0);
  }

  /** Notes that the last run has seen all rows below the watermark of each shard. */
  void continueAt(List<Watermark> reached) {
    for (int shard = 0; shard < parts.size(); shard++) {
      advance(shard, reached.get(shard).below(table.id()));
    }
  }

  private void advance(int shard, long rowId) {
    nextRowIds[shard] = Math.max(nextRowIds[shard], rowId);
  }

  /** Splits rows into runs of own ones, and of committed ones of one shard. */
  private void store(long[] rowIds, Batch rows, RowProgress progress) {
    for (int from = 0, to = 1; from < rowIds.length; from = to++) {
      boolean own = rowIds[from] < 0;
      int shard = ShardRowIds.shard(rowIds[from]);
      while (to < rowIds.length
          && (own
              ? rowIds[to] < 0
              : rowIds[to] > rowIds[to - 1] && ShardRowIds.shard(rowIds[to]) == shard)) {
        to++;
      }
      long[] ids = Arrays.copyOfRange(rowIds, from, to);
      Batch run =
          ids.length == rows.size()
              ? rows
              : rows.select(IntStream.range(from, to).toArray(), ids.length);
      if (own) {
        var _ =
            scope
                .transaction()
                .update(table, ids, run, new BitSet()); // New keys are validated later.
        progress.read(ids.length);
      } else {
        Arrays.setAll(ids, row -> ShardRowIds.local(ids[row]));
        patch(shard, ids, run);
        Map<Integer, long[]> copies = scope.copiesOf(table, ids);
        copies.forEach((other, copied) -> patchUnordered(other, copied, run));
        progress.read(ids.length * (1L + copies.size()));
      }
    }
  }

  private void patchUnordered(int shard, long[] rowIds, Batch rows) {
    int[] order =
        IntStream.range(0, rowIds.length)
            .boxed()
            .sorted(Comparator.comparingLong(row -> rowIds[row]))
            .mapToInt(row -> row)
            .toArray();
    patch(shard, Arrays.stream(rowIds).sorted().toArray(), rows.select(order, order.length));
  }

  private void patch(int shard, long[] rowIds, Batch rows) {
    for (ColumnDefinition column : filled) {
      ColumnVector values = rows.column(table.ordinalOf(column.id()));
      RowChecks.check(table, column, values);
      parts.get(shard).patch(table.id(), PendingColumn.of(column), rowIds, values);
    }
    advance(shard, rowIds[rowIds.length - 1] + 1);
  }
}
