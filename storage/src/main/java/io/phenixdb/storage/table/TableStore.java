package io.phenixdb.storage.table;

import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.catalog.TierPlace;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.delta.ChunkFiles;
import io.phenixdb.storage.delta.DeltaChunk;
import io.phenixdb.storage.delta.HotBudget;
import io.phenixdb.storage.delta.OriginColumns;
import io.phenixdb.storage.delta.StoredColumns;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.engine.report.TierUsage;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.effects.EndedRows;
import io.phenixdb.storage.log.effects.InsertedRows;
import io.phenixdb.storage.log.effects.TableEffects;
import io.phenixdb.storage.runtime.file.ScratchFiles;
import io.phenixdb.storage.table.heat.ScanFilters;
import io.phenixdb.storage.table.segment.Segment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The committed rows of a table.
 *
 * <p>The sequencer reserves row ids under its lock. Methods marked "writer only" require the apply
 * lock. Reads need no lock.
 */
public final class TableStore {

  /** The part of the memory for new rows that is worth a file. */
  private static final int FILE_SHARE = 16;

  private static final Logger LOGGER = LoggerFactory.getLogger(TableStore.class);

  private final long tableId;
  private final HotBudget hotBudget;
  private final TableKeys keys;
  private final TableColumns columns = new TableColumns(this);
  private final SharedValues shared = new SharedValues(this);
  private volatile TableContents contents = TableContents.EMPTY;
  private volatile long lastCommitTimestamp;
  private volatile long restoredTimestamp;
  private volatile long liveRows;

  /** The last commit that began to change the table. It is set before {@link #liveRows} changes. */
  private volatile long lastBegunTimestamp;

  /** The commit that deleted the last row, until another commit begins. */
  private volatile long emptiedAt = Long.MAX_VALUE;

  private final RecentTombstones recentEnds = new RecentTombstones();
  private volatile long deadRows;

  /**
   * The versions that {@link #purgeBetween} has reported and that are still stored. Guarded by the
   * maintenance lock.
   */
  private RowIdSet purgedEarly = new RowIdSet();

  private final ScanFilters filters = new ScanFilters();

  /**
   * A lower bound of all current and future snapshots, updated by the thread that applies commits.
   */
  private volatile long oldestSnapshot;

  /** The last end of a version that {@link #purgeBetween} has taken. */
  private volatile long purgedEarlyUntil;

  private volatile long frozenBelow = 1;

  /** Behind the last row that is applied; commits in flight have larger ids. */
  private volatile long appliedBelow = 1;

  /** The same, but raised only when a commit is applied completely. */
  private volatile long settledBelow = 1;

  // The sequencer reserves ids while whoever applies an earlier commit raises the bound.
  private final AtomicLong nextRowId = new AtomicLong(1);

  // Guarded by the sequencer.
  private long chunkBytes;

  /** An empty table without a memory limit. */
  public TableStore(long tableId) {
    this(tableId, HotBudget.unlimited(), new KeySpill(HotBudget.unlimited(), null));
  }

  /** An empty table. */
  public TableStore(long tableId, HotBudget hotBudget, KeySpill spill) {
    this.tableId = tableId;
    this.hotBudget = hotBudget;
    this.keys = new TableKeys(this, spill);
  }

  /** The id of the table. */
  public long tableId() {
    return tableId;
  }

  /** The timestamp of the last commit that changed the table. */
  public long lastCommitTimestamp() {
    return lastCommitTimestamp;
  }

  /**
   * A timestamp since which the table is unchanged. Unlike {@link #lastCommitTimestamp}, it also
   * covers the commits before the database was opened, so it can be compared between replicas.
   */
  public long unchangedSince() {
    return Math.max(lastCommitTimestamp, restoredTimestamp);
  }

  /** As {@link TableReader#version}, for a snapshot without own writes. */
  public long versionAt(long snapshot) {
    // A commit that is being applied now is behind the snapshot: what it changes is not seen.
    long last = unchangedSince();
    return last <= snapshot ? last : TableReader.NO_VERSION;
  }

