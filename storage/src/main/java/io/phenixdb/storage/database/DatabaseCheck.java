package io.phenixdb.storage.database;

import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TextIndexDefinition;
import io.phenixdb.storage.catalog.VectorIndexDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.engine.read.ScanRequest;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.report.CheckReport;
import io.phenixdb.storage.engine.spi.DerivedIndex;
import io.phenixdb.storage.engine.spi.RowComparison;
import io.phenixdb.storage.engine.spi.RowPredicate;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.index.key.KeyDigest;
import io.phenixdb.storage.index.key.KeyEncoder;
import io.phenixdb.storage.table.ColumnSelection;
import io.phenixdb.storage.table.IndexColumns;
import io.phenixdb.storage.table.StoredIndex;
import io.phenixdb.storage.table.TableScan;
import io.phenixdb.storage.table.TableStore;
import io.phenixdb.storage.table.segment.Segment;
import io.phenixdb.storage.table.state.DatabaseState;
import io.phenixdb.storage.table.state.SnapshotRegistry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * Verifies a database under one snapshot: every block of every segment, every visible row by every
 * key index, the uniqueness of every key, the number of visible rows, the size of every vector
 * index, every word of every full-text index, and every vertex and edge of every graph. Confined to
 * one thread.
 */
final class DatabaseCheck {
  private final DatabaseState state;
  private final SegmentStores depot;
  private final List<String> problems = new ArrayList<>();
  private long blocks;
  private long rows;
  private long entries;

  DatabaseCheck(DatabaseState state, SegmentStores depot) {
    this.state = state;
    this.depot = depot;
  }

  CheckReport run(SnapshotRegistry.Pin pin, CatalogVersion catalog) {
    for (TableDefinition table : catalog.storedTables()) {
      TableStore store = state.table(table.id());
      if (store != null) {
        checkSegments(store);
        checkRows(store, table, pin.snapshot());
      }
    }
    for (VectorIndexDefinition index : catalog.vectorIndexes().values()) {
      TableDefinition table = Objects.requireNonNull(catalog.table(index.tableId()));
      checkSize(
          index.id(), "vector index " + index.name(), countVectors(table, index, pin.snapshot()));
    }
    for (TextIndexDefinition index : catalog.textIndexes().values()) {
      compare(index.id(), "full-text index " + index.name(), catalog, pin.snapshot());
    }
    for (PropertyGraphDefinition graph : catalog.indexedGraphs()) {
      compare(graph.id(), "property graph " + graph.name(), catalog, pin.snapshot());
    }
    return new CheckReport(blocks, rows, entries, problems);
  }

  private void checkSegments(TableStore store) {
    for (Segment segment : store.segments()) {
      try {
        verifyFile(segment);
        blocks += segment.verify();
      } catch (DatabaseException e) {
        problems.add(e.getMessage());
      }
    }
  }

  private void verifyFile(Segment segment) {
    try {
      depot.verify(segment);
    } catch (DatabaseException e) {
      segment.repair(e);
      depot.verify(segment);
    }
  }

  private void checkRows(TableStore store, TableDefinition table, long snapshot) {
    int width = table.columns().size();
    int[] columns = new int[width + 1];
    for (int i = 0; i < width; i++) {
      columns[i] = i;
    }
    columns[width] = ScanRequest.ROW_ID;

    List<StoredIndex> indexes = store.keys().all();
    List<KeyDigest> digests = indexes.stream().map(index -> index.index().digest()).toList();
    DuplicateKeys duplicates = new DuplicateKeys(store, table, snapshot);
    long visible = 0;
    try (BatchCursor cursor = scan(store, table, columns, snapshot)) {
      for (Batch batch = cursor.next(); batch != null; batch = cursor.next()) {
        visible += batch.size();
        for (int i = 0; i < digests.size(); i++) {
          expect(table, indexes.get(i).columns(), batch, digests.get(i));
        }
        duplicates.add(batch);
      }
    } catch (DatabaseException e) {
      problems.add(e.getMessage());
      return;
    }
    rows += visible;
    problems.addAll(duplicates.problems());
    for (int i = 0; i < digests.size(); i++) {
      StoredIndex index = indexes.get(i);
      if (!digests.get(i).matches(rowId -> store.visible(rowId, snapshot))) {
        problems.add(
            "the index over the columns "
                + java.util.Arrays.toString(index.columns().ids())
                + " of table "
                + table.name()
                + " has other rows or keys than the table; close the database, delete its folder"
                + " keys, if there is one, and open it again: then it is rebuilt");
      }
    }
    long counted = store.liveRowsAt(snapshot).orElse(visible);
    if (visible != counted) {
      problems.add(
          "table " + table.name() + " has " + visible + " visible rows, but counts " + counted);
    }
  }

