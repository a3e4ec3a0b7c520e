package io.phenixdb.storage.table.segment;

import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.catalog.TierPlace;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.batch.NullColumns;
import io.phenixdb.storage.column.batch.VectorBlock;
import io.phenixdb.storage.column.batch.VectorColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.engine.read.RemoteUse;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.table.heat.CountMemory;
import io.phenixdb.storage.table.heat.SegmentReads;
import io.phenixdb.storage.table.segment.SegmentFooter.Block;
import io.phenixdb.storage.table.segment.SegmentFooter.BlockPart;
import io.phenixdb.storage.tier.ObjectStore;
import io.phenixdb.storage.tier.ObjectStore.Span;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * An open segment. Blocks are read, verified and decoded on demand, and stay in a cache that all
 * segments share. Thread-safe; the end marks have one writer.
 */
public final class Segment {
  private static final int LONG_VECTOR = 256;
  private static final int FEW_ROWS_SHARE = 16;

  private final long id;
  private volatile Tier tier;
  private final String name;
  private final TierPlace own;
  private final long sizeBytes;
  private final long crc32c;
  private final ObjectStore store;
  private final SegmentFooter footer;

  /** The id of the column at each position. */
  private final int[] columnIds;

  private final BlockReader reader;
  private final long[] starts;
  private final @Nullable SortedSearch[] searches;
  private final SegmentTombstones ends;
  private final BlockCache.Slots cached;
  private final BlockCache.Slots cachedLabels;
  private final SegmentReads reads;
  private final Consumer<DatabaseException> repair;
  private volatile boolean released;

  /** By slot, created on demand. Racy, because a lost one is only created again. */
  private volatile @Nullable SegmentVectors @Nullable [] vectors;

  /**
   * Where a segment is.
   *
   * @param id unique within the database
   * @param name the object's name in its store
   */
  public record Address(long id, Tier tier, String name, long sizeBytes, long crc32c) {}

  /**
   * Opens a segment whose reads are not counted.
   *
   * @throws DatabaseException XX001 when it is damaged, 0A000 when a newer release wrote it
   */
  public Segment(Address address, ObjectStore store, BlockCache cache) {
    this(
        address,
        store,
        cache,
        new CountMemory(0),
        SegmentFooters.NONE,
        damage -> {
          throw damage;
        });
  }

  /**
   * Opens a segment: reads and verifies its footer, unless that is known.
   *
   * @param counts what counting its reads may take
   * @param repair is notified of corruption; returns once the object is repaired, or throws
   * @throws DatabaseException XX001 when it is damaged, 0A000 when a newer release wrote it
   */
  public Segment(
      Address address,
      ObjectStore store,
      BlockCache cache,
      CountMemory counts,
      SegmentFooters known,
      Consumer<DatabaseException> repair) {
    this.repair = repair;
    this.id = address.id();
    this.tier = address.tier();
    this.name = address.name();
    this.own = TierPlace.of(tier, name);
    this.sizeBytes = address.sizeBytes();
    this.crc32c = address.crc32c();
    this.store = store;
    this.footer = known.find(name) instanceof SegmentFooter found ? found : readableFooter();
    this.columnIds = footer.columns().stream().mapToInt(column -> column.id()).toArray();
    this.cachedLabels = cache.slots(tableId(), Math.max(0, footer.series().numbersPosition()));
    this.reader = new BlockReader(store, name, footer, cachedLabels, this::repair);
    this.starts = starts(footer.blocks());
    this.searches = searches();
    int[] blockRows = footer.blocks().stream().mapToInt(Block::rows).toArray();
    this.ends = new SegmentTombstones(blockRows);
    this.cached = cache.slots(tableId(), footer.blocks().size() * footer.columns().size());
    this.reads = new SegmentReads(blockRows, counts);
  }

  private static long[] starts(List<Block> blocks) {
    long[] starts = new long[blocks.size() + 1];
    for (int i = 0; i < blocks.size(); i++) {
      starts[i + 1] = starts[i] + blocks.get(i).rows();
    }
    return starts;
  }

  /** By position, how to find values in the columns that are sorted. */
  private @Nullable SortedSearch[] searches() {
    @Nullable SortedSearch[] all = new SortedSearch[footer.columns().size()];
    for (SortedColumn sorted : footer.sorted()) {
      int position = sorted.position();
      ZoneMap[] zones =
          footer.blocks().stream()
              .map(block -> block.parts().get(position).zone())
              .toArray(ZoneMap[]::new);
      all[position] =
          new SortedSearch(starts, zones, sorted.model(), block -> columnAt(block, position));
    }
    return all;
  }