  /** Rows that the newest snapshot sees. */
  public long liveRows() {
    return liveRows;
  }

  /** Rows that a snapshot sees, unless a later commit has begun to change the table. */
  public OptionalLong liveRowsAt(long snapshot) {
    long rows = liveRows;
    return lastBegunTimestamp <= snapshot ? OptionalLong.of(rows) : OptionalLong.empty();
  }

  /** Whether it is known that a snapshot sees no row, and that none was committed since. */
  public boolean isEmptySince(long snapshot) {
    return liveRows == 0 && emptiedAt <= snapshot;
  }

  TableContents contents() {
    return contents;
  }

  /** Ids below this one are in segments, or gone permanently; the delta begins here. */
  public long frozenBelow() {
    return frozenBelow;
  }

  // ---- Row ids: sequencer only ----

  /**
   * Reserves consecutive row ids.
   *
   * @param bytes size of the values of the rows
   * @return the first id
   */
  public long reserveRowIds(int count, long bytes) {
    if (chunkBytes + bytes > Batch.TARGET_BYTES) {
      alignRowIds();
    }
    long first = nextRowId.getAndAdd(count);
    int rowsInChunk = DeltaPage.position(first + count);
    chunkBytes =
        rowsInChunk > count ? chunkBytes + bytes : bytes * rowsInChunk / Math.max(1, count);
    return first;
  }

  /** Makes the next row id the first one of a new chunk, so that the last chunk is final. */
  public long alignRowIds() {
    chunkBytes = 0;
    return nextRowId.updateAndGet(
        next -> TableContents.firstRowId(TableContents.pageNumber(next + DeltaChunk.ROWS - 1)));
  }

  /** Makes the next row id at least the given one, which begins a chunk. */
  public void alignRowIds(long atLeast) {
    nextRowId.accumulateAndGet(atLeast, Math::max);
  }

  /** The next row id. */
  public long nextRowId() {
    return nextRowId.get();
  }

  long appliedBelow() {
    return appliedBelow;
  }

  /** Above the ids of all rows whose commits are applied. */
  public long settledBelow() {
    return settledBelow;
  }

  /** The last commit that changed the rows or the definition, and so may be in the change feed. */
  public long lastChange() {
    return Math.max(lastCommitTimestamp, columns.alteredAt());
  }

  /** No snapshot is older than this one, now or later. */
  long oldestSnapshot() {
    return oldestSnapshot;
  }

  private void raiseOldestSnapshot(long oldest) {
    if (oldest > oldestSnapshot) {
      oldestSnapshot = oldest;
    }
  }

  /** The number of row versions that {@link #purge} has reported. */
  long deadRows() {
    return deadRows;
  }

  // ---- Visibility ----

  /** Whether a snapshot sees a row version. */
  public boolean visible(long rowId, long snapshot) {
    RowPage page = contents.page(rowId);
    return page != null && page.visible(rowId, snapshot);
  }

  /** When a row version ends; {@link DeltaChunk#NO_END} while it stands, 0 when it is not there. */
  public long end(long rowId) {
    RowPage page = contents.page(rowId);
    return page == null ? 0 : page.end(rowId);
  }

  /** Whether a row version is there and has no end: what the newest snapshot will see. */
  public boolean standing(long rowId) {
    return end(rowId) == DeltaChunk.NO_END;
  }

  /**
   * The location of a row, which changes when chunks are frozen and segments are rewritten.
   *
   * @param offset its position in the block
   */
  public record Place(RowBlock block, int offset) {}

  /** The location of a committed row. */
  public Place place(long rowId) {
    Place place = find(rowId);
    if (place == null) {
      throw new DatabaseException(
          SqlState.INTERNAL_ERROR, "row " + rowId + " of table " + tableId + " is not there");
    }
    return place;
  }

  /** The location of a committed row, or null if it was removed. */
  public @Nullable Place find(long rowId) {
    return contents.find(rowId);
  }

