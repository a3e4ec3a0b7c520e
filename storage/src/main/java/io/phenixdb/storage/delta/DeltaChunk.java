package io.phenixdb.storage.delta;

import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.batch.NullColumns;
import io.phenixdb.storage.column.batch.RowSizes;
import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.column.codec.ColumnCodec;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.delta.StoredColumns.Encoded;
import java.lang.foreign.MemorySegment;
import java.util.Arrays;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Up to {@value #ROWS} rows with consecutive positions, each with the timestamps between which it
 * is visible: {@code begin <= snapshot < end}. One writer appends and ends rows, others read
 * without locks; timestamps never fall from one position to the next.
 *
 * <p>A reader may read the rows whose commit was published before it took its snapshot. Positions
 * that no commit has filled (its write failed) are absent: they end when they begin.
 */
public final class DeltaChunk {
  /** Rows of a full chunk; a power of two, and the rows of a segment's block. */
  public static final int ROWS = 4096;

  /** The end timestamp of a live row. */
  public static final long NO_END = BlockTombstones.NO_END;

  private final boolean fullExpected;
  private volatile Columns columns = Columns.NONE;

  /** What is not in {@link #columns}, or null. */
  private volatile @Nullable StoredColumns stored;

  // Rows of one commit share their begin, and most rows have no end: the arrays come when needed.
  private long firstBegin;
  private long lastBegin;
  private volatile long @Nullable [] begins;
  private volatile @Nullable BlockTombstones ends;
  private volatile int count;

  /** Whether it has {@link OriginColumns}. Written before the first row with one is published. */
  private boolean hasOrigins;

  /** An empty chunk that starts small. */
  public DeltaChunk() {
    this(false);
  }

  /**
   * An empty chunk.
   *
   * @param fullExpected whether room is made for all rows at once, because many will come
   */
  public DeltaChunk(boolean fullExpected) {
    this.fullExpected = fullExpected;
  }

  /**
   * A full chunk over {@value #ROWS} rows that all begin at a timestamp and no longer change; it
   * shares the columns' arrays.
   */
  public static DeltaChunk over(long begin, int[] columnIds, ColumnVector[] source) {
    DeltaChunk chunk = new DeltaChunk(true);
    GrowingColumn[] adopted = new GrowingColumn[source.length];
    for (int i = 0; i < adopted.length; i++) {
      assert source[i].size() == ROWS : source[i].size();
      adopted[i] = GrowingColumn.over(source[i]);
    }
    chunk.hasOrigins = OriginColumns.areAmong(columnIds);
    chunk.columns = new Columns(columnIds.clone(), adopted);
    chunk.firstBegin = begin;
    chunk.lastBegin = begin;
    chunk.count = ROWS;
    return chunk;
  }

  private record Columns(int[] ids, GrowingColumn[] columns) {
    static final Columns NONE = new Columns(new int[0], new GrowingColumn[0]);

    @Nullable GrowingColumn find(int id) {
      // The ids are consecutive unless a column was dropped.
      int likely = ids.length == 0 ? -1 : id - ids[0];
      if (likely >= 0 && likely < ids.length && ids[likely] == id) {
        return columns[likely];
      }
      for (int i = 0; i < ids.length; i++) {
        if (ids[i] == id) {
          return columns[i];
        }
      }
      return null;
    }
  }

  /** A chunk over rows in a file that all begin at a timestamp. It need not be full. */
  public static DeltaChunk over(long begin, StoredColumns source) {
    DeltaChunk chunk = new DeltaChunk(true);
    chunk.hasOrigins = OriginColumns.areAmong(source.ids());
    chunk.stored = source;
    chunk.firstBegin = begin;
    chunk.lastBegin = begin;
    chunk.count = source.rows();
    return chunk;
  }

  /** Positions in use, absent ones included. */
  public int count() {
    return count;
  }

  /** Rows that have an end, absent ones included. */
  public int endedCount() {
    BlockTombstones all = ends;
    return all == null ? 0 : all.count();
  }

  /**
   * Appends rows that become visible at {@code begin}. Writer only.
   *
   * @param position where the first one goes, at or behind {@link #count}
   * @param columnIds ids of the columns of {@code source}
   */
  public void append(
      long begin, int position, int[] columnIds, ColumnVector[] source, int from, int rows) {
    int old = count;
    int end = position + rows;
    assert position >= old && end <= ROWS : position + " + " + rows + " after " + old;
    setBegins(begin, old, end);
    for (int absent = old; absent < position; absent++) { // They end when they begin.
      var unused = ends().mark(absent, begin, 0);
    }
    takeBack();
    hasOrigins |= OriginColumns.areAmong(columnIds);
    if (columns == Columns.NONE) {
      columns = newColumns(columnIds, source);
    }
    for (int i = 0; i < columnIds.length; i++) {
      GrowingColumn column = column(columnIds[i], source[i].type());
      column.padTo(position);
      column.append(source[i], from, rows);
    }
    for (GrowingColumn column : columns.columns()) {
      column.padTo(end);
      if (end == ROWS) {
        column.trim();
      }
    }
    count = end;
  }

  /**
   * Appends one row as {@link #append} does, if it has the chunk's columns and takes no new memory.
   * Otherwise it changes nothing and returns false. Writer only.
   */
  public boolean appendInPlace(
      long begin, int position, int[] columnIds, ColumnVector[] source, int row) {
    long[] allBegins = begins;
    Columns current = columns;
    // The last row of a chunk trims its columns.
    if (position != count
        || position == ROWS - 1
        || allBegins == null
        || position >= allBegins.length
        || current == Columns.NONE
        || !Arrays.equals(columnIds, current.ids())) {
      return false;
    }
    GrowingColumn[] targets = current.columns();
    for (int i = 0; i < targets.length; i++) {
      if (!targets[i].stage(source[i], row)) {
        return false;
      }
    }
    for (GrowingColumn target : targets) {
      target.keepStaged();
    }
    lastBegin = begin;
    allBegins[position] = begin;
    count = position + 1;
    return true;
  }

  private void setBegins(long begin, int from, int to) {
    lastBegin = begin;
    long[] all = begins;
    if (from == 0) {
      firstBegin = begin;
    } else if (all != null || begin != firstBegin) {
      if (all == null) {
        all = new long[capacity(to)];
        Arrays.fill(all, 0, from, firstBegin);
      } else if (all.length < to) {
        all = Arrays.copyOf(all, capacity(to));
      }
      Arrays.fill(all, from, to, begin);
      begins = all;
    }
  }

  private BlockTombstones ends() {
    BlockTombstones all = ends;
    if (all == null) {
      all = new BlockTombstones(ROWS);
      ends = all;
    }
    return all;
  }

  private int capacity(int rows) {
    return fullExpected ? ROWS : GrowingColumn.capacity(rows);
  }

  /** Columns for the first rows, all at once. */
  private Columns newColumns(int[] columnIds, ColumnVector[] source) {
    GrowingColumn[] fresh = new GrowingColumn[source.length];
    for (int i = 0; i < fresh.length; i++) {
      fresh[i] = new GrowingColumn(source[i].type(), fullExpected ? ROWS : 0);
    }
    return new Columns(columnIds.clone(), fresh);
  }

  private GrowingColumn column(int id, DataType type) {
    Columns current = columns;
    GrowingColumn column = current.find(id);
    if (column == null) {
      column = new GrowingColumn(type, fullExpected ? ROWS : 0);
      column.padTo(count);
      int width = current.ids().length;
      int[] ids = Arrays.copyOf(current.ids(), width + 1);
      GrowingColumn[] all = Arrays.copyOf(current.columns(), width + 1);
      ids[width] = id;
      all[width] = column;
      columns = new Columns(ids, all);
    }
    return column;
  }

  /** Writes the columns one after the other, and returns where each begins and the last ends. */
  int[] writeColumns(ByteWriter out) {
    Columns current = columns;
    int[] starts = new int[current.ids().length + 1];
    for (int i = 0; i < current.ids().length; i++) {
      GrowingColumn column = current.columns()[i];
      ColumnCodec.writePacked(column.view(column.type(), count), out);
      starts[i + 1] = out.size();
    }
    return starts;
  }

  /** The columns when they are in a file, else null. */
  public @Nullable StoredColumns stored() {
    return columns == Columns.NONE ? stored : null;
  }

  /**
   * Replaces the columns in memory with their copies in a file. Writer only.
   *
   * @param starts what {@link #writeColumns} has returned
   */
  void moveTo(int[] starts, MemorySegment file) {
    Columns moved = columns;
    DataType[] types = new DataType[moved.ids().length];
    Encoded[] parts = new Encoded[types.length];
    for (int i = 0; i < types.length; i++) {
      types[i] = moved.columns()[i].type();
      parts[i] = Encoded.in(file, starts[i], starts[i + 1]);
    }
    stored = new StoredColumns(count, moved.ids(), types, parts);
    columns = Columns.NONE; // Readers look here first.
  }

  /** Has the columns in memory again, because more rows come. */
  private void takeBack() {
    StoredColumns file = stored();
    if (file != null) {
      GrowingColumn[] taken = new GrowingColumn[file.ids().length];
      for (int i = 0; i < taken.length; i++) {
        ColumnVector column = file.column(file.ids()[i], file.types()[i]);
        taken[i] = new GrowingColumn(column.type(), ROWS);
        taken[i].append(column, 0, column.size());
      }
      columns = new Columns(file.ids(), taken);
    }
  }

  /** Ends a row; returns false when it had an end already. Writer only. */
  public boolean end(int position, long timestamp) {
    return end(position, timestamp, 0);
  }

  /**
   * Ends a row; returns false when it had an end already. Writer only.
   *
   * @param oldest no snapshot is older than this one, now or later
   */
  public boolean end(int position, long timestamp, long oldest) {
    return ends().mark(position, timestamp, oldest);
  }

  /** Takes an end back: the writer of a private chunk undoes its own work. Writer only. */
  public void reopen(int position) {
    ends().reopen(position);
  }

  /** When a row begins. */
  public long begin(int position) {
    long[] all = begins;
    return all == null ? firstBegin : all[position];
  }

  /** When a row ends, or {@link #NO_END}. */
  public long end(int position) {
    BlockTombstones all = ends;
    return all == null ? NO_END : all.end(position);
  }

  /**
   * Whether a snapshot sees the row. When the row began is looked at only where the chunk's last
   * row has not begun: each look at a row is likely to miss the processor's caches.
   */
  public boolean visible(int position, long snapshot) {
    return position < count
        && (lastBegin <= snapshot || begin(position) <= snapshot)
        && snapshot < end(position);
  }

  /** How many positions, from the first, have begun by a snapshot. */
  public int begunCount(long snapshot) {
    int high = count;
    if (high == 0 || begin(high - 1) <= snapshot) {
      return high;
    }
    long[] all = begins;
    if (all == null) {
      return 0;
    }
    int low = 0;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (all[middle] <= snapshot) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /**
   * A column's first rows, sharing memory with the chunk.
   *
   * @param rows at most a {@link #count} read before
   */
  public ColumnVector column(int columnId, DataType type, int rows) {
    GrowingColumn column = columns.find(columnId);
    if (column != null) {
      return column.view(type, rows);
    }
    StoredColumns file = stored;
    if (file == null || !file.has(columnId)) {
      return NullColumns.of(type, rows);
    }
    ColumnVector all = file.column(columnId, type);
    return rows == all.size() ? all : GrowingColumn.over(all).view(type, rows);
  }

  /** The size of each value of a column that the chunk has; their mean if they are in a file. */
  public IntUnaryOperator valueSizes(int columnId, DataType type) {
    StoredColumns file = stored();
    return file == null || !file.has(columnId)
        ? RowSizes.valueSizes(column(columnId, type, count))
        : _ -> file.meanBytes(columnId);
  }

  /** Whether some row came with a column or its origin; if not, all are older than the column. */
  public boolean has(int columnId) {
    return stores(columnId) || shares(columnId);
  }

  /** Whether some row has an origin in place of its value of a column. */
  public boolean shares(int columnId) {
    return hasOrigins && columnId >= 0 && stores(OriginColumns.of(columnId));
  }

  /** The ids of the columns that it {@link #shares}. */
  public IntStream sharedColumnIds() {
    int[] ids = columns.ids();
    return Arrays.stream(ids.length == 0 && stored instanceof StoredColumns file ? file.ids() : ids)
        .filter(OriginColumns::isOrigin)
        .map(OriginColumns::valuesOf);
  }

  /** The origins of a column in all rows. */
  public LongColumn origins(int columnId) {
    return (LongColumn) column(OriginColumns.of(columnId), DataType.BIGINT, count);
  }

  /** Whether some row came with the column or origin column that has an id. */
  public boolean stores(int columnId) {
    return columns.find(columnId) != null
        || (stored instanceof StoredColumns file && file.has(columnId));
  }

  /** Bytes held in memory. */
  public long memoryBytes() {
    long[] allBegins = begins;
    BlockTombstones allEnds = ends;
    long sum = 8L * (allBegins == null ? 0 : allBegins.length);
    sum += allEnds == null ? 0 : allEnds.memoryBytes();
    for (GrowingColumn column : columns.columns()) {
      sum += column.memoryBytes();
    }
    return sum;
  }

  /** The ends of its rows; null while none has ended. */
  public @Nullable BlockTombstones tombstones() {
    return ends;
  }
}