  private SegmentFooter readableFooter() {
    try {
      return readFooter();
    } catch (DatabaseException e) {
      if (e.state() != SqlState.DATA_CORRUPTED || !store.dropCopies(name)) {
        repair(e);
      }
      return readFooter();
    }
  }

  /** Repairs the corruption that caused a read to fail, or throws. */
  public void repair(DatabaseException failure) {
    if (failure.state() != SqlState.DATA_CORRUPTED || released) {
      throw failure;
    }
    repair.accept(failure);
  }

  private SegmentFooter readFooter() {
    String location = location();
    int overhead = SegmentFooter.HEADER_BYTES + SegmentFooter.TRAILER_BYTES;
    if (sizeBytes < overhead || store.sizeBytes(name) != sizeBytes) {
      throw damaged(0, "it has another size than " + sizeBytes + " bytes");
    }
    ByteBuffer header =
        store.getRange(name, 0, SegmentFooter.HEADER_BYTES).order(ByteOrder.LITTLE_ENDIAN);
    if (header.getInt(0) != SegmentFooter.MAGIC) {
      throw damaged(0, "it is no segment");
    }
    int version = header.getInt(4);
    if (version > SegmentFooter.FORMAT_VERSION) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          location
              + " has format version "
              + version
              + ", this release reads up to "
              + SegmentFooter.FORMAT_VERSION
              + "; open it with a newer release");
    }
    long trailerAt = sizeBytes - SegmentFooter.TRAILER_BYTES;
    ByteBuffer trailer = store.getRange(name, trailerAt, SegmentFooter.TRAILER_BYTES);
    int length = SegmentFooter.length(trailer, sizeBytes, location);
    int crc = trailer.slice().order(ByteOrder.LITTLE_ENDIAN).getInt(4);
    ByteBuffer bytes = store.getRange(name, trailerAt - length, length);
    String source = location + " offset " + (trailerAt - length);
    return SegmentFooter.read(bytes, crc, version, sizeBytes, source);
  }

  private DatabaseException damaged(long offset, String what) {
    return BlockReader.damaged(location(), offset, what);
  }

  SegmentFooter footer() {
    return footer;
  }

  /** Unique within the database. */
  public long id() {
    return id;
  }

  public Tier tier() {
    return tier;
  }

  /** Its tier, or the user-defined tier whose folder it is in. */
  public TierPlace place() {
    return own.tier() == tier ? own : TierPlace.of(tier);
  }

  /** Moves the segment between HOT and WARM, whose files are the same. Maintenance only. */
  public void retier(Tier other) {
    assert tier != Tier.COLD && other != Tier.COLD : tier + " to " + other;
    tier = other;
  }

  /** The object's name in its store. */
  public String name() {
    return name;
  }

  /** Its location, for messages. */
  public String location() {
    return store.location(name);
  }

  /** The table whose rows it holds. */
  public long tableId() {
    return footer.tableId();
  }

  public long sizeBytes() {
    return sizeBytes;
  }

  /** Checksum of the whole object. */
  public long crc32c() {
    return crc32c;
  }

  /** Marks of ended rows. */
  public SegmentTombstones ends() {
    return ends;
  }

  /** How it is read. */
  public SegmentReads reads() {
    return reads;
  }

  /** Takes over the end marks of a file. */
  public void restoreEnds(byte[] bytes, String source) {
    ends.restore(bytes, id, source);
  }

  /** Rows, ended ones included. */
  public long rows() {
    return footer.rows();
  }

  public int blockCount() {
    return footer.blocks().size();
  }

  /** Rows of a block. */
  public int blockRows(int block) {
    return footer.blocks().get(block).rows();
  }

  /** The smallest row id, or 0. Linear in the number of blocks, as are the next two. */
  public long firstRowId() {
    return footer.blocks().stream().mapToLong(SegmentFooter.Block::firstRowId).min().orElse(0);
  }

  /** The largest row id, or 0. */
  public long lastRowId() {
    return footer.blocks().stream().mapToLong(SegmentFooter.Block::lastRowId).max().orElse(0);
  }

  /** Whether its rows are clustered by a vector, so that their ids ascend only within a block. */
  public boolean isClustered() {
    for (int block = 1; block < blockCount(); block++) {
      if (firstRowId(block) < lastRowId(block - 1)) {
        return true;
      }
    }
    return false;
  }

  /** The smallest row id of a block. */
  public long firstRowId(int block) {
    return footer.blocks().get(block).firstRowId();
  }

  /** The largest row id of a block. */
  public long lastRowId(int block) {
    return footer.blocks().get(block).lastRowId();
  }

  /** Whether the row ids of a block follow each other without a gap. */
  public boolean isDense(int block) {
    return lastRowId(block) - firstRowId(block) == blockRows(block) - 1L;
  }

  /** The smallest begin timestamp in a block. */
  public long minBegin(int block) {
    return footer.blocks().get(block).minBegin();
  }

  /** The largest begin timestamp in a block. */
  public long maxBegin(int block) {
    return footer.blocks().get(block).maxBegin();
  }

  /** The row ids of a block, ascending; not to be changed. */
  public long[] rowIds(int block) {
    return ((LongColumn) columnAt(block, 0)).values();
  }

  /** The begin timestamps of a block; not to be changed. */
  public long[] begins(int block) {
    return ((LongColumn) columnAt(block, 1)).values();
  }

  private int position(int columnId) {
    for (int i = 2; i < columnIds.length; i++) {
      if (columnIds[i] == columnId) {
        return i;
      }
    }
    return -1;
  }

  /** Whether the segment has a column; if not, it is older than that. */
  public boolean has(int columnId) {
    return position(columnId) >= 0;
  }

  /** Whether it stores no other columns than these, besides those that are not the table's. */
  public boolean hasOnly(int[] wantedIds) {
    return Arrays.stream(wantedIds).filter(this::has).count()
        == Arrays.stream(columnIds).filter(id -> id >= 0).count() - 2L * paths().size();
  }

  /** The paths of JSONB columns that some of its blocks keep as columns. */
  public List<StoredPath> paths() {
    return footer.paths();
  }

  /** The zone map of a column in a block, or null when the segment is older than the column. */
  public @Nullable ZoneMap zone(int block, int columnId) {
    int position = position(columnId);
    return position < 0 ? null : footer.blocks().get(block).parts().get(position).zone();
  }

  /** The first row of a block, counted through the segment; of the block behind the last: all. */
  public long startRow(int block) {
    return starts[block];
  }

  /**
   * The rows in which a column that is sorted in this segment lies within a range, both bounds
   * inclusive; null when the column is not sorted here. Decodes at most two blocks, O(log rows).
   */
  public @Nullable RowRange sortedRange(
      int columnId, @Nullable Object lower, @Nullable Object upper) {
    int position = position(columnId);
    SortedSearch search = position < 0 ? null : searches[position];
    return search == null || !search.comparable(lower) || !search.comparable(upper)
        ? null
        : search.find(lower, upper);
  }

  /** Encoded bytes of a column in a block, 0 when the segment is older than the column. */
  public int encodedBytes(int block, int columnId) {
    int position = position(columnId);
    if (position >= 0 && reader.label(block, position) instanceof SeriesTable.Label label) {
      return Math.ceilDiv(label.span().lengthBytes(), blockCount());
    }
    return position < 0 ? 0 : footer.blocks().get(block).parts().get(position).lengthBytes();
  }

  /** The name of the codec of a column in a block that the segment has. */
  public String codec(int block, int columnId) {
    return reader.codec(block, position(columnId));
  }

  /** All rows of a column in a block, as the column's current type. */
  public ColumnVector column(int block, int columnId, DataType type) {
    int position = position(columnId);
    if (position < 0) {
      return NullColumns.of(type, blockRows(block));
    }
    ColumnVector column = columnAt(block, position);
    return column.as(type);
  }

  /**
   * Some rows of a column in a block, as the column's current type. A few of them are read without
   * decoding the others.
   *
   * @param rows their positions in the block
   */
  public ColumnVector values(int block, int columnId, DataType type, int[] rows, int count) {
    int position = position(columnId);
    if (position < 0) {
      return NullColumns.of(type, count);
    }
    int slot = slot(block, position);
    if (tier != Tier.COLD
        && isFewLongVectors(type, block, count)
        && !cached.holds(slot)
        && vectors(block, columnId) instanceof SegmentVectors stored
        && stored.isInPlace()) {
      return stored.gather(type, rows, count);
    }
    boolean singly =
        tier != Tier.COLD
            && !cached.holds(slot)
            && (cached.readsSingly(slot, count) || reader.isOversized(block, position));
    ColumnVector column =
        singly
            ? reader.decode(block, position, rows, count)
            : columnFor(block, position, count).gather(rows, count);
    return column.as(type);
  }

  /** A COLD block is decoded even for one row, which says little about further reads. */
  private ColumnVector columnFor(int block, int position, int wantedRows) {
    return tier == Tier.COLD && wantedRows <= blockRows(block) / FEW_ROWS_SHARE
        ? cached.getForLookup(slot(block, position), () -> reader.decode(block, position))
        : columnAt(block, position);
  }

  /** Decoding such a block takes milliseconds, and would evict many others from the cache. */
  private boolean isFewLongVectors(DataType type, int block, int count) {
    return type.kind() == TypeKind.VECTOR
        && type.precision() >= LONG_VECTOR
        && count <= blockRows(block) / FEW_ROWS_SHARE;
  }

  /** The vectors of a column that the segment has. A COLD block is read as a whole. */
  public VectorBlock vectors(int block, int columnId) {
    int position = position(columnId);
    if (tier == Tier.COLD) {
      return (VectorColumn) columnAt(block, position);
    }
    @Nullable SegmentVectors[] all = vectors;
    if (all == null) {
      all = new SegmentVectors[blockCount() * columnIds.length];
      vectors = all;
    }
    int slot = slot(block, position);
    SegmentVectors found = all[slot];
    if (found == null || found.hasFailed()) {
      found =
          reader.repairing(
              () -> new SegmentVectors(reader.new Part(block, position), cached, slot));
      all[slot] = found;
    }
    return found;
  }

  /** The approximate size of each value of a column that the segment has. */
  public IntUnaryOperator valueSizes(int block, int columnId) {
    int position = position(columnId);
    return reader.valueSizes(
        block, position, tier == Tier.COLD ? () -> columnAt(block, position) : null);
  }

  /** As {@link #column}, or null when the block is not in memory. */
  public @Nullable ColumnVector residentColumn(int block, int columnId, DataType type) {
    int position = position(columnId);
    if (position < 0) {
      return NullColumns.of(type, blockRows(block));
    }
    ColumnVector column = cached.peek(slot(block, position));
    return column == null ? null : column.as(type);
  }

  /** Its part of the block cache. */
  BlockCache.Slots cached() {
    return cached;
  }

  /** The number in {@link #cached} of a column in a block, or -1 when the segment is older. */
  int slotOfColumn(int block, int columnId) {
    int position = position(columnId);
    return position < 0 ? -1 : slot(block, position);
  }

  /** Whether columns of a block are in memory or read in place, as far as the segment has them. */
  public boolean isResident(int block, int[] wantedIds) {
    for (int columnId : wantedIds) {
      int position = columnId < 0 ? -1 : position(columnId);
      if (position >= 0
          && !cached.holds(slot(block, position))
          && !isReadInPlace(block, position)) {
        return false;
      }
    }
    return true;
  }

  /** Rows of blocks of which a column is in memory. */
  public long residentRows() {
    long rows = 0;
    for (int block = 0; block < blockCount(); block++) {
      boolean resident = false;
      for (int position = 2; position < footer.columns().size() && !resident; position++) {
        resident = cached.holds(slot(block, position));
      }
      rows += resident ? blockRows(block) : 0;
    }
    return rows;
  }

  private int slot(int block, int position) {
    return block * columnIds.length + position;
  }

  private ColumnVector columnAt(int block, int position) {
    return cached.get(slot(block, position), () -> reader.decode(block, position));
  }

  /**
   * Takes decoded rows over, so that they need not be decoded when they are read.
   *
   * @param columns the table's columns in the order in which they were written
   */
  public void warm(int block, long[] rowIds, long[] begins, ColumnVector[] columns) {
    cached.put(slot(block, 0), new LongColumn(DataType.BIGINT, rowIds, null, rowIds.length));
    cached.put(slot(block, 1), new LongColumn(DataType.BIGINT, begins, null, begins.length));
    for (int i = 0; i < columns.length; i++) {
      // Operators are several times faster on the dictionary that the file has.
      boolean hasDictionary =
          tier != Tier.COLD
              && columns[i] instanceof BytesColumn texts
              && texts.dictionary() == null
              && footer.blocks().get(block).parts().get(2 + i).lengthBytes() < texts.byteCount();
      cached.put(slot(block, 2 + i), hasDictionary ? reader.decode(block, 2 + i) : columns[i]);
    }
  }

  /** Columns of blocks that are in memory, numbered through the blocks, ascending. */
  public int[] residentColumns() {
    return cached.held();
  }

  /**
   * Loads a column of a block into the cache, unless that would evict blocks that are in use.
   *
   * @param number as in {@link #residentColumns}; an invalid one is ignored
   * @return whether there was room
   */
  public boolean prefetch(int number) {
    int columns = footer.columns().size();
    return isReadInPlace(number / columns, number % columns)
        || cached.prefetch(number, () -> reader.decode(number / columns, number % columns));
  }

  /** Whether a column of a block has long vectors that are read from a mapped file. */
  private boolean isReadInPlace(int block, int position) {
    return tier != Tier.COLD
        && block < blockCount()
        && isFewLongVectors(footer.columns().get(position).type(), block, 1)
        && vectors(block, columnIds[position]) instanceof SegmentVectors stored
        && stored.isInPlace();
  }

  /** Whether it was replaced, so that its file may be gone. */
  public boolean isReleased() {
    return released;
  }

  /** Releases the cached blocks when the segment is no longer used. */
  public void release() {
    released = true;
    cached.release();
    cachedLabels.release();
    reads.release();
  }

  /**
   * Tells the store which parts of some blocks will be read: those columns that are not in memory,
   * and what says which rows a block has where that is not known without.
   */
  public void fetchAhead(List<Integer> blocks, int[] columnIds) {
    List<Span> spans = new ArrayList<>();
    for (int block : blocks) {
      if (!isDense(block)) {
        addMissing(block, 0, spans);
      }
      if (minBegin(block) != maxBegin(block)) {
        addMissing(block, 1, spans);
      }
      for (int columnId : columnIds) {
        int position = columnId < 0 ? -1 : position(columnId);
        if (position >= 0) {
          addMissing(block, position, spans);
        }
      }
    }
    fetchAhead(spans);
  }

  /** The same for columns of blocks that are numbered as in {@link #residentColumns}. */
  public void fetchAhead(int[] numbers) {
    int columns = footer.columns().size();
    List<Span> spans = new ArrayList<>();
    for (int number : numbers) {
      if (number < footer.blocks().size() * columns) {
        addMissing(number / columns, number % columns, spans);
      }
    }
    fetchAhead(spans);
  }

  private void fetchAhead(List<Span> spans) {
    if (tier == Tier.COLD && !spans.isEmpty()) {
      store.fetchAhead(name, spans);
    }
  }

  private void addMissing(int block, int position, List<Span> spans) {
    if (cached.holds(slot(block, position))) {
      return;
    }
    List<BlockPart> parts = footer.blocks().get(block).parts();
    if (reader.label(block, position) instanceof SeriesTable.Label label) {
      spans.add(parts.get(footer.series().numbersPosition()).span());
      if (!cachedLabels.holds(position)) {
        spans.add(label.span());
      }
    } else {
      spans.add(parts.get(position).span());
    }
  }

  /** The ascending byte ranges with the row ids, the values of some columns and the metadata. */
  public List<Span> index(Set<Integer> columnIds) {
    return SegmentIndex.spans(footer, sizeBytes, columnIds);
  }

  /** What the calling thread has asked of object stores so far. */
  public RemoteUse use() {
    return store.use();
  }

  /**
   * Reads every block and verifies checksums and row ids.
   *
   * @return blocks verified
   * @throws DatabaseException XX001 naming file and offset
   */
  public long verify() {
    long verified = 0;
    for (SeriesTable.Label label : footer.series().labels()) {
      var _ = reader.repairing(() -> reader.decode(label));
    }
    for (int block = 0; block < blockCount(); block++) {
      long lastRowId = 0;
      fetchAhead(footer.blocks().get(block).parts().stream().map(BlockPart::span).toList());
      for (int position = 0; position < footer.columns().size(); position++) {
        ColumnVector column = reader.decode(block, position);
        reader.verifyPages(block, position);
        if (position == 0) {
          for (int row = 0; row < column.size(); row++) {
            long rowId = ((LongColumn) column).get(row);
            if (rowId <= lastRowId) {
              throw damaged(
                  footer.blocks().get(block).parts().getFirst().offsetBytes(),
                  "row id " + rowId + " follows " + lastRowId);
            }
            lastRowId = rowId;
          }
        }
        verified++;
      }
    }
    return verified;
  }
}
