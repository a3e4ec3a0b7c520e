package io.phenixdb.storage.shard;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.Distribution;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.VectorCells;
import io.phenixdb.storage.column.batch.VectorColumn;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.read.ScanRequest;
import io.phenixdb.storage.engine.read.TableReader;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Trains the cells of tables when they are missing or out of date. Guarded by the rebalancer. */
final class CellUpkeep {
  /** Cells are trained again when the table has grown by this factor. */
  private static final int RETRAINING_GROWTH = 4;

  /** The size at which each table had too few vectors that are not NULL. */
  private final Map<Long, Long> untrainable = new HashMap<>();

  /** The distribution with new cells, or null if it needs none or cannot have any yet. */
  @Nullable Distribution retrained(Transaction transaction, Distribution distribution) {
    Catalog catalog = transaction.catalog();
    TableDefinition table = requireNonNull(catalog.table(distribution.tableId()));
    int column = distribution.ordinals(table)[0];
    int shards = catalog.sharding().groups().owners().length;
    boolean normalized =
        catalog.vectorIndexesOf(table.id()).stream()
            .anyMatch(index ->
                index.column() == column && VectorCells.needsNormalizing(index.distance()));
    TableReader reader = transaction.read(table);
    long rows = reader.estimatedRows();
    String reason = reason(distribution.cells(), shards, normalized, rows);
    if (reason == null
        || rows
            < Math.max(
                CellTraining.minRows(shards), 2 * untrainable.getOrDefault(table.id(), 0L))) {
      return null;
    }
    CellTraining training =
        new CellTraining(table.columns().get(column).type().precision(), shards, normalized, rows);
    Batches.forEach(
        reader, ScanRequest.of(column), batch -> training.add((VectorColumn) batch.column(0)));
    VectorCells cells = training.train(rows);
    if (cells == null) {
      untrainable.put(table.id(), rows);
      return null;
    }
    return distribution.with(cells).movingFor(reason);
  }

  private static @Nullable String reason(
      @Nullable VectorCells cells, int shards, boolean normalized, long rows) {
    if (cells == null) {
      return "the similarity cells were trained";
    } else if (cells.recallPermille().size() != shards) {
      return "the similarity cells were trained for %s shards"
          .formatted(shards > cells.recallPermille().size() ? "more" : "fewer");
    } else if (cells.normalized() != normalized) {
      return "the similarity cells were trained for the metric of the vector index";
    }
    return rows >= RETRAINING_GROWTH * cells.trainedRows()
        ? "the similarity cells were trained again, since the table has grown"
        : null;
  }
}
