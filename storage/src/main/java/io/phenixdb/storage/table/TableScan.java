package io.phenixdb.storage.table;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.engine.RemoteWait;
import io.phenixdb.storage.engine.read.ColumnRange;
import io.phenixdb.storage.engine.read.PartitionedScan;
import io.phenixdb.storage.engine.read.RemoteUse;
import io.phenixdb.storage.engine.read.ScanRequest;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.TopBound;
import io.phenixdb.storage.runtime.schedule.BulkWork;
import io.phenixdb.storage.table.heat.ScanFilters;
import io.phenixdb.storage.table.segment.RowRange;
import io.phenixdb.storage.table.segment.Segment;
import io.phenixdb.storage.table.segment.ZoneMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads the committed rows that a snapshot sees, block by block; blocks that a range or the tiers
 * exclude are not touched. A batch shares memory with its block.
 */
public final class TableScan implements BatchCursor {
  private static final int MIN_BLOCKS = 4;

  private final List<Slice> slices;
  private final PathSelection columns;
  private final long snapshot;
  private final @Nullable LongPredicate hidden;
  private final ScanRequest request;
  private final ScanStatistics statistics;
  private final int[] rangeColumnIds;
  private final int topColumnId;
  private final ScanFilters filters;
  private boolean counted;
  private int next;
  private @Nullable FetchAhead ahead;

  /** The remaining batches of a block that is too large for one. */
  private Iterator<Batch> rest = Collections.emptyIterator();

  /**
   * A scan of what the table holds now.
   *
   * @param hidden rows that do not count although the snapshot sees them, or null
   */
  public TableScan(
      TableStore store,
      TableDefinition table,
      ColumnSelection columns,
      long snapshot,
      @Nullable LongPredicate hidden,
      ScanRequest request,
      ScanStatistics statistics) {
    this.columns = new PathSelection(columns, request.paths());
    this.rangeColumnIds =
        request.ranges().stream()
            .mapToInt(range -> table.columns().get(range.column()).id())
            .toArray();
    this.filters = store.filters();
    this.snapshot = snapshot;
    this.hidden = hidden;
    this.request = request;
    this.statistics = statistics;
    this.topColumnId =
        request.top() instanceof ScanRequest.Top top ? table.columns().get(top.column()).id() : -1;
    List<Slice> all = bestFirst(spread(slices(store.contents()), request.maxBlocks()));
    this.slices =
        request.runs() instanceof LongPredicate runs
            ? all.stream().flatMap(slice -> slice.inRuns(runs).stream()).toList()
            : all;
  }

  /** A part of another scan. */
  private TableScan(TableScan whole, List<Slice> slices, ScanStatistics statistics) {
    this.columns = whole.columns;
    this.rangeColumnIds = whole.rangeColumnIds;
    this.topColumnId = whole.topColumnId;
    this.filters = whole.filters;
    this.snapshot = whole.snapshot;
    this.hidden = whole.hidden;
    this.request = whole.request;
    this.statistics = statistics;
    this.slices = slices;
    this.counted = whole.counted;
  }

  /** The same scan, which counts for the heat of the segments that it reads. */
  public TableScan counted() {
    counted = true;
    filters.add(rangeColumnIds, request.ranges());
    return this;
  }

  /**
   * Of a scan that has not begun, the rows from a row id on. Blocks without any are not touched.
   */
  public TableScan from(long firstRowId) {
    if (firstRowId <= 1) {
      return this;
    }
    List<Slice> later =
        slices.stream()
            .filter(slice -> slice.unit().lastRowId() >= firstRowId)
            .map(slice -> slice.fromRowId(firstRowId))
            .toList();
    return new TableScan(this, later, statistics);
  }

  /**
   * A scan of what the table holds now, cut into parts with about as many blocks to read each; null
   * when there are fewer blocks than {@value #MIN_BLOCKS} for each of two parts.
   *
   * @param most parts at most
   */
  public static @Nullable PartitionedScan partition(
      TableStore store,
      TableDefinition table,
      ColumnSelection columns,
      long snapshot,
      ScanRequest request,
      int most) {
    ScanStatistics skipped = new ScanStatistics();
    TableScan whole =
        new TableScan(store, table, columns, snapshot, null, request, skipped)
            .from(request.firstRowId());
    int[] starts = whole.starts(most);
    if (starts.length > 2) {
      whole.counted();
    }
    return starts.length <= 2
        ? null
        : new PartitionedScan() {
          @Override
          public int parts() {
            return starts.length - 1;
          }

          @Override
          public BatchCursor open(int part, ScanStatistics statistics) {
            if (part == 0) {
              statistics.add(skipped); // what was passed over when the scan was cut
            }
            return new TableScan(
                whole, whole.slices.subList(starts[part], starts[part + 1]), statistics);
          }
        };
  }

