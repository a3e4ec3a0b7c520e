package io.phenixdb.storage.shard;

import io.phenixdb.storage.catalog.LookupIndex;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.read.PathRequest;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.engine.read.ScanRequest;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.ShardRowIds;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.engine.report.TierUsage;
import io.phenixdb.storage.index.key.IndexCursor;
import io.phenixdb.storage.index.key.KeyRange;
import io.phenixdb.storage.index.key.MergedCursor;
import io.phenixdb.storage.table.ColumnSelection;
import io.phenixdb.storage.transaction.BranchlessReads;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A table whose rows are on several shards, under one transaction. Confined to one thread. */
final class ShardedTableReader implements TableReader {
  /** The keys of one request. Those behind a key with many rows are sent again. */
  private static final int MAX_LOOKUPS = 512;

  private final Router router;
  private final IntFunction<TableReader> open;
  private final @Nullable TableReader[] readers;
  private @Nullable VisibleRows committed;
  private @Nullable BranchlessReads branchless;
  private @Nullable RowsAhead ahead;

  /** A reader that opens a shard's reader when it first needs it. */
  ShardedTableReader(Router router, IntFunction<TableReader> open) {
    this.router = router;
    this.open = open;
    this.readers = new TableReader[router.lastShard() + 1];
  }

  /** Names all committed rows that are visible, so that no shard is asked about each one. */
  ShardedTableReader seeing(VisibleRows rows) {
    committed = rows;
    return this;
  }

  /** Lets it look keys up without branches. */
  ShardedTableReader asking(BranchlessReads reads) {
    branchless = reads;
    return this;
  }

  @Override
  public void expect(int[] columns) {
    ahead =
        branchless != null && branchless.arePossible() ? new RowsAhead(branchless, columns) : null;
  }

  /** The part on one shard, with its local row ids. */
  TableReader on(int shard) {
    TableReader reader = readers[shard];
    if (reader == null) {
      reader = open.apply(shard);
      readers[shard] = reader;
    }
    return reader;
  }

  private Stream<TableReader> on(int[] shards) {
    return Arrays.stream(shards).mapToObj(this::on);
  }

  @Override
  public TableDefinition table() {
    return router.table();
  }

  @Override
  public BatchCursor scan(ScanRequest request, ScanStatistics statistics) {
    int[] shards = router.shardsOf(request.ranges());
    return new ShardedScan(
        shards,
        request.columns(),
        shard -> on(shard).scan(ShardedScan.partOf(request, shard, shards.length), statistics));
  }

  @Override
  public void lookup(int key, Batch keys, long[] rowIds) {
    List<Integer> ordinals = table().key(key).columns();
    Arrays.fill(rowIds, 0, keys.size(), NO_ROW);
    int[] shards = new int[keys.size()];
    if (router.isDeterminedBy(ordinals)) {
      ColumnVector[] values = keys.columns();
      Arrays.setAll(shards, row -> router.shardOf(ordinals, values, row));
      lookup(key, keys, shards, rowIds);
      return;
    }
    for (int shard : router.shards()) {
      Arrays.setAll(shards, row -> rowIds[row] == NO_ROW ? shard : Router.ANY);
      lookup(key, keys, shards, rowIds);
    }
  }

  private void lookup(int key, Batch keys, int[] shards, long[] rowIds) {
    List<RowGroup> groups = RowGroup.of(shards);
    List<long @Nullable []> asked =
        ahead == null ? List.of() : ahead.lookUp(table().id(), key, keys, groups);
    for (int i = 0; i < groups.size(); i++) {
      RowGroup group = groups.get(i);
      long[] found = asked.isEmpty() ? null : asked.get(i);
      if (found == null) {
        found = new long[group.size()];
        on(group.shard()).lookup(key, group.select(keys), found);
      }
      group.scatter(found, rowIds);
    }
  }

