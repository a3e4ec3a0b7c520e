package io.phenixdb.storage.table.search;

import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.catalog.VectorIndexDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.VectorColumn;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.engine.spi.DerivedIndex;
import io.phenixdb.storage.engine.spi.RowFeed;
import io.phenixdb.storage.engine.spi.StoredRows;
import io.phenixdb.storage.index.key.DerivedIndexInfo;
import io.phenixdb.storage.index.vector.StructureReader;
import io.phenixdb.storage.index.vector.StructureWriter;
import io.phenixdb.storage.index.vector.TableVectors;
import io.phenixdb.storage.index.vector.VectorIndex;
import io.phenixdb.storage.index.vector.VectorIndexStatus;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * A vector index that follows one VECTOR column of a table; rows without a vector are not in it.
 * Thread-safety is the index's: one committer, one background thread, any number of searches.
 */
final class VectorIndexMaintainer implements DerivedIndex {
  private static final int MAX_KIND_BYTES = 1 << 16;

  private final long tableId;
  private final int column;
  private final ColumnDefinition indexed;
  private final int targetAccuracyPercent;
  private final VectorIndex index;

  private @Nullable StoredRows storedRows;

  /** Rows in the COLD tier when the index was last told of them. Background thread only. */
  private long coldRows;

  /** What must be the same for a saved structure to fit. */
  private final byte[] kind;

  VectorIndexMaintainer(
      VectorIndexDefinition definition, TableDefinition table, VectorIndex index) {
    this.indexed = table.columns().get(definition.column());
    this.kind =
        (definition.method()
                + " "
                + index.distance()
                + " "
                + index.dimension()
                + " "
                + new TreeMap<>(definition.options()))
            .getBytes(StandardCharsets.UTF_8);
    this.tableId = definition.tableId();
    this.column = definition.column();
    this.targetAccuracyPercent = definition.targetAccuracyPercent();
    this.index = index;
  }

  /** The index. */
  VectorIndex index() {
    return index;
  }

  @Override
  public Set<Long> tableIds() {
    return Set.of(tableId);
  }

  @Override
  public void load(Runnable rows) {
    index.load(rows);
  }

  @Override
  public void rowsCommitted(long changedTableId, long[] rowIds, Batch rows) {
    if (changedTableId != tableId) {
      return;
    }
    VectorColumn vectors = (VectorColumn) rows.column(column);
    if (vectors.nulls() == null) {
      index.add(rowIds, vectors.values(), rows.size());
      return;
    }
    int dimension = vectors.dimension();
    long[] presentIds = new long[rows.size()];
    float[] present = new float[Math.multiplyExact(rows.size(), dimension)];
    int count = 0;
    for (int row = 0; row < rows.size(); row++) {
      if (!vectors.isNull(row)) {
        System.arraycopy(vectors.values(), row * dimension, present, count * dimension, dimension);
        presentIds[count++] = rowIds[row];
      }
    }
    if (count > 0) {
      index.add(Arrays.copyOf(presentIds, count), present, count);
    }
  }

  @Override
  public void rowsPurged(long changedTableId, long[] rowIds, int count) {
    if (changedTableId == tableId) {
      for (int i = 0; i < count; i++) {
        index.remove(rowIds[i]);
      }
    }
  }

  @Override
  public void maintain() {
    index.maintain();
  }

  @Override
  public long addedSinceTraining() {
    return index.addedSinceTraining();
  }

  @Override
  public void retrain() {
    index.retrain();
  }

  @Override
  public void follow(StoredRows rows) {
    storedRows = rows;
    long cold = rows.coldRows(tableId);
    if (cold != coldRows) {
      coldRows = cold;
      index.follow(new Stored(rows, rowId -> true));
    }
  }

  /** The table's vectors, as far as their rows pass a test. */
  private final class Stored implements TableVectors {
    private final StoredRows rows;
    private final LongPredicate present;

    Stored(StoredRows rows, LongPredicate present) {
      this.rows = rows;
      this.present = present;
    }

    @Override
    public boolean isCold(long rowId) {
      return present.test(rowId) && rows.tier(tableId, rowId) == Tier.COLD;
    }

    @Override
    public boolean read(long rowId, float[] out, int offset) {
      return rows.readVector(tableId, rowId, indexed.id(), indexed.type(), out, offset);
    }
  }

  @Override
  public boolean reads(long readTableId, int readColumn) {
    return readTableId == tableId && readColumn == column;
  }

  @Override
  public long unsavedChanges() {
    return index.structureChanges();
  }

  @Override
  public long savedEntries() {
    return index.status(targetAccuracyPercent).inStructure();
  }

  @Override
  public void save(StructureWriter out) throws IOException {
    out.writeInt(kind.length);
    out.writeBytes(kind, kind.length);
    index.save(out);
  }

  @Override
  public void restore(StructureReader saved, RowFeed rows) {
    byte[] savedKind = new byte[saved.readInt(0, MAX_KIND_BYTES)];
    saved.readBytes(savedKind, savedKind.length);
    if (!Arrays.equals(kind, savedKind)) {
      index.load(rows::all);
      throw saved.damaged("it holds an index of another kind");
    }
    StoredRows stored = storedRows;
    if (stored == null || coldRows == 0 || !index.restoresColdRows()) {
      index.restore(saved, rows::all);
      return;
    }
    // Cold rows that have ended since are still there: the index must not take them up again.
    RowIdSet standing = rows.standing(tableId, Long.MAX_VALUE);
    Stored vectors = new Stored(stored, standing::accepts);
    index.follow(vectors);
    index.restore(saved, rows::allButCold);
    standing.forEach(rowId -> {
      if (!index.holds(rowId) && vectors.isCold(rowId)) {
        add(rowId, vectors); // it came after the index was saved, or has no vector
      }
    });
    index.follow(new Stored(stored, rowId -> true));
  }

  private void add(long rowId, TableVectors vectors) {
    float[] vector = new float[index.dimension()];
    if (vectors.read(rowId, vector, 0)) {
      index.add(new long[] {rowId}, vector, 1);
    }
  }

  @Override
  public long memoryBytes() {
    return index.memoryBytes();
  }

  @Override
  public DerivedIndexInfo info() {
    VectorIndexStatus status = index.status(targetAccuracyPercent);
    return new DerivedIndexInfo(
        index.size(),
        index.memoryBytes(),
        status.state().name().toLowerCase(Locale.ROOT),
        status,
        index.accelerator().status());
  }

  @Override
  public void close() {
    index.close();
  }
}