  /** Where parts start among the slices, and where the last one ends. */
  private int[] starts(int most) {
    int[] before = new int[slices.size() + 1]; // blocks to read before each slice
    for (int i = 0; i < slices.size(); i++) {
      ScanUnit unit = slices.get(i).unit();
      boolean passedOver = !request.tiers().contains(unit.block().tier()) || excluded(unit);
      before[i + 1] = before[i] + (passedOver ? 0 : 1);
    }
    int blocks = before[slices.size()];
    int parts = Math.max(1, Math.min(most, blocks / MIN_BLOCKS));
    int[] starts = new int[parts + 1];
    int slice = 0;
    for (int part = 1; part < parts; part++) {
      while (before[slice + 1] <= (long) blocks * part / parts) {
        slice++;
      }
      starts[part] = slice;
    }
    starts[parts] = slices.size();
    return starts;
  }

  /** Rows of a unit, by position. */
  private record Slice(ScanUnit unit, int from, int to) {
    static Slice all(ScanUnit unit) {
      return new Slice(unit, 0, unit.count());
    }

    /** Those in some runs; see {@link ScanRequest#runs}. */
    List<Slice> inRuns(LongPredicate wanted) {
      List<Slice> parts = new ArrayList<>();
      Slice rest = this;
      while (rest.from < to) {
        long run = unit.rowId(rest.from) / ScanRequest.RUN_ROWS;
        Slice later = rest.fromRowId((run + 1) * ScanRequest.RUN_ROWS);
        if (wanted.test(run)) {
          boolean adjoins = !parts.isEmpty() && parts.getLast().to == rest.from;
          parts.add(new Slice(unit, adjoins ? parts.removeLast().from : rest.from, later.from));
        }
        rest = later;
      }
      return parts;
    }

    /** Those from a row id on. */
    Slice fromRowId(long firstRowId) {
      int low = from;
      int high = unit.firstRowId() >= firstRowId ? from : to;
      while (low < high) {
        int middle = (low + high) >>> 1;
        if (unit.rowId(middle) < firstRowId) {
          low = middle + 1;
        } else {
          high = middle;
        }
      }
      return new Slice(unit, low, to);
    }
  }

  /** For a request of the first rows, the slices in the order of the best values they may have. */
  private List<Slice> bestFirst(List<Slice> all) {
    if (!(request.top() instanceof ScanRequest.Top(int _, TopBound bound))) {
      return all;
    }
    List<Slice> sorted = new ArrayList<>(all);
    if (bound.isDescending()) {
      // Delta chunks have no zone maps. They come last, and the newest tends to have the largest.
      int delta =
          (int) all.stream().filter(each -> each.unit() instanceof ScanUnit.DeltaUnit).count();
      Collections.reverse(sorted.subList(all.size() - delta, all.size()));
    }
    sorted.sort(Comparator.comparingLong(slice -> firstRank(slice.unit(), bound)));
    return sorted;
  }

  private long firstRank(ScanUnit unit, TopBound bound) {
    return unit.zone(topColumnId) instanceof ZoneMap(_, int nullCount, Long min, Long max)
        ? bound.firstRank(min, max, nullCount > 0)
        : Long.MIN_VALUE;
  }

  /** At most this many slices, evenly spread. */
  private static List<Slice> spread(List<Slice> slices, int most) {
    if (slices.size() <= most) {
      return slices;
    }
    List<Slice> some = new ArrayList<>(most);
    for (int i = 0; i < most; i++) {
      some.add(slices.get((int) ((long) i * slices.size() / most)));
    }
    return some;
  }

  /**
   * The slices to read. A segment that is sorted by a column with a range contributes only that
   * range.
   */
  private List<Slice> slices(TableContents contents) {
    List<Slice> all = new ArrayList<>();
    for (SegmentPlace place : contents.segments()) {
      RowRange rows =
          request.tiers().contains(place.segment().tier()) ? sortedRange(place.segment()) : null;
      if (rows == null || place.isPatched()) {
        place.blocks().forEach(block -> all.add(Slice.all(block)));
      } else {
        addBlocks(place, rows, all);
      }
    }
    ScanUnit.deltaOf(contents).forEach(unit -> all.add(Slice.all(unit)));
    return all;
  }

  /** The rows within the ranges of sorted columns; null when no column with a range is sorted. */
  private @Nullable RowRange sortedRange(Segment segment) {
    RowRange rows = null;
    for (int i = 0; i < rangeColumnIds.length; i++) {
      ColumnRange range = request.ranges().get(i);
      RowRange found =
          range.spans() == null
              ? segment.sortedRange(rangeColumnIds[i], range.lower(), range.upper())
              : null;
      if (found != null) {
        rows = rows == null ? found : rows.intersect(found);
      }
    }
    return rows;
  }

  private void addBlocks(SegmentPlace place, RowRange rows, List<Slice> all) {
    Segment segment = place.segment();
    int skipped = 0;
    for (int block = 0; block < segment.blockCount(); block++) {
      long start = segment.startRow(block);
      long from = Math.max(rows.from(), start);
      long to = Math.min(rows.to(), segment.startRow(block + 1));
      if (from < to) {
        all.add(new Slice(place.blocks().get(block), (int) (from - start), (int) (to - start)));
      } else {
        skipped++;
      }
    }
    if (skipped > 0) {
      statistics.add(segment.tier(), 0, 0, 0, skipped);
    }
  }

