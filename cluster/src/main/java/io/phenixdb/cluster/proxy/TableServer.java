package io.phenixdb.cluster.proxy;

import io.phenixdb.storage.catalog.LookupIndex;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.engine.read.ScanRequest;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.engine.report.TierUsage;
import io.phenixdb.storage.index.key.KeyRange;
import io.phenixdb.storage.index.key.PagedCursor;
import java.util.List;

/** Answers a {@link RemoteTableReader} on another node. */
record TableServer(TableReader reader) implements RemoteTableReader.Service {
  @Override
  public RemoteCursor.Pages scan(ScanRequest request) {
    ScanStatistics statistics = new ScanStatistics();
    return new RemoteCursor.Server(reader.scan(request, statistics), statistics);
  }

  @Override
  public PagedCursor.Pages scanIndex(LookupIndex index, List<KeyRange> ranges, boolean descending) {
    return PagedCursor.pagesOf(reader.scanIndex(index, ranges, descending));
  }

  @Override
  public long[] lookup(int key, Batch keys) {
    long[] rowIds = new long[keys.size()];
    reader.lookup(key, keys, rowIds);
    return rowIds;
  }

  @Override
  public long lookupLong(int key, long value) {
    return reader.lookupLong(key, value);
  }

  @Override
  public long[] lookupAll(LookupIndex index, Batch key) {
    return reader.lookupAll(index, key, 0);
  }

  @Override
  public List<long[]> lookupMany(LookupIndex index, Batch keys) {
    return reader.lookupMany(index, keys, 0);
  }

  @Override
  public RemoteTableReader.Fetched fetch(long[] rowIds, int[] columns, boolean peek) {
    ScanStatistics read = new ScanStatistics();
    Batch rows =
        peek
            ? reader.peek(rowIds, rowIds.length, columns, read)
            : reader.fetch(rowIds, rowIds.length, columns, read);
    return new RemoteTableReader.Fetched(rows, read);
  }

  @Override
  public RemoteTableReader.Summary summary() {
    return new RemoteTableReader.Summary(reader.table(), reader.version(), reader.estimatedRows());
  }

  @Override
  public long estimatedRows(LookupIndex index, List<KeyRange> ranges) {
    return reader.estimatedRows(index, ranges);
  }

  @Override
  public long estimatedRows(ScanRequest request) {
    return reader.estimatedRows(request);
  }

  @Override
  public long[] keptSince(long[] rowIds, long timestamp) {
    return reader.keptSince(rowIds, timestamp);
  }

  @Override
  public boolean visible(long rowId) {
    return reader.visible(rowId);
  }

  @Override
  public Tier tier(long rowId) {
    return reader.tier(rowId);
  }

  @Override
  public List<TierUsage> tierUsage() {
    return reader.tierUsage();
  }
}