  /**
   * Whether a row that began or ended after a live snapshot passes a test; true without a look when
   * there are very many of them. Only while no commit is being applied.
   */
  public boolean anyChangeSince(long snapshot, RowTest test) {
    // A purge may take versions away during the search, so it is asked for afterwards.
    return new ChangedRows(contents, snapshot, test)
            .any(nextRowId.get() - 1, recentEnds.since(snapshot))
        || snapshot < purgedEarlyUntil;
  }

  /** Whether it has all versions that have ended after a snapshot, and they are at most so many. */
  public boolean knowsChangesSince(long snapshot, int most) {
    return snapshot >= purgedEarlyUntil
        && recentEnds.since(snapshot).stream().mapToLong(EndedRows::count).sum() <= most;
  }

  /** Looks at a row. */
  @FunctionalInterface
  public interface RowTest {
    /** Whether the row at a position of a block, which a commit began or ended, is wanted. */
    boolean test(RowBlock block, int offset, long commitTimestamp);
  }

  /** The indexes over keys. */
  public TableKeys keys() {
    return keys;
  }

  /** The columns that are being added or were dropped. */
  public TableColumns columns() {
    return columns;
  }

  /** The large values that row versions share. */
  public SharedValues sharedValues() {
    return shared;
  }

  /** The timestamp up to which a {@link #purge} reports about this many rows. */
  public long purgeLimit(int rows) {
    return recentEnds.timestampOf(rows);
  }

  /** The row versions that ended after a live snapshot. */
  public List<EndedRows> endedSince(long snapshot) {
    return recentEnds.since(snapshot);
  }

  // ---- Changes: writer only ----

  /**
   * Performs a commit's effects.
   *
   * @param oldest no snapshot is older than this one, now or later
   */
  public void apply(long timestamp, TableEffects effects, PresortedKeys sorted, long oldest) {
    raiseOldestSnapshot(oldest);
    lastBegunTimestamp = timestamp;
    if (liveRows == 0) {
      emptiedAt = Long.MAX_VALUE;
    }
    if (!effects.ended().isEmpty()) {
      long count = 0;
      for (long[] rowIds : effects.ended()) {
        for (long rowId : rowIds) {
          if (markEnd(contents.page(rowId), rowId, timestamp)) {
            count++;
          }
        }
      }
      liveRows -= count;
      recentEnds.add(timestamp, effects.ended());
    }
    long commitRows = effects.insertedCount();
    boolean keysInMemory = !keys.goToFiles(commitRows);
    List<DeltaChunk> copied = new ArrayList<>(0);
    for (InsertedRows rows : effects.inserted()) {
      append(timestamp, shared.shortened(rows), keysInMemory, commitRows);
      if (rows.isStored() && contents.page(rows.rowId(0)) instanceof DeltaPage page) {
        copied.add(page.chunk());
        moveBack(copied);
      }
    }
    if (!keysInMemory) {
      keys.store(effects.inserted(), sorted);
    }
    settledBelow = appliedBelow;
    lastCommitTimestamp = timestamp;
    if (liveRows == 0) {
      emptiedAt = timestamp;
    }
  }

  /**
   * Moves rows that came from files into files again: of chunks of which not all rows were wanted
   * there are copies. Waits until they are worth a file.
   */
  private void moveBack(List<DeltaChunk> chunks) {
    ScratchFiles files = keys.files();
    chunks.removeIf(chunk -> chunk.stored() != null);
    long bytes = chunks.stream().mapToLong(DeltaChunk::memoryBytes).sum();
    if (files == null || bytes < hotBudget.targetBytes() / FILE_SHARE) {
      return;
    }
    try {
      ChunkFiles.move(files, chunks);
    } catch (DatabaseException e) {
      LOGGER.warn("new rows of table {} stay in memory: {}", tableId, e.getMessage());
    }
    hotBudget.addDelta(chunks.stream().mapToLong(DeltaChunk::memoryBytes).sum() - bytes);
    chunks.clear();
  }

  private boolean markEnd(@Nullable RowPage page, long rowId, long timestamp) {
    if (page instanceof DeltaPage delta && delta.chunk().endedCount() == 0) {
      // The first end of a chunk makes room for those of all its rows.
      long before = delta.chunk().memoryBytes();
      boolean marked = page.markEnd(rowId, timestamp, oldestSnapshot);
      hotBudget.addDelta(delta.chunk().memoryBytes() - before);
      return marked;
    }
    return page != null && page.markEnd(rowId, timestamp, oldestSnapshot);
  }

