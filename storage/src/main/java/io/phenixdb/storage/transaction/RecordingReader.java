package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.LookupIndex;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.read.PathRequest;
import io.phenixdb.storage.engine.read.ScanRequest;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.engine.report.TierUsage;
import io.phenixdb.storage.index.key.KeyCursor;
import io.phenixdb.storage.index.key.KeyRange;
import io.phenixdb.storage.table.IndexColumns;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A table under a serializable transaction: notes what is read. Rows that are fetched were found by
 * a key or a scan before; whatever else may depend on others' changes counts as all of the table.
 */
final class RecordingReader implements TableReader {
  private final TransactionReader reader;
  private final TableReads reads;

  RecordingReader(TransactionReader reader, TableReads reads) {
    this.reader = reader;
    this.reads = reads;
  }

  @Override
  public TableDefinition table() {
    return reader.table();
  }

  @Override
  public BatchCursor scan(ScanRequest request, ScanStatistics statistics) {
    if (request.maxBlocks() == ScanRequest.ALL_BLOCKS) {
      reads.addRange(table(), request.ranges());
    } else {
      reads.addAll();
    }
    return reader.scan(request, statistics);
  }

  @Override
  public void lookup(int key, Batch keys, long[] rowIds) {
    ColumnVector[] columns = TransactionReader.columns(keys);
    for (int row = 0; row < keys.size(); row++) {
      reads.addKey(reader.probe(key).columns, columns, row);
    }
    reader.lookup(key, keys, rowIds);
  }

  @Override
  public long lookupLong(int key, long value) {
    IndexColumns columns = reader.probe(key).columns;
    DataType type = columns.types().getFirst();
    ColumnVector[] column = {new LongColumn(type, new long[] {value}, null, 1)};
    reads.addKey(columns, column, 0);
    return reader.lookupLong(key, value);
  }

  @Override
  public long[] lookupAll(LookupIndex index, Batch keys, int row) {
    reads.addKey(reader.probe(index).columns, TransactionReader.columns(keys), row);
    return reader.lookupAll(index, keys, row);
  }

  @Override
  public KeyCursor scanIndex(LookupIndex index, List<KeyRange> ranges, boolean descending) {
    KeyCursor cursor = reader.scanIndex(index, ranges, descending);
    reads.addCursor(reader.probe(index).columns, cursor);
    return cursor;
  }

  @Override
  public long estimatedRows(LookupIndex index, List<KeyRange> ranges) {
    return reader.estimatedRows(index, ranges);
  }

  @Override
  public Batch fetch(long[] rowIds, int count, int[] columns, ScanStatistics statistics) {
    return reader.fetch(rowIds, count, columns, statistics);
  }

  @Override
  public int @Nullable [] rowSizes(
      long[] rowIds, int count, int[] columns, ScanStatistics statistics) {
    return reader.rowSizes(rowIds, count, columns, statistics);
  }

  @Override
  public Batch peek(long[] rowIds, int count, int[] columns, ScanStatistics statistics) {
    return reader.peek(rowIds, count, columns, statistics);
  }

  @Override
  public Batch peekPaths(
      long[] rowIds, int[] columns, List<PathRequest> paths, ScanStatistics statistics) {
    return reader.peekPaths(rowIds, columns, paths, statistics);
  }

  @Override
  public boolean sharesValues() {
    return reader.sharesValues();
  }

  @Override
  public Batch peekDeferred(long[] rowIds, int[] columns) {
    return reader.peekDeferred(rowIds, columns);
  }

  @Override
  public boolean visible(long rowId) {
    reads.addAll();
    return reader.visible(rowId);
  }

  @Override
  public long version() {
    reads.addAll();
    return reader.version();
  }

  @Override
  public boolean isSince(long version) {
    reads.addAll();
    return reader.isSince(version);
  }

  @Override
  public long[] keptSince(long[] rowIds, long timestamp) {
    return reader.keptSince(rowIds, timestamp);
  }

  @Override
  public Tier tier(long rowId) {
    return reader.tier(rowId);
  }

  @Override
  public long estimatedRows() {
    return reader.estimatedRows();
  }

  @Override
  public long estimatedRows(ScanRequest request) {
    return reader.estimatedRows(request);
  }

  @Override
  public List<TierUsage> tierUsage() {
    return reader.tierUsage();
  }
}
