package io.phenixdb.storage.database;

import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.Layout;
import io.phenixdb.storage.delta.DeltaChunk;
import io.phenixdb.storage.engine.report.ClusteringAdvice;
import io.phenixdb.storage.engine.report.ClusteringTrial;
import io.phenixdb.storage.engine.report.TierMove;
import io.phenixdb.storage.table.ColumnSelection;
import io.phenixdb.storage.table.TableStore;
import io.phenixdb.storage.table.heat.ScanFilters;
import io.phenixdb.storage.table.layout.ClusteringPlan;
import io.phenixdb.storage.table.layout.KeySample;
import io.phenixdb.storage.table.layout.SegmentGroup;
import io.phenixdb.storage.table.segment.Segment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Clusters the segments of a table by a column, one {@link SegmentGroup} at a time. Checkpoints run
 * between two groups. Like compaction, it changes the files of this machine alone.
 */
record TableClustering(StorageDatabase.Parts parts, MoveLog moves, TableStore store) {
  /** A rewrite must bring what scans read down to this share. */
  private static final double WORTHWHILE = 0.75;

  /** The groups of the HOT and WARM segments. */
  private List<SegmentGroup> groups() {
    return store.segments().stream()
        .filter(segment -> segment.tier() != Tier.COLD && segment.rows() > 0)
        .collect(Collectors.groupingBy(Placement::of, LinkedHashMap::new, Collectors.toList()))
        .values()
        .stream()
        .flatMap(same -> SegmentGroup.of(same, parts.options().segmentRows()).stream())
        .toList();
  }

  @Nullable ClusteringAdvice advice(TableDefinition table) {
    List<ScanFilters.Filter> filters = store.filters().latest();
    long scans = store.filters().count();
    Set<Integer> filtered = new HashSet<>();
    filters.forEach(filter -> IntStream.of(filter.columnIds()).forEach(filtered::add));
    List<SegmentGroup> groups = filters.isEmpty() ? List.of() : groups();
    return table.columns().stream()
        .filter(column -> filtered.contains(column.id()) && !column.isHidden())
        .filter(column -> KeySample.isOrdered(column.type()))
        .map(column -> ClusteringPlan.of(groups, column, filters))
        .filter(plan -> plan.savedRows() > 0)
        .max(Comparator.comparingLong(ClusteringPlan::savedRows))
        .map(plan ->
            new ClusteringAdvice(
                plan.column(),
                scans,
                (double) plan.savedRows() / plan.rowsRead(),
                plan.pays((double) scans / filters.size(), table.columns().size())))
        .orElse(null);
  }

  long cluster(ColumnDefinition column, LongConsumer progress) {
    if (column.type().layout() == Layout.VECTOR) {
      return new VectorClustering(parts, moves, store).cluster(column, progress);
    }
    parts.checkpointer().freezeTable(store);
    long rows = 0;
    for (SegmentGroup group : groups()) {
      synchronized (parts.checkpointer()) {
        TableDefinition table = current(group, column);
        if (table != null) {
          KeySample keys = new KeySample(group.segments(), column);
          List<ScanFilters.Filter> probes = SegmentGroup.probes(column.id(), keys);
          if (group.rowsReadAfter(probes, column.id(), keys)
              < WORTHWHILE * group.rowsRead(probes)) {
            rows += rewrite(table, group, column, keys).rows();
          }
        }
      }
      progress.accept(rows);
    }
    store.filters().clear();
    return rows;
  }

  @Nullable ClusteringTrial tryOneGroup(ColumnDefinition column) {
    List<ScanFilters.Filter> filters = store.filters().latest();
    List<ClusteringPlan.Gain> gains = ClusteringPlan.of(groups(), column, filters).gains();
    if (gains.isEmpty()) {
      return null;
    }
    SegmentGroup group = gains.getFirst().group();
    synchronized (parts.checkpointer()) {
      TableDefinition table = current(group, column);
      if (table == null) {
        return null;
      }
      long before = group.rowsRead(filters);
      SegmentGroup clustered = rewrite(table, group, column, gains.getFirst().keys());
      long after = clustered.rowsRead(filters);
      boolean kept = after < WORTHWHILE * before;
      if (!kept) {
        restoreOrder(table, clustered);
      }
      if (!kept || gains.size() == 1) {
        store.filters().clear(); // The next rewrite has to be earned by new scans.
      }
      return new ClusteringTrial(
          clustered.rows(), before / filters.size(), after / filters.size(), kept);
    }
  }

