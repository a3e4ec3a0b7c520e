package io.phenixdb.storage.table;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.column.batch.VectorBlock;
import io.phenixdb.storage.column.batch.VectorColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.index.vector.TableVectors;
import io.phenixdb.storage.runtime.file.PageCache;
import io.phenixdb.storage.runtime.schedule.ParallelParts;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * Reads the vectors of a column where the table has them: in the delta store, in patches or in
 * segments. Each read locates its row again, so checkpoints, compaction and tier moves need no
 * notification. Thread-safe; a snapshot must be pinned during a read, unless it is part of applying
 * a commit.
 */
public final class ColumnVectors implements TableVectors {
  private final TableStore store;
  private final ColumnSelection column;
  private final int columnId;
  private final DataType type;
  private volatile Assessment assessment = new Assessment(new WeakReference<>(null), Access.MEMORY);

  /** The sum of what was loaded ahead; without it the loads would be optimized away. */
  @SuppressWarnings("UnusedVariable")
  private int loaded;

  private record Assessment(WeakReference<List<SegmentPlace>> segments, Access access) {}

  /** The vectors of the column with an ordinal. */
  public ColumnVectors(TableStore store, TableDefinition table, int ordinal) {
    this.store = store;
    this.column = ColumnSelection.of(table, new int[] {ordinal});
    this.columnId = column.ids()[0];
    this.type = column.types()[0];
  }

  private VectorBlock vectors(RowBlock block) {
    if (!(block instanceof DeltaPage page && page.chunk().shares(columnId))) {
      return ownVectors(block);
    }
    ValueHolders holders = new ValueHolders(store, columnId);
    return (row, out, offset) ->
        holders.find(block, row) instanceof TableStore.Place holder
            && ownVectors(holder.block()).read(holder.offset(), out, offset);
  }

  private VectorBlock ownVectors(RowBlock block) {
    if (block instanceof PatchedBlock stored
        && !stored.isPatched(columnId)
        && stored.has(columnId)) {
      return stored.storedVectors(columnId, type);
    }
    return (row, out, offset) ->
        ((VectorColumn) column.values(0, block, new int[] {row}, 1)).read(0, out, offset);
  }

  @Override
  public boolean read(long rowId, float[] out, int offset) {
    return store.find(rowId) instanceof TableStore.Place place
        && vectors(place.block()).read(place.offset(), out, offset);
  }

  @Override
  @SuppressWarnings("ReferenceEquality")
  public long read(long[] rowIds, int from, int count, int dimension, float[] out) {
    TableContents contents = store.contents();
    @Nullable VectorBlock[] blocks = new VectorBlock[count];
    int[] rows = new int[count];
    Map<RowBlock, List<Integer>> cold = Map.of();
    RowBlock last = null;
    VectorBlock vectors = null;
    int runs = 0;
    for (int i = 0; i < count; i++) {
      if (contents.page(rowIds[from + i]) instanceof RowPage page
          && page.block(rowIds[from + i]) instanceof RowBlock block) {
        if (block != last) {
          last = block;
          vectors = needsFetch(block) ? null : vectors(block);
          runs++;
        }
        blocks[i] = vectors;
        rows[i] = page.offset(rowIds[from + i]);
        if (vectors == null) {
          cold = cold.isEmpty() ? new HashMap<>() : cold;
          cold.computeIfAbsent(block, _ -> new ArrayList<>()).add(i);
        }
      }
    }
    // Consecutive rows are left to the read-ahead of the processor and the operating system.
    if (2 * runs > count) {
      loadAhead(blocks, rows);
    }
    long found = cold.isEmpty() ? 0 : fetch(cold, rows, out);
    for (int i = 0; i < count; i++) {
      found |=
          blocks[i] instanceof VectorBlock block && block.read(rows[i], out, i * dimension)
              ? 1L << i
              : 0;
    }
    return found;
  }

  private void loadAhead(@Nullable VectorBlock[] blocks, int[] rows) {
    boolean onDisk = access() != Access.MEMORY;
    int sum = 0;
    for (int i = 0; i < rows.length; i++) {
      if (blocks[i] instanceof VectorBlock block) {
        if (onDisk) {
          block.prefetch(rows[i]);
        } else {
          sum += block.loadAhead(rows[i]);
        }
      }
    }
    if (sum == Integer.MIN_VALUE) { // Nearly never, so that threads do not contend for the field.
      loaded = sum;
    }
  }

  /** Requests all blocks at once, and decodes them on all cores. */
  private long fetch(Map<RowBlock, List<Integer>> placesByBlock, int[] rows, float[] out) {
    placesByBlock.keySet().forEach(block -> block.fetchAhead(column.ids()));
    List<Map.Entry<RowBlock, List<Integer>>> blocks = List.copyOf(placesByBlock.entrySet());
    LongAdder found = new LongAdder();
    ParallelParts.forEach(
        blocks.size(),
        i -> {
          VectorBlock block = vectors(blocks.get(i).getKey());
          for (int place : blocks.get(i).getValue()) {
            found.add(block.read(rows[place], out, place * type.precision()) ? 1L << place : 0);
          }
        });
    return found.sum();
  }

  @Override
  public void prefetch(long rowId) {
    if (store.find(rowId) instanceof TableStore.Place place && !needsFetch(place.block())) {
      vectors(place.block()).prefetch(place.offset());
    }
  }

  @Override
  public boolean needsFetch(long rowId) {
    return store.find(rowId) instanceof TableStore.Place place && needsFetch(place.block());
  }

  @Override
  public @Nullable Object coldBlock(long rowId) {
    return store.find(rowId) instanceof TableStore.Place place && place.block().tier() == Tier.COLD
        ? place.block()
        : null;
  }

  /** The sum of the ids of the COLD segments, because a new segment has a new id. */
  @Override
  public long coldVersion() {
    return store.contents().segments().stream()
        .map(SegmentPlace::segment)
        .filter(segment -> segment.tier() == Tier.COLD)
        .mapToLong(segment -> segment.id() + 1)
        .sum();
  }

  private boolean needsFetch(RowBlock block) {
    return block.tier() == Tier.COLD && !block.isResident(column.ids());
  }

  @Override
  @SuppressWarnings("ReferenceEquality")
  public Access access() {
    List<SegmentPlace> segments = store.contents().segments();
    Assessment known = assessment;
    if (known.segments.get() != segments) {
      known = new Assessment(new WeakReference<>(segments), assess(segments));
      assessment = known;
    }
    return known.access;
  }

  private Access assess(List<SegmentPlace> segments) {
    long bytes = 0;
    for (SegmentPlace place : segments) {
      if (place.segment().tier() == Tier.COLD || place.isPatched()) {
        return Access.BLOCKS;
      }
      bytes += place.segment().sizeBytes();
    }
    return PageCache.holds(bytes + bytes / 2) ? Access.MEMORY : Access.DISK;
  }
}
