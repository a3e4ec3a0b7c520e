package io.phenixdb.storage.table.search;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.VectorIndexDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.VectorColumn;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.engine.spi.DerivedIndex;
import io.phenixdb.storage.engine.spi.RowFeed;
import io.phenixdb.storage.engine.spi.RowPredicate;
import io.phenixdb.storage.engine.spi.StoredRows;
import io.phenixdb.storage.index.key.DerivedIndexInfo;
import io.phenixdb.storage.index.vector.StructureReader;
import io.phenixdb.storage.index.vector.StructureWriter;
import io.phenixdb.storage.index.vector.VectorIndex;
import io.phenixdb.storage.index.vector.VectorIndexStatus;
import io.phenixdb.storage.index.vector.VectorStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * A vector index that follows one VECTOR column of a table; rows without a vector are not in it.
 * Thread-safety is the index's: one committer, one background thread, any number of searches.
 */
final class VectorIndexMaintainer implements DerivedIndex {
  private static final int MAX_KIND_BYTES = 1 << 16;

  /** Starts the description in a file. Version 1 has no such prefix. */
  private static final String VERSION_3 = "vectors 3 ";

  private static final String VERSION_2 = "vectors 2 ";

  private final long tableId;
  private final @Nullable RowPredicate predicate;
  private final int column;
  private final TableDefinition table;
  private final int targetAccuracyPercent;
  private final VectorIndex index;
  private final RecallMonitor monitor;

  private final RowVersions versions = new RowVersions();

  /** Changes that the file lacks and that the index does not count. */
  private final LongAdder ownChanges = new LongAdder();

  /** Behind the last row that was given to it. */
  private volatile long nextRowId = 1;

  /** What must be the same for a saved structure to fit. */
  private final String kind;

  private final VectorIndexDefinition.Method method;

  VectorIndexMaintainer(
      VectorIndexDefinition definition,
      TableDefinition table,
      VectorIndex index,
      CheckBudget checks) {
    this.table = table;
    this.method = definition.method();
    this.kind =
        method
            + " "
            + index.distance()
            + " "
            + index.dimension()
            + " "
            + new TreeMap<>(definition.options());
    this.tableId = definition.tableId();
    this.column = definition.column();
    this.predicate = RowPredicate.of(definition.predicate());
    this.targetAccuracyPercent = definition.targetAccuracyPercent();
    this.index = index;
    this.monitor = new RecallMonitor(index, versions, definition, checks);
  }

  RecallMonitor monitor() {
    return monitor;
  }

  RowVersions versions() {
    return versions;
  }

  /** The index, whose row ids are the keys of {@link #versions}. */
  VectorIndex index() {
    return index;
  }

  @Override
  public Set<Long> tableIds() {
    return Set.of(tableId);
  }

  @Override
  public @Nullable RowPredicate predicate() {
    return predicate;
  }

  @Override
  public void load(Runnable rows) {
    index.load(rows);
  }

  @Override
  public void rowsCommitted(long changedTableId, long[] rowIds, Batch rows) {
    if (changedTableId == tableId) {
      add(rowIds, rows, null);
    }
  }

  @Override
  public BiConsumer<long[], Batch> replacing(long changedTableId, Iterable<long[]> ended) {
    LongStream.Builder held = LongStream.builder();
    for (long[] rowIds : ended) {
      Arrays.stream(rowIds)
          .map(versions::key)
          .filter(key -> index.store().find(key) >= 0)
          .forEach(held);
    }
    long[] keys = held.build().toArray();
    EndedVectors reusable = keys.length == 0 ? null : new EndedVectors(index.store(), keys);
    return (rowIds, rows) -> add(rowIds, rows, reusable);
  }

  private void add(long[] rowIds, Batch rows, @Nullable EndedVectors reusable) {
    VectorColumn vectors = (VectorColumn) rows.column(column);
    int[] positions = new int[rows.size()];
    long[] added = new long[rows.size()];
    long end = nextRowId;
    int count = 0;
    for (int row = 0; row < rows.size(); row++) {
      end = Math.max(end, rowIds[row] + 1);
      if (vectors.isNull(row)) {
        continue;
      }
      long key =
          reusable == null
              ? RowVersions.NONE
              : reusable.take(vectors.values(), row * vectors.dimension());
      if (key != RowVersions.NONE && versions.add(key, rowIds[row])) {
        ownChanges.increment();
      } else {
        positions[count] = row;
        added[count++] = rowIds[row];
      }
    }
    if (count > 0) {
      index.add(
          added,
          (count == rows.size() ? vectors : vectors.gather(positions, count)).values(),
          count);
    }
    nextRowId = end;
  }