  private void append(long timestamp, InsertedRows rows, boolean keysInMemory, long commitRows) {
    int first = 0;
    // Replay: what the manifest's segments hold, or have dropped as dead, is not added again.
    while (first < rows.count() && rows.rowId(first) < frozenBelow) {
      first++;
    }
    if (first == rows.count()) {
      return;
    }
    DeltaChunk whole = first == 0 ? wholeChunk(timestamp, rows) : null;
    if (whole != null) {
      hotBudget.addDelta(whole.memoryBytes());
      var unused = addChunk(TableContents.pageNumber(rows.rowId(0)), whole);
    }
    if (whole == null || keysInMemory) {
      long[] rowIds = rows.rowIds();
      ColumnVector[] columns = rows.columns();
      if (whole == null) {
        append(timestamp, rows.columnIds(), columns, rowIds, first);
      }
      if (keysInMemory) {
        keys.add(rows, columns, first, commitRows);
      }
    }
    liveRows += rows.count() - first;
    long below = rows.rowId(rows.count() - 1) + 1;
    if (below > nextRowId.get()) { // Only a replay has not reserved its ids.
      nextRowId.accumulateAndGet(below, Math::max);
    }
    appliedBelow = Math.max(appliedBelow, below);
  }

  /** A chunk that takes rows over as they are, or null when they are no chunk by themselves. */
  private static @Nullable DeltaChunk wholeChunk(long timestamp, InsertedRows rows) {
    boolean fromStart = DeltaPage.position(rows.rowId(0)) == 0 && rows.isConsecutive();
    if (!fromStart || rows.count() > DeltaChunk.ROWS) {
      return null;
    }
    StoredColumns file = rows.wholeFile();
    if (file != null) {
      return DeltaChunk.over(timestamp, file);
    }
    return rows.lasting() && !rows.isStored() && rows.count() == DeltaChunk.ROWS
        ? DeltaChunk.over(timestamp, rows.columnIds(), rows.columns())
        : null;
  }

  private void append(
      long timestamp, int[] columnIds, ColumnVector[] columns, long[] rowIds, int first) {
    int from = first;
    while (from < rowIds.length) {
      int page = TableContents.pageNumber(rowIds[from]);
      int end = from + 1;
      while (end < rowIds.length
          && rowIds[end] == rowIds[end - 1] + 1
          && TableContents.pageNumber(rowIds[end]) == page) {
        end++;
      }
      DeltaChunk chunk = chunk(page, columnIds);
      int position = DeltaPage.position(rowIds[from]);
      if (end - from > 1 || !chunk.appendInPlace(timestamp, position, columnIds, columns, from)) {
        long before = chunk.memoryBytes();
        chunk.append(timestamp, position, columnIds, columns, from, end - from);
        hotBudget.addDelta(chunk.memoryBytes() - before);
      }
      from = end;
    }
  }

  private DeltaChunk addChunk(int page, DeltaChunk chunk) {
    contents =
        contents.withPage(page, new DeltaPage(chunk, TableContents.firstRowId(page), shared));
    return chunk;
  }

  private DeltaChunk chunk(int page, int[] columnIds) {
    RowPage existing = page < contents.pages().length ? contents.pages()[page] : null;
    if (existing == null) {
      return addChunk(page, new DeltaChunk(page > 0 && !OriginColumns.areAmong(columnIds)));
    } else if (existing instanceof DeltaPage delta) {
      return delta.chunk();
    }
    throw new IllegalStateException("page " + page + " of table " + tableId + " is frozen");
  }

  /**
   * Row versions that no snapshot from {@code oldest} on can see and that were not reported before.
   */
  public List<EndedRows> purge(long oldest) {
    List<EndedRows> dead = recentEnds.takeUntil(oldest);
    long count = 0;
    for (EndedRows rows : dead) {
      count += rows.count();
    }
    deadRows = deadRows() + count;
    raiseOldestSnapshot(oldest);
    return dead;
  }

