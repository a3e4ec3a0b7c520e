package io.phenixdb.cluster.proxy;

import io.phenixdb.storage.catalog.LookupIndex;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.engine.read.ScanRequest;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.engine.report.TierUsage;
import io.phenixdb.storage.index.key.IndexCursor;
import io.phenixdb.storage.index.key.KeyRange;
import io.phenixdb.storage.index.key.PagedCursor;
import io.phenixdb.storage.runtime.protocol.MethodId;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A table on another node. Confined to one thread at a time. */
public record RemoteTableReader(Service service) implements TableReader {
  /** So few rows are not worth a round trip for their sizes. */
  private static final int UNMEASURED_ROWS = 32;

  /** The table as it is called over the network. */
  public interface Service {
    @MethodId(-1559107863)
    RemoteCursor.Pages scan(ScanRequest request);

    @MethodId(1692769519)
    PagedCursor.Pages scanIndex(LookupIndex index, List<KeyRange> ranges, boolean descending);

    @MethodId(-416910847)
    long[] lookup(int key, Batch keys);

    @MethodId(-1412961449)
    long lookupLong(int key, long value);

    @MethodId(838014685)
    long[] lookupAll(LookupIndex index, Batch key);

    @MethodId(2402)
    List<long[]> lookupMany(LookupIndex index, Batch keys);

    @MethodId(1154039171)
    Fetched fetch(long[] rowIds, int[] columns, boolean peek);

    @MethodId(279484174)
    Summary summary();

    @MethodId(-1939624373)
    long estimatedRows(LookupIndex index, List<KeyRange> ranges);

    @MethodId(1682967107)
    long estimatedRows(ScanRequest request);

    @MethodId(1260464388)
    long[] keptSince(long[] rowIds, long timestamp);

    @MethodId(-275045026)
    boolean visible(long rowId);

    @MethodId(1834484576)
    Tier tier(long rowId);

    @MethodId(-1790295993)
    List<TierUsage> tierUsage();
  }

  /** Rows, and what reading them took. */
  public record Fetched(Batch rows, ScanStatistics read) {
    Batch countedIn(ScanStatistics statistics) {
      statistics.add(read);
      return rows;
    }
  }

  /** The facts about a table. */
  public record Summary(TableDefinition table, long version, long estimatedRows) {}

  @Override
  public TableDefinition table() {
    return service.summary().table();
  }

  @Override
  public BatchCursor scan(ScanRequest request, ScanStatistics statistics) {
    return new RemoteCursor(service.scan(request), statistics);
  }

  @Override
  public void lookup(int key, Batch keys, long[] rowIds) {
    System.arraycopy(service.lookup(key, keys), 0, rowIds, 0, keys.size());
  }

  @Override
  public long lookupLong(int key, long value) {
    return service.lookupLong(key, value);
  }

  @Override
  public long[] lookupAll(LookupIndex index, Batch keys, int row) {
    return service.lookupAll(index, keys.select(new int[] {row}, 1));
  }

  @Override
  public List<long[]> lookupMany(LookupIndex index, Batch keys, int from) {
    int[] rest = IntStream.range(from, keys.size()).toArray();
    return service.lookupMany(index, keys.select(rest, rest.length));
  }

  @Override
  public IndexCursor scanIndex(LookupIndex index, List<KeyRange> ranges, boolean descending) {
    return new PagedCursor(service.scanIndex(index, ranges, descending));
  }

  @Override
  public Batch fetch(long[] rowIds, int count, int[] columns, ScanStatistics statistics) {
    return service.fetch(Arrays.copyOf(rowIds, count), columns, false).countedIn(statistics);
  }

  /** The mean size of the stored rows, which nodes of every release can tell. */
  @Override
  public int @Nullable [] rowSizes(
      long[] rowIds, int count, int[] columns, ScanStatistics statistics) {
    if (count <= UNMEASURED_ROWS) {
      return null;
    }
    int[] sizes = new int[count];
    Arrays.fill(
        sizes,
        (int)
            tierUsage().stream()
                .filter(tier -> tier.rows() > 0)
                .mapToLong(tier -> tier.bytes() / tier.rows())
                .max()
                .orElse(0));
    return sizes;
  }

  @Override
  public Batch peek(long[] rowIds, int count, int[] columns, ScanStatistics statistics) {
    return service.fetch(Arrays.copyOf(rowIds, count), columns, true).countedIn(statistics);
  }

  @Override
  public long version() {
    return service.summary().version();
  }

  @Override
  public long[] keptSince(long[] rowIds, long timestamp) {
    return service.keptSince(rowIds, timestamp);
  }

  @Override
  public boolean visible(long rowId) {
    return service.visible(rowId);
  }

  @Override
  public Tier tier(long rowId) {
    return service.tier(rowId);
  }

  @Override
  public long estimatedRows() {
    return service.summary().estimatedRows();
  }

  @Override
  public long estimatedRows(LookupIndex index, List<KeyRange> ranges) {
    return service.estimatedRows(index, ranges);
  }

  @Override
  public long estimatedRows(ScanRequest request) {
    return service.estimatedRows(request);
  }

  @Override
  public List<TierUsage> tierUsage() {
    return service.tierUsage();
  }
}