  @Override
  public void rowsPurged(long changedTableId, long[] rowIds, int count) {
    if (changedTableId == tableId) {
      for (int i = 0; i < count; i++) {
        long key = versions.purge(rowIds[i]);
        if (key != RowVersions.NONE) {
          index.remove(key);
        }
      }
    }
  }

  @Override
  public void maintain() {
    index.maintain();
    monitor.check();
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
    index.store().readFrom(versions.byKey(rows.vectors(table, column)));
  }

  @Override
  public boolean reads(long readTableId, int readColumn) {
    return readTableId == tableId && readColumn == column;
  }

  @Override
  public long unsavedChanges() {
    long changes = index.structureChanges();
    return changes == 0 ? 0 : changes + ownChanges.sum();
  }

  @Override
  public long savedEntries() {
    return index.status(targetAccuracyPercent).inStructure();
  }

  @Override
  public void save(StructureWriter out) throws IOException {
    byte[] description = (VERSION_3 + kind).getBytes(StandardCharsets.UTF_8);
    out.writeInt(description.length);
    out.writeBytes(description, description.length);
    // The limit comes first: what is written after it holds at least the rows before it.
    long limit = nextRowId;
    out.writeLong(limit);
    SavedEntries.write(out, index.store(), versions, limit);
    index.save(out);
  }

  @Override
  public void restore(StructureReader saved, RowFeed rows) {
    byte[] bytes = new byte[saved.readInt(0, MAX_KIND_BYTES)];
    saved.readBytes(bytes, bytes.length);
    String description = new String(bytes, StandardCharsets.UTF_8);
    boolean current = description.equals(VERSION_3 + kind);
    if (current || description.equals(VERSION_2 + kind)) {
      long limit = saved.readLong();
      RowIdSet standing = rows.standing(tableId, limit);
      // Not the limit itself: a replica may have yet to apply some rows before that.
      LongSummaryStatistics rowIds = new LongSummaryStatistics();
      standing.forEach(rowIds);
      nextRowId = Math.max(0, rowIds.getMax()) + 1;
      SavedEntries.read(saved, index.store(), versions, standing);
      Runnable newer = () -> rows.from(tableId, limit);
      if (current) {
        index.restore(saved, newer);
      } else {
        index.restoreVersion2(saved, newer);
      }
    } else if (description.equals(kind)) {
      restoreVersion1(saved, rows);
      ownChanges.add(index.size());
    } else {
      throw saved.damaged("it holds an index of another kind");
    }
  }

  private void restoreVersion1(StructureReader saved, RowFeed rows) {
    if (method == VectorIndexDefinition.Method.HNSW) {
      index.load(rows::all);
      index.importGraph(saved);
      return;
    }
    RowIdSet standing = rows.standing(tableId, Long.MAX_VALUE);
    index.importTree(saved, standing);
    VectorStore store = index.store();
    float[] vector = new float[index.dimension()];
    index.load(() ->
        standing.forEach(rowId -> {
          nextRowId = rowId + 1;
          if (store.find(rowId) < 0 && store.vectors().read(rowId, vector, 0)) {
            index.add(new long[] {rowId}, vector, 1);
          }
        }));
  }

  @Override
  public long memoryBytes() {
    return index.memoryBytes() + versions.memoryBytes();
  }

  @Override
  public DerivedIndexInfo info() {
    VectorIndexStatus status = index.status(targetAccuracyPercent);
    return new DerivedIndexInfo(
        index.size(),
        memoryBytes(),
        status.state().name().toLowerCase(Locale.ROOT),
        status.withSearches(monitor.recall()),
        index.accelerator().status(),
        0);
  }

  @Override
  public void close() {
    index.close();
  }
}