  @Override
  public @Nullable Batch next() {
    if (rest.hasNext()) {
      Batch batch = rest.next();
      statistics.add(slices.get(next - 1).unit().block().tier(), batch.size(), 0, 0, 0);
      return batch;
    }
    while (next < slices.size()) {
      Slice slice = slices.get(next++);
      ScanUnit unit = slice.unit();
      if (!request.tiers().contains(unit.block().tier())) {
        continue;
      }
      if (excluded(unit)) {
        statistics.add(unit.block().tier(), 0, 0, 0, 1);
        continue;
      }
      BulkWork.pace();
      if (counted) {
        unit.countScan();
      }
      Batch batch = unit.block().tier() == Tier.COLD ? readCold(slice) : read(slice);
      if (batch.size() > 0) {
        statistics.add(unit.block().tier(), batch.size(), encodedBytes(unit), 1, 0);
        return batch;
      }
    }
    return null;
  }

  /** The number of row versions in the blocks that a scan which has not begun would read. */
  public long rowsToRead() {
    long rows = 0;
    for (int slice = 0; slice < slices.size(); slice++) {
      ScanUnit unit = wanted(slice);
      rows += unit == null ? 0 : unit.count();
    }
    return rows;
  }

  private boolean excluded(ScanUnit unit) {
    for (int i = 0; i < rangeColumnIds.length; i++) {
      ZoneMap zone = unit.zone(rangeColumnIds[i]);
      if (zone != null && !zone.mayMatch(request.ranges().get(i), unit.count())) {
        return true;
      }
    }
    return (request.top() instanceof ScanRequest.Top(int _, TopBound bound)
            && bound.excludes(firstRank(unit, bound)))
        || columns.excludes(unit.block());
  }

  private @Nullable ScanUnit wanted(int slice) {
    ScanUnit unit = slices.get(slice).unit();
    return request.tiers().contains(unit.block().tier()) && !excluded(unit) ? unit : null;
  }

  /** Reads a block while the store sends the next ones. */
  private Batch readCold(Slice slice) {
    RowBlock block = slice.unit().block();
    RemoteUse before = block.use();
    FetchAhead fetches = ahead;
    if (fetches == null) {
      fetches = new FetchAhead(slices.size(), this::wanted, columns::ids);
      ahead = fetches;
    }
    fetches.reading(next - 1, slice.unit());
    Batch batch = RemoteWait.checking(statistics.check(), () -> read(slice));
    statistics.add(block.use().since(before));
    return batch;
  }

  private Batch read(Slice slice) {
    ScanUnit unit = slice.unit();
    int prefix = hidden == null ? unit.visiblePrefix(snapshot) : -1;
    if (prefix >= 0 && prefix <= slice.from()) {
      return Batch.of(0);
    }
    // Shared values are copied when they are read, so only those of visible rows are.
    boolean byRows =
        encodedBytes(unit) > 2L * Batch.TARGET_BYTES
            || (unit.block() instanceof DeltaPage page && page.sharesAny(columns.columns().ids()));
    if (!byRows && prefix > 0 && slice.from() == 0 && slice.to() == unit.count()) {
      return columns.read(unit.block(), prefix, unit::rowIds);
    }
    int[] positions = new int[slice.to() - slice.from()];
    int count =
        withoutHidden(
            unit, positions, unit.visibleRows(snapshot, slice.from(), slice.to(), positions));
    if (count == 0) {
      return Batch.of(0);
    }
    if (byRows) {
      rest = inBatches(unit, Arrays.copyOf(positions, count));
      return rest.next();
    }
    return columns.read(unit.block(), unit.count(), unit::rowIds).select(positions, count);
  }

  private long encodedBytes(ScanUnit unit) {
    long bytes = 0;
    for (int columnId : columns.ids(unit.block())) {
      bytes += columnId < 0 ? 0 : unit.encodedBytes(columnId);
    }
    return bytes;
  }

  /**
   * Reads some rows of a block. If an earlier release or a process with a larger heap wrote it,
   * they may take several batches.
   */
  private Iterator<Batch> inBatches(ScanUnit unit, int[] positions) {
    RowBlock[] blocks = new RowBlock[positions.length];
    Arrays.fill(blocks, unit.block());
    return new LocatedRows(
            Arrays.stream(positions).mapToLong(unit::rowId).toArray(), blocks, positions)
        .split(columns.columns()).stream().map(rows -> rows.read(columns.columns())).iterator();
  }

  private int withoutHidden(ScanUnit unit, int[] positions, int count) {
    if (hidden == null) {
      return count;
    }
    int kept = 0;
    for (int i = 0; i < count; i++) {
      if (!hidden.test(unit.rowId(positions[i]))) {
        positions[kept++] = positions[i];
      }
    }
    return kept;
  }
}