  private static TableScan scan(
      TableStore store, TableDefinition table, int[] columns, long snapshot) {
    return new TableScan(
        store,
        table,
        ColumnSelection.of(table, columns),
        snapshot,
        null,
        ScanRequest.of(columns),
        new ScanStatistics());
  }

  /** Tells a digest the keys of a batch, whose columns are the table's and the row id. */
  private void expect(TableDefinition table, IndexColumns columns, Batch batch, KeyDigest digest) {
    ColumnVector[] all = new ColumnVector[table.columns().size()];
    Arrays.setAll(all, batch::column);
    ColumnVector[] key = columns.pick(table.columnIds(), all, batch.size());
    LongColumn rowIds = (LongColumn) batch.column(batch.width() - 1);
    KeyEncoder encoder = new KeyEncoder();
    for (int row = 0; row < batch.size(); row++) {
      for (int i = columns.keyCount(key, row) - 1; i >= 0; i--) {
        digest.expect(columns.encode(key, row, i, encoder), rowIds.get(row));
      }
      if (encoder.encode(columns.types(), key, row)) {
        digest.expectHashed(key, row, encoder, rowIds.get(row));
      }
    }
    entries += batch.size();
  }

  private long countVectors(TableDefinition table, VectorIndexDefinition index, long snapshot) {
    TableStore store = state.table(table.id());
    if (store == null) {
      return 0;
    }
    long count = 0;
    RowPredicate predicate = RowPredicate.of(index.predicate());
    int[] wanted = index.readColumns().stream().mapToInt(Integer::intValue).toArray();
    int[] keys = IntStream.range(1, wanted.length).toArray();
    try (BatchCursor cursor = scan(store, table, wanted, snapshot)) {
      for (Batch batch = cursor.next(); batch != null; batch = cursor.next()) {
        int[] positions = IntStream.range(0, batch.size()).toArray();
        int selected =
            predicate == null ? batch.size() : predicate.select(batch.project(keys), positions);
        ColumnVector vectors = batch.column(0);
        count += Arrays.stream(positions, 0, selected).filter(row -> !vectors.isNull(row)).count();
      }
    } catch (DatabaseException e) {
      problems.add(e.getMessage());
    }
    return count;
  }

  /** Gives an index every visible row of its tables to compare itself with. */
  private void compare(long objectId, String name, CatalogVersion catalog, long snapshot) {
    DerivedIndex index = state.followers().find(objectId);
    RowComparison comparison = index == null ? null : index.comparison();
    if (index == null || comparison == null) {
      problems.add(name + " is not built");
      return;
    }
    for (long tableId : index.tableIds()) {
      TableStore store = state.table(tableId);
      TableDefinition table = Objects.requireNonNull(catalog.table(tableId));
      if (store == null) {
        continue;
      }
      int width = table.columns().size();
      int[] columns = new int[width + 1];
      Arrays.setAll(columns, i -> i < width ? i : ScanRequest.ROW_ID);
      try (BatchCursor cursor = scan(store, table, columns, snapshot)) {
        for (Batch batch = cursor.next(); batch != null; batch = cursor.next()) {
          long[] rowIds = ((LongColumn) batch.column(width)).values();
          RowPredicate.pass(
              index.predicate(), rowIds, batch, (ids, some) -> comparison.add(tableId, ids, some));
        }
      } catch (DatabaseException e) {
        problems.add(e.getMessage());
        return;
      }
    }
    entries += index.info().entries();
    comparison.problems().forEach(problem -> problems.add(name + ": " + problem));
  }

  private void checkSize(long objectId, String name, long visible) {
    DerivedIndex index = state.followers().find(objectId);
    if (index == null) {
      problems.add(name + " is not built");
      return;
    }
    entries += index.info().entries();
    if (index.info().entries() < visible) {
      problems.add(
          name + " has " + index.info().entries() + " entries for " + visible + " visible rows");
    }
  }
}