  @Override
  public long lookupLong(int key, long value) {
    List<Integer> ordinals = table().key(key).columns();
    DataType type = table().columns().get(ordinals.getFirst()).type();
    ColumnVector[] values = {new LongColumn(type, new long[] {value}, null, 1)};
    if (ahead != null) {
      long[] rowId = new long[1];
      lookup(key, Batch.of(1, values), rowId);
      return rowId[0];
    }
    for (int shard : router.shardsOf(ordinals, values, 0)) {
      long found = on(shard).lookupLong(key, value);
      if (found != NO_ROW) {
        return ShardRowIds.global(shard, found);
      }
    }
    return NO_ROW;
  }

  @Override
  public long[] lookupAll(LookupIndex index, Batch keys, int row) {
    return gather(
        router.shardsOf(index.columns(), keys.columns(), row),
        shard -> on(shard).lookupAll(index, keys, row));
  }

  /** Asks each shard once. The result ends at the first key that one of them has left out. */
  @Override
  public List<long[]> lookupMany(LookupIndex index, Batch keys, int from) {
    ColumnVector[] values = keys.columns();
    int end = Math.min(keys.size(), from + MAX_LOOKUPS);
    int[] owners =
        IntStream.range(from, end)
            .map(row -> router.shardOf(index.columns(), values, row))
            .toArray();
    long[][] found = new long[owners.length][0];
    for (int shard : router.shards()) {
      int[] asked =
          IntStream.range(from, end)
              .filter(row -> owners[row - from] == shard || owners[row - from] == Router.ANY)
              .toArray();
      List<long[]> answers =
          asked.length == 0
              ? List.of()
              : on(shard).lookupMany(index, keys.select(asked, asked.length), 0);
      for (int i = 0; i < answers.size(); i++) {
        found[asked[i] - from] = merged(found[asked[i] - from], shard, answers.get(i));
      }
      end = answers.size() < asked.length ? asked[answers.size()] : end;
    }
    return Arrays.asList(found).subList(0, end - from);
  }

  @Override
  public void collectEntries(LookupIndex index, Batch keys, RowIdSet rows) {
    for (int from = 0; from < keys.size(); ) {
      List<long[]> found = lookupMany(index, keys, from);
      found.stream().flatMapToLong(Arrays::stream).forEach(rows::add);
      from += found.size();
    }
  }

  /** Some global row ids and the local ones of a shard, in ascending order. */
  static long[] merged(long[] rowIds, int shard, long[] localIds) {
    long[] all = Arrays.copyOf(rowIds, rowIds.length + localIds.length);
    for (int i = 0; i < localIds.length; i++) {
      all[rowIds.length + i] = ShardRowIds.global(shard, localIds[i]);
    }
    Arrays.sort(all);
    return all;
  }

  /** The rows that some shards find, in ascending order of their global ids. */
  static long[] gather(int[] shards, IntFunction<long[]> find) {
    return Arrays.stream(shards)
        .boxed()
        .flatMapToLong(
            shard -> Arrays.stream(find.apply(shard)).map(id -> ShardRowIds.global(shard, id)))
        .sorted()
        .toArray();
  }

  @Override
  public IndexCursor scanIndex(LookupIndex index, List<KeyRange> ranges, boolean descending) {
    List<MergedCursor.Source> sources = new ArrayList<>();
    for (int shard : router.shardsOf(index, ranges)) {
      sources.add(
          new MergedCursor.Source(
              on(shard).scanIndex(index, ranges, descending),
              rowId -> ShardRowIds.global(shard, rowId)));
    }
    return new MergedCursor(sources, descending);
  }

  @Override
  public long estimatedRows(LookupIndex index, List<KeyRange> ranges) {
    return on(router.shardsOf(index, ranges))
        .mapToLong(reader -> reader.estimatedRows(index, ranges))
        .sum();
  }

  @Override
  public Batch fetch(long[] rowIds, int count, int[] columns, ScanStatistics statistics) {
    return fetch(
        rowIds,
        count,
        columns,
        (shard, local) ->
            ahead != null && ahead.has(shard, local, columns)
                ? ahead.take(shard, statistics)
                : on(shard).fetch(local, local.length, columns, statistics));
  }

