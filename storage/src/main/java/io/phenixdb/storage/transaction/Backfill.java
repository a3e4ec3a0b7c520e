package io.phenixdb.storage.transaction;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.batch.Batch;
import io.phenixdb.storage.batch.ColumnVector;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.effects.ColumnPatch;
import io.phenixdb.storage.engine.SchemaChange;
import io.phenixdb.storage.state.RowProgress;
import io.phenixdb.storage.state.Watermark;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Runs a {@link SchemaChange.RowPass} over the rows that it has not seen, and stores the new
 * columns that it computes. Confined to the transaction's thread.
 */
final class Backfill {
  private final EngineTransaction transaction;
  private final TableDefinition table;
  private final List<ColumnDefinition> filled;
  private final SchemaChange.RowPass pass;
  private final PatchWriter patches;

  /** The first run includes the transaction's own rows, whose ids are negative. */
  private long nextRowId = Long.MIN_VALUE;

  Backfill(
      EngineTransaction transaction,
      TableDefinition table,
      List<ColumnDefinition> filled,
      SchemaChange.RowPass pass) {
    this.transaction = transaction;
    this.table = table;
    this.filled = filled;
    this.pass = pass;
    this.patches = new PatchWriter(transaction);
  }

  /**
   * Processes the new rows that the transaction's snapshot sees.
   *
   * @param reached a watermark that is not later than that snapshot
   */
  void run(Watermark reached, RowProgress progress) {
    // The pass ends under a lock, so what it reads is no part of a serializable read set.
    TableReads earlier = transaction.reads().remove(table.id());
    try {
      pass.run(
          nextRowId,
          (rowIds, rows) -> {
            if (!filled.isEmpty()) {
              store(rowIds, rows);
              progress.read(rows.size());
            }
          });
    } finally {
      transaction.reads().compute(table.id(), (_, _) -> earlier);
    }
    patches.flush();
    progress.read(0);
    nextRowId = Math.max(nextRowId, reached.below(table.id()));
  }

  /** Splits rows into runs of own ones, and of committed ones with ascending ids. */
  private void store(long[] rowIds, Batch rows) {
    for (int from = 0, to = 1; from < rowIds.length; from = to++) {
      boolean own = rowIds[from] < 0;
      while (to < rowIds.length && (own ? rowIds[to] < 0 : rowIds[to] > rowIds[to - 1])) {
        to++;
      }
      long[] ids = Arrays.copyOfRange(rowIds, from, to);
      Batch run =
          ids.length == rows.size()
              ? rows
              : rows.select(IntStream.range(from, to).toArray(), ids.length);
      if (own) {
        var _ = transaction.update(table, ids, run, new BitSet()); // New keys are validated later.
      } else {
        patch(ids, run);
      }
    }
  }

  private void patch(long[] rowIds, Batch rows) {
    TableDefinition committed = requireNonNull(transaction.committedCatalog().table(table.id()));
    for (ColumnDefinition column : filled) {
      ColumnVector values = rows.column(table.ordinalOf(column.id()));
      RowChecks.check(table, column, values);
      patches.add(ColumnPatch.of(committed, column.id(), rowIds, values));
    }
    nextRowId = Math.max(nextRowId, rowIds[rowIds.length - 1] + 1);
  }
}