  /**
   * Reports the row versions that began and ended between two snapshots, so that none sees them. No
   * later segment gets them. Under the maintenance lock, while commits continue.
   *
   * @param after those that ended by this timestamp may be left out
   */
  public void purgeBetween(LiveSnapshots live, long after, Consumer<EndedRows> dead) {
    recentEnds.take(
        after,
        (rowId, end) -> {
          boolean taken = end <= live.allFrom() && isUnseen(rowId, end, live);
          if (taken && end > purgedEarlyUntil) {
            purgedEarlyUntil = end;
          }
          return taken;
        },
        rows -> {
          rows.forEach(rowIds -> Arrays.stream(rowIds).forEach(purgedEarly::add));
          deadRows = deadRows() + rows.count();
          dead.accept(rows);
        });
  }

  /** It does not wait for the COLD tier, and keeps a row whose block cannot be read. */
  private boolean isUnseen(long rowId, long end, LiveSnapshots live) {
    if (!(contents.page(rowId) instanceof RowPage page
        && page.block(rowId) instanceof RowBlock block)) {
      return false;
    }
    try {
      return !live.see(page.earliestBegin(rowId), end)
          || (block.tier() != Tier.COLD && !live.see(page.begin(rowId), end));
    } catch (DatabaseException e) {
      return false;
    }
  }

  /** Forgets the versions of {@link #purgeBetween} that a swap has dropped. */
  public void forgetDropped() {
    RowIdSet stored = new RowIdSet();
    purgedEarly.forEach(rowId -> {
      if (end(rowId) > oldestSnapshot) {
        stored.add(rowId);
      }
    });
    purgedEarly = stored;
  }

  private boolean isKept(long rowId, long end, long oldest) {
    return end == DeltaChunk.NO_END || (end > oldest && !purgedEarly.accepts(rowId));
  }

  /** Use of each tier, those without rows left out. */
  public List<TierUsage> tierUsage() {
    Map<TierPlace, TierUsage> usage = new LinkedHashMap<>();
    for (Tier tier : Tier.values()) {
      usage.put(TierPlace.of(tier), new TierUsage(TierPlace.of(tier), 0, 0, 0));
    }
    DeltaSize delta = deltaSize();
    long deltaRows = delta.rows() - delta.endedRows();
    usage.merge(
        TierPlace.of(Tier.HOT),
        new TierUsage(TierPlace.of(Tier.HOT), deltaRows, delta.bytes(), 0),
        TierUsage::and);
    for (Segment segment : segments()) {
      long rows = segment.rows() - segment.ends().count();
      usage.merge(
          segment.place(),
          new TierUsage(segment.place(), rows, segment.sizeBytes(), 1),
          TierUsage::and);
    }
    return usage.values().stream().filter(one -> one.rows() > 0 || one.segments() > 0).toList();
  }

  /** The filters of the scans that statements have run. */
  public ScanFilters filters() {
    return filters;
  }

  /** The segments, by ascending smallest row id. */
  public List<Segment> segments() {
    return contents.segments().stream().map(SegmentPlace::segment).toList();
  }

  /** Puts the segments of a manifest in place, before anything else is done with the store. */
  public void restore(List<Segment> segments, long restoredFrozenBelow, long timestamp) {
    restoredTimestamp = timestamp;
    frozenBelow = restoredFrozenBelow;
    appliedBelow = restoredFrozenBelow;
    settledBelow = restoredFrozenBelow;
    nextRowId.set(restoredFrozenBelow);
    ContentsEditor editor = new ContentsEditor(contents);
    for (Segment segment : segments) {
      editor.add(segment);
      liveRows += segment.rows() - segment.ends().count();
    }
    contents = editor.build();
  }