  @Override
  public int @Nullable [] rowSizes(
      long[] rowIds, int count, int[] columns, ScanStatistics statistics) {
    if (ColumnSelection.of(table(), columns).fitsInBatch(count)) {
      return null;
    }
    int[] sizes = new int[count];
    for (RowGroup group : RowGroup.of(rowIds, count)) {
      long[] local = group.localIds(rowIds);
      int[] part =
          ahead != null && ahead.has(group.shard(), local, columns)
              ? null
              : on(group.shard()).rowSizes(local, group.size(), columns, statistics);
      for (int i = 0; part != null && i < part.length; i++) {
        sizes[group.positions()[i]] = part[i];
      }
    }
    return sizes;
  }

  @Override
  public Batch peek(long[] rowIds, int count, int[] columns, ScanStatistics statistics) {
    return fetch(
        rowIds,
        count,
        columns,
        (shard, local) -> on(shard).peek(local, local.length, columns, statistics));
  }

  @Override
  public Batch peekPaths(
      long[] rowIds, int[] columns, List<PathRequest> paths, ScanStatistics statistics) {
    return fetch(
        rowIds,
        rowIds.length,
        columns,
        (shard, local) -> on(shard).peekPaths(local, columns, paths, statistics));
  }

  private Batch fetch(
      long[] rowIds, int count, int[] columns, BiFunction<Integer, long[], Batch> read) {
    if (count == 0) {
      return read.apply(0, new long[0]);
    }
    List<RowGroup> groups = RowGroup.of(rowIds, count);
    List<Batch> parts = new ArrayList<>(groups.size());
    for (RowGroup group : groups) {
      parts.add(
          Batches.withGlobalIds(
              group.shard(), read.apply(group.shard(), group.localIds(rowIds)), columns));
    }
    return parts.size() == 1 ? parts.getFirst() : Batches.interleave(groups, parts, count);
  }

  /** The timestamp of the last commit to the table on any shard. */
  @Override
  public long version() {
    return committed != null
        ? committed.version()
        : on(versionedShards())
            .mapToLong(TableReader::version)
            .reduce(0, ShardedTableReader::newerVersion);
  }

  /**
   * All shards of a distributed table. The commits of a shard still count after its rows have left.
   */
  int[] versionedShards() {
    return IntStream.rangeClosed(0, router.isAtHome() ? 0 : router.lastShard()).toArray();
  }

  /** The version of a table, given those of two of its parts. */
  static long newerVersion(long one, long other) {
    return one == NO_VERSION || other == NO_VERSION ? NO_VERSION : Math.max(one, other);
  }

  @Override
  public long[] keptSince(long[] rowIds, long timestamp) {
    return RowGroup.of(rowIds, rowIds.length).stream()
        .flatMapToLong(group ->
            Arrays.stream(on(group.shard()).keptSince(group.localIds(rowIds), timestamp))
                .map(local -> ShardRowIds.global(group.shard(), local)))
        .toArray();
  }

  @Override
  public boolean visible(long rowId) {
    if (committed != null && rowId > 0) {
      return committed.contains(rowId);
    }
    return on(ShardRowIds.shard(rowId)).visible(ShardRowIds.local(rowId));
  }

  @Override
  public Tier tier(long rowId) {
    return on(ShardRowIds.shard(rowId)).tier(ShardRowIds.local(rowId));
  }

  @Override
  public long estimatedRows() {
    return on(router.shards()).mapToLong(TableReader::estimatedRows).sum();
  }

  @Override
  public long estimatedRows(ScanRequest request) {
    return on(router.shardsOf(request.ranges()))
        .mapToLong(reader -> reader.estimatedRows(request))
        .sum();
  }

  @Override
  public List<TierUsage> tierUsage() {
    return TierUsage.sum(on(router.shards()).map(TableReader::tierUsage).toList());
  }
}
