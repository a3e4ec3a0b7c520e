package io.phenixdb.storage.database;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TierPlace;
import io.phenixdb.storage.engine.TableStorage;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.engine.report.ClusteringAdvice;
import io.phenixdb.storage.engine.report.ClusteringTrial;
import io.phenixdb.storage.engine.report.ColumnProfile;
import io.phenixdb.storage.engine.report.SegmentLoad;
import io.phenixdb.storage.engine.report.UnreadData;
import io.phenixdb.storage.engine.spi.DerivedIndex;
import io.phenixdb.storage.log.ReadOnlyLog;
import io.phenixdb.storage.log.effects.RowMove;
import io.phenixdb.storage.table.TableStore;
import io.phenixdb.storage.table.heat.BlockHeat;
import io.phenixdb.storage.table.layout.SegmentProfiler;
import io.phenixdb.storage.table.segment.Segment;
import io.phenixdb.storage.table.state.DatabaseState;
import io.phenixdb.storage.table.state.SnapshotRegistry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Gives out the {@link TableStorage} of each table of an engine. Thread-safe. */
final class TableStorages {
  private final StorageDatabase.Parts parts;
  private final DatabaseState state;
  private final Tiering tiering;
  private final MoveLog moves;
  private final SegmentProfiler profiler = new SegmentProfiler();

  TableStorages(StorageDatabase.Parts parts, Tiering tiering, MoveLog moves) {
    this.parts = parts;
    this.state = parts.state();
    this.tiering = tiering;
    this.moves = moves;
  }

  /** As {@link StorageEngine#storageOf}. */
  List<TableStorage> of(long tableId) {
    TableStore store = state.table(tableId);
    TableDefinition table = state.published().catalog().table(tableId);
    return store == null || table == null ? List.of() : List.of(new Stored(store, table));
  }

  /** Keeps the files of replaced segments while they are read. */
  private <T extends @Nullable Object> T pinned(Supplier<T> work) {
    parts.transactions().checkOpen();
    SnapshotRegistry.Pin pin = state.snapshots().pin(() -> state.published().timestamp());
    try {
      return work.get();
    } finally {
      state.snapshots().unpin(pin);
    }
  }

  private void checkWritable() {
    parts.transactions().checkOpen();
    if (parts.options().readOnly()) {
      throw ReadOnlyLog.refusal();
    }
  }

  private final class Stored implements TableStorage {
    private final TableStore store;
    private final TableDefinition table;
    private final TableClustering clustering;

    Stored(TableStore store, TableDefinition table) {
      this.store = store;
      this.table = table;
      this.clustering = new TableClustering(parts, moves, store);
    }

    private List<Segment> segments() {
      return store.segments().stream().filter(segment -> segment.rows() > 0).toList();
    }

    /** The segments, with the reads up to now counted. */
    private List<Segment> observed(long nowMillis) {
      List<Segment> segments = segments();
      segments.forEach(segment -> segment.reads().observe(nowMillis));
      return segments;
    }

    @Override
    public List<ColumnProfile> profile(Runnable check) {
      return pinned(() -> {
        List<ColumnProfile> all = new ArrayList<>();
        for (Segment segment : segments()) {
          check.run();
          boolean local = !parts.depot().isRemote(segment);
          table.columns().stream()
              .filter(column -> segment.has(column.id()))
              .forEach(column -> all.add(profiler.profile(segment, column, local)));
        }
        return all;
      });
    }

    @Override
    public double coldRatio() {
      return pinned(() ->
          segments().stream()
              .filter(segment -> !parts.depot().isAway(segment))
              .max(
                  Comparator.comparing((Segment segment) -> !parts.depot().isRemote(segment))
                      .thenComparingLong(Segment::rows))
              .map(segment -> profiler.coldRatio(segment, table.columns()))
              .orElse(1.0));
    }

    @Override
    public List<SegmentLoad> load() {
      long now = parts.options().clock().millis();
      return observed(now).stream()
          .map(segment ->
              new SegmentLoad(
                  segment.id(),
                  segment.place(),
                  segment.rows() - segment.ends().count(),
                  segment.sizeBytes(),
                  segment.reads().readsPerHour(now),
                  segment.reads().isSettled(now)))
          .toList();
    }

    @Override
    public UnreadData unreadSince(long millis) {
      UnreadData unread = UnreadData.NONE;
      for (Segment segment : observed(parts.options().clock().millis())) {
        long rows = 0;
        for (int block = 0; block < segment.blockCount(); block++) {
          BlockHeat heat = segment.reads().heat(block);
          if (Math.max(heat.lastLookupMillis(), heat.lastScanMillis()) <= millis) {
            rows += segment.blockRows(block);
          }
        }
        long live = segment.rows() - segment.ends().count();
        unread =
            unread.plus(
                new UnreadData(
                    live * rows / segment.rows(), segment.sizeBytes() * rows / segment.rows()));
      }
      return unread;
    }

    @Override
    public long move(Set<Long> segmentIds, TierPlace target, String reason) {
      checkWritable();
      RowIdSet rowIds =
          pinned(() -> {
            RowIdSet found = new RowIdSet();
            segments().stream()
                .filter(segment -> segmentIds.contains(segment.id()))
                .flatMapToLong(segment -> Arrays.stream(store.standingRowIds(segment)))
                .forEach(found::add);
            return found;
          });
      return rowIds.size() == 0
          ? 0
          : tiering.move(new RowMove(table.id(), rowIds, target, reason), rows -> {});
    }

    @Override
    public @Nullable ClusteringAdvice clusteringAdvice() {
      return TableStorages.this.<@Nullable ClusteringAdvice>pinned(() -> clustering.advice(table));
    }

    @Override
    public long cluster(int columnId, LongConsumer progress) {
      checkWritable();
      int ordinal = table.ordinalOf(columnId);
      return ordinal < 0 ? 0 : clustering.cluster(table.columns().get(ordinal), progress);
    }

    @Override
    public @Nullable ClusteringTrial tryClustering(int columnId) {
      checkWritable();
      int ordinal = table.ordinalOf(columnId);
      return ordinal < 0
          ? null
          : TableStorages.this.<@Nullable ClusteringTrial>pinned(
              () -> clustering.tryOneGroup(table.columns().get(ordinal)));
    }

    @Override
    public long addedSinceTraining(long indexId) {
      return state.followers().find(indexId) instanceof DerivedIndex index
          ? index.addedSinceTraining()
          : 0;
    }

    @Override
    public void retrain(long indexId) {
      if (state.followers().find(indexId) instanceof DerivedIndex index) {
        index.retrain();
      }
    }
  }
}