  /**
   * Replaces delta chunks and segments by new segments that hold their rows. The part that takes
   * time for each row is done at once, while commits continue. Until the result has run there must
   * be no other swap and no {@link #purge}.
   *
   * @param newFrozenBelow delta chunks whose rows have smaller ids go away
   * @return completes the swap; writer only
   */
  public Runnable prepareSwap(List<Segment> replaced, long newFrozenBelow, List<Segment> added) {
    long preparedAt = lastCommitTimestamp;
    SegmentSwap swap = new SegmentSwap(contents, replaced, newFrozenBelow, added);
    swap.copyEnds(oldestSnapshot);
    return () -> {
      long deltaBytes = deltaSize().bytes();
      TableContents after = swap.complete(contents, recentEnds.since(preparedAt), oldestSnapshot);
      columns.endRewrite(added, after);
      contents = after;
      frozenBelow = Math.max(frozenBelow, newFrozenBelow);
      hotBudget.addDelta(deltaSize().bytes() - deltaBytes);
    };
  }

  /** The table is gone: its memory no longer counts. Writer only. */
  public void releaseMemory() {
    hotBudget.addDelta(-deltaSize().bytes());
    keys.releaseMemory();
  }

  /**
   * Rows of delta chunks that some snapshot from {@code oldest} on may see, or whose values later
   * rows share, ascending.
   *
   * @param from the smallest id that is wanted
   * @param below larger than all that are wanted
   * @param most at least as many as a chunk has; the list ends with a chunk
   */
  public long[] deltaRowIds(long from, long below, long oldest, int most) {
    List<ScanUnit> units =
        ScanUnit.deltaOf(contents).stream()
            .filter(unit -> unit.lastRowId() >= from && unit.firstRowId() < below)
            .toList();
    long rows = units.stream().mapToLong(ScanUnit::count).sum();
    RowIdList ids = new RowIdList((int) Math.min(rows, most));
    RowIdSet origins = shared.origins(below);
    for (ScanUnit unit : units) {
      if (ids.size() + unit.count() > most && ids.size() > 0) {
        break;
      }
      for (int row = 0; row < unit.count(); row++) {
        if ((isKept(unit.rowId(row), unit.end(row), oldest) || origins.accepts(unit.rowId(row)))
            && unit.rowId(row) >= from
            && unit.rowId(row) < below) {
          ids.add(unit.rowId(row));
        }
      }
    }
    return ids.toArray();
  }

  /**
   * The rows of a segment that a rewrite must keep, in its order: those that some snapshot from
   * {@code oldest} on may see, and those whose values the delta shares.
   */
  public long[] segmentRowIds(Segment segment, long oldest) {
    return segmentRowIds(segment, oldest, shared.origins(0));
  }

  /** The rows of a segment that have not ended, in its order. */
  public long[] standingRowIds(Segment segment) {
    return segmentRowIds(segment, Long.MAX_VALUE - 1, new RowIdSet());
  }

  private long[] segmentRowIds(Segment segment, long oldest, RowIdSet origins) {
    RowIdList ids = new RowIdList();
    for (int block = 0; block < segment.blockCount(); block++) {
      long[] rowIds = segment.rowIds(block);
      for (int row = 0; row < segment.blockRows(block); row++) {
        if (isKept(rowIds[row], segment.ends().end(block, row), oldest)
            || origins.accepts(rowIds[row])) {
          ids.add(rowIds[row]);
        }
      }
    }
    return ids.toArray();
  }

  /** When a row begins; {@link Long#MAX_VALUE} for a row that is not there. */
  public long begin(long rowId) {
    RowPage page = contents.page(rowId);
    return page == null ? Long.MAX_VALUE : page.begin(rowId);
  }

  /** Delta rows and bytes as of now. */
  public DeltaSize deltaSize() {
    long rows = 0;
    long ended = 0;
    long bytes = 0;
    for (RowPage page : contents.pages()) {
      if (page instanceof DeltaPage delta) {
        rows += delta.chunk().count();
        ended += delta.chunk().endedCount();
        bytes += delta.chunk().memoryBytes();
      }
    }
    return new DeltaSize(rows, ended, bytes);
  }

  /**
   * What is in delta chunks.
   *
   * @param rows row versions, dead ones included
   * @param endedRows those of them that have been deleted or replaced
   */
  public record DeltaSize(long rows, long endedRows, long bytes) {}
}
