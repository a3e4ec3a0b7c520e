package io.phenixdb.storage.table;

import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.log.effects.ColumnPatch;
import io.phenixdb.storage.log.effects.PendingColumn;
import io.phenixdb.storage.runtime.file.ScratchFiles;
import io.phenixdb.storage.table.segment.Segment;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The values of a table that its current definition does not account for. Thread-safe.
 *
 * <ul>
 *   <li>Patches give older rows their values in a new column. They are attached to blocks until
 *       those are written to new segments. A checkpoint does that for all of them, because it
 *       releases their log records.
 *   <li>New segments must keep the columns that an open transaction is filling, and the dropped
 *       ones that older snapshots still read.
 * </ul>
 */
public final class TableColumns {
  private static final Logger LOGGER = LoggerFactory.getLogger(TableColumns.class);
  private static final long MAX_HEAP_BYTES = 4 << 20;

  private final TableStore store;

  /** A cache that threads share without synchronization: its entries are immutable. */
  private final @Nullable Selected[] selections = new Selected[8];

  private final Map<Integer, Kept> kept = new TreeMap<>();
  private final List<StoredPatch> inHeap = new ArrayList<>(0);
  private long heapBytes;
  private volatile boolean everPatched;
  private volatile long alteredAt;

  /**
   * The patches that the segments which are being written may lack; null while none are written.
   */
  private @Nullable List<StoredPatch> sinceRewrite;

  /** A column that the snapshots before a timestamp may read. */
  private record Kept(ColumnDefinition column, long until) {}

  TableColumns(TableStore store) {
    this.store = store;
  }

  /**
   * Keeps a column that has patches, until it is {@link #abandon}ed or the table is altered without
   * it.
   */
  public synchronized void keep(PendingColumn column) {
    kept.put(column.id(), new Kept(column.definition(), Long.MAX_VALUE));
  }

  /** The columns with patches that a definition does not have yet. */
  public synchronized List<PendingColumn> pending(TableDefinition table) {
    return kept.values().stream()
        .filter(each -> each.until == Long.MAX_VALUE && table.ordinalOf(each.column.id()) < 0)
        .map(each -> PendingColumn.of(each.column))
        .toList();
  }

  /** Discards all columns that are {@link #pending}. */
  public synchronized void abandonPending(TableDefinition table) {
    pending(table).forEach(column -> abandon(column.id()));
  }

  /** The last commit since opening that changed the table's definition, or 0. */
  public long alteredAt() {
    return alteredAt;
  }

  /** Discards a column that was never committed. */
  public synchronized void abandon(int columnId) {
    kept.remove(columnId);
  }

  /**
   * Keeps the columns that a commit drops for the snapshots before it. Only one transaction at a
   * time alters a table, so pending columns that it does not add were rolled back.
   */
  public synchronized void altered(TableDefinition before, TableDefinition after, long timestamp) {
    alteredAt = timestamp;
    abandonPending(after);
    for (ColumnDefinition column : before.columns()) {
      if (after.ordinalOf(column.id()) < 0) {
        kept.put(column.id(), new Kept(column, timestamp));
      }
    }
  }

  /** A definition with all columns that new segments must have. */
  public synchronized TableDefinition toWrite(TableDefinition table) {
    kept.values().removeIf(each -> each.until <= store.oldestSnapshot());
    Stream<ColumnDefinition> others =
        kept.values().stream().map(Kept::column).filter(column -> table.ordinalOf(column.id()) < 0);
    return table.withColumns(Stream.concat(table.columns().stream(), others).toList());
  }

  /** Applies a patch. Rows that are gone are skipped. Writer only. */
  public synchronized void add(ColumnPatch content) {
    keep(content.column());
    if (content.rowIds().length == 0) {
      return;
    }
    StoredPatch patch = new StoredPatch(content);
    attach(patch, store.contents());
    everPatched = true;
    if (sinceRewrite != null) {
      sinceRewrite.add(patch);
    }
    if (store.keys().files() instanceof ScratchFiles files) {
      inHeap.add(patch);
      heapBytes += content.encoded().byteSize();
      if (heapBytes > MAX_HEAP_BYTES) {
        spill(files);
      }
    }
  }

  private static void attach(StoredPatch patch, TableContents contents) {
    RowBlock last = null;
    for (long rowId : patch.content().rowIds()) {
      if (contents.page(rowId) instanceof RowPage page
          && page.block(rowId) instanceof PatchedBlock block
          && !block.equals(last)) {
        block.addPatch(patch);
        last = block;
      }
    }
  }

  private void spill(ScratchFiles files) {
    try {
      List<MemorySegment> parts =
          files.writeParts(out -> {
            for (StoredPatch patch : inHeap) {
              out.putAll(patch.content().encoded());
              out.endPart();
            }
          });
      for (int i = 0; i < parts.size(); i++) {
        inHeap.get(i).moveTo(parts.get(i));
      }
    } catch (IOException e) {
      LOGGER.warn("new values of table {} stay in memory: {}", store.tableId(), e.getMessage());
    }
    inHeap.clear();
    heapBytes = 0;
  }

  /** Must be called before rows are read for new segments, and before {@link #toWrite}. */
  public synchronized void beginRewrite() {
    sinceRewrite = new ArrayList<>(0);
  }

  /** Attaches the patches that came during a rewrite to its segments. Writer only. */
  synchronized void endRewrite(List<Segment> added, TableContents after) {
    for (StoredPatch patch : Objects.requireNonNullElse(sinceRewrite, List.<StoredPatch>of())) {
      if (added.stream()
          .anyMatch(segment -> patch.overlaps(segment.firstRowId(), segment.lastRowId()))) {
        attach(patch, after);
      }
    }
    sinceRewrite = null;
  }

  /** The number of rows in blocks with patches. */
  public long patchedRows() {
    return !everPatched ? 0 : patchedBlocks().mapToLong(RowBlock::rows).sum();
  }

  /** Drops obsolete patches, and returns the segments that have others. */
  public synchronized List<Segment> beginCheckpoint(TableDefinition table) {
    TableDefinition written = toWrite(table);
    patchedBlocks().forEach(block -> block.retainPatches(written));
    inHeap.clear();
    heapBytes = 0;
    return store.contents().segments().stream()
        .filter(SegmentPlace::isPatched)
        .map(SegmentPlace::segment)
        .toList();
  }

  private Stream<PatchedBlock> patchedBlocks() {
    return ScanUnit.all(store.contents()).stream()
        .map(unit -> (PatchedBlock) unit.block())
        .filter(PatchedBlock::isPatched);
  }

  private record Selected(TableDefinition table, int[] ordinals, ColumnSelection selection) {}

  /** As {@link ColumnSelection#of}, for lookups that ask for the same columns again and again. */
  @SuppressWarnings("ReferenceEquality")
  public ColumnSelection select(TableDefinition table, int[] ordinals) {
    int slot =
        (ordinals.length == 0 ? 0 : ordinals.length + 3 * ordinals[0]) & (selections.length - 1);
    Selected known = selections[slot];
    if (known == null || known.table != table || !Arrays.equals(known.ordinals, ordinals)) {
      known = new Selected(table, ordinals.clone(), ColumnSelection.of(table, ordinals));
      selections[slot] = known;
    }
    return known.selection;
  }
}