  /** The table; null if the group or the column has changed. The caller holds the lock. */
  private @Nullable TableDefinition current(SegmentGroup group, ColumnDefinition column) {
    TableDefinition table = parts.state().published().catalog().table(store.tableId());
    boolean unchanged =
        table != null
            && table.columns().contains(column)
            && store.segments().containsAll(group.segments())
            && group.segments().stream().map(Placement::of).distinct().count() == 1;
    return unchanged ? table : null;
  }

  private SegmentGroup rewrite(
      TableDefinition table, SegmentGroup group, ColumnDefinition column, KeySample keys) {
    Placement placement = Placement.of(group.segments().getFirst());
    SegmentRewrite rewrite = new SegmentRewrite(parts.depot(), store, table, group.segmentRows());
    ColumnSelection key = ColumnSelection.of(table, new int[] {table.ordinalOf(column.id())});
    List<Segment> added = new ArrayList<>();
    long rows =
        parts
            .checkpointer()
            .replace(
                store,
                group.segments(),
                oldest -> {
                  long[] rowIds = inKeyOrder(rowIds(group, oldest), key, keys);
                  int ranges = group.ranges(rowIds.length);
                  for (long range = 0; range < ranges; range++) {
                    int from = (int) (range * rowIds.length / ranges);
                    int to = (int) ((range + 1) * rowIds.length / ranges);
                    added.addAll(
                        rewrite.write(
                            Arrays.stream(rowIds, from, to).sorted().toArray(), placement));
                  }
                  return added;
                });
    note(group, rows, "clustered by " + column.name());
    return new SegmentGroup(added, group.segmentRows());
  }

  private long[] rowIds(SegmentGroup group, long oldest) {
    return group.segments().stream()
        .flatMapToLong(segment -> Arrays.stream(store.segmentRowIds(segment, oldest)))
        .toArray();
  }

  /** A counting sort by the buckets of the sample, so that no key stays in memory. */
  private long[] inKeyOrder(long[] rowIds, ColumnSelection key, KeySample keys) {
    int[] buckets = new int[rowIds.length];
    int[] starts = new int[keys.buckets() + 1];
    for (int from = 0; from < rowIds.length; ) {
      int to = Math.min(rowIds.length, from + DeltaChunk.ROWS);
      Arrays.sort(rowIds, from, to);
      ColumnVector values = CopiedRows.readBlock(store, key, rowIds, from, to).columns()[0];
      for (int row = 0; row < values.size(); row++, from++) {
        buckets[from] = keys.bucket(values, row);
        starts[buckets[from] + 1]++;
      }
    }
    for (int bucket = 1; bucket < starts.length; bucket++) {
      starts[bucket] += starts[bucket - 1];
    }
    long[] sorted = new long[rowIds.length];
    for (int row = 0; row < rowIds.length; row++) {
      sorted[starts[buckets[row]]++] = rowIds[row];
    }
    return sorted;
  }

  private void restoreOrder(TableDefinition table, SegmentGroup group) {
    long rows =
        parts
            .checkpointer()
            .rewrite(
                store,
                table,
                group.segments(),
                (segment, all, places) ->
                    places
                        .computeIfAbsent(Placement.of(segment), key -> new ArrayList<>())
                        .add(all));
    note(group, rows, "clustering did not help and was undone");
  }

  private void note(SegmentGroup group, long rows, String reason) {
    Tier tier = group.segments().getFirst().tier();
    long now = parts.options().clock().millis();
    moves.add(
        new TierMove(now, store.tableId(), tier, tier, rows, group.bytes(), reason, null, null));
  }
}
