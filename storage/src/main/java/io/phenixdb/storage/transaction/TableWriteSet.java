package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.StaleTable;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.delta.ChunkFiles;
import io.phenixdb.storage.delta.DeltaChunk;
import io.phenixdb.storage.delta.HotBudget;
import io.phenixdb.storage.delta.OriginColumns;
import io.phenixdb.storage.delta.StoredColumns;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.index.key.KeyEncoder;
import io.phenixdb.storage.index.key.KeyIndex;
import io.phenixdb.storage.index.key.OrderedIndex;
import io.phenixdb.storage.log.effects.EndedRows;
import io.phenixdb.storage.log.effects.InsertedRows;
import io.phenixdb.storage.runtime.file.ScratchFiles;
import io.phenixdb.storage.table.IndexColumns;
import io.phenixdb.storage.table.RowBlock;
import io.phenixdb.storage.table.TableStore;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The write set of a transaction on one table: new rows, numbered from 0 in order of insertion, and
 * the committed rows that it has ended. Confined to the transaction's thread until the commit, then
 * read only.
 *
 * <p>Row {@code ordinal} has the row id {@code -(ordinal + 1)}. Numbers are never used again: a
 * rollback ends rows, it does not take them away, so key indexes need no undo. Rows that take more
 * than their part of the memory move into files, chunk by chunk.
 */
final class TableWriteSet {

  /** The part of the memory for new rows that those of one table may take. */
  private static final int MEMORY_SHARE = 4;

  /** The part of the memory for new rows that is worth a file. */
  private static final int FILE_SHARE = 16;

  private static final int SMALL_ROW_BYTES = 1 << 12;

  /** The end of an own row that no longer stands; own rows are looked at as of 0. */
  private static final long GONE = 0;

  private final HotBudget hotBudget;
  private final @Nullable ScratchFiles files;
  private final long tableId;
  private final @Nullable TableDefinition base;
  private final List<StaleTable.Follower> followers;
  private final List<DeltaChunk> chunks = new ArrayList<>();
  private final List<OwnBlock> blocks = new ArrayList<>();
  private List<UncommittedKeys> indexes = List.of();
  private final PendingTombstones ended = new PendingTombstones();

  private int nextOrdinal;
  private int appendedFrom;
  private long chunkBytes;
  private long reservedBytes;
  private long indexBytes;
  private int standingCount;
  private long reopenings;
  private boolean newKeys;
  private boolean removedKeys;
  private @Nullable BulkKeyCheck keyCheck;

  /** Chunks before this one are in files. */
  private int storedChunks;

  /** Bytes of the others. */
  private long heldBytes;

  /** The only row so far. It is copied into a chunk when it is read or another row comes. */
  private @Nullable NewVersions lone;

  /**
   * Nothing yet.
   *
   * @param committed the catalog that the transaction has started from
   * @param files where rows go that do not fit into the memory, or null
   */
  TableWriteSet(
      long tableId, CatalogVersion committed, HotBudget hotBudget, @Nullable ScratchFiles files) {
    this.hotBudget = hotBudget;
    this.files = files;
    this.tableId = tableId;
    this.base = committed.table(tableId);
    this.followers = committed.followersOf(tableId);
  }

  /** The committed definition under which the first row was written. */
  @Nullable TableDefinition base() {
    return base;
  }

  /** The committed continuous aggregates that followed the table when the first row was written. */
  List<StaleTable.Follower> followers() {
    return followers;
  }

  long tableId() {
    return tableId;
  }

  static long rowId(int ordinal) {
    return -(ordinal + 1L);
  }

  /** The ids of consecutive rows. */
  static LongColumn rowIds(int firstOrdinal, int count) {
    long[] rowIds = new long[count];
    for (int i = 0; i < count; i++) {
      rowIds[i] = rowId(firstOrdinal + i);
    }
    return new LongColumn(DataType.BIGINT, rowIds, null, count);
  }

  static int ordinal(long rowId) {
    return (int) (-rowId - 1);
  }

  private static int position(int ordinal) {
    return ordinal & (DeltaChunk.ROWS - 1);
  }

  private DeltaChunk chunk(int ordinal) {
    copyLoneRow();
    return chunks.get(ordinal / DeltaChunk.ROWS);
  }

  private void copyLoneRow() {
    NewVersions row = lone;
    if (row != null) {
      addChunk(row);
      appendToLastChunk(row, 0, 0, 1);
      lone = null;
    }
  }

  private void addChunk(NewVersions first) {
    DeltaChunk next = new DeltaChunk(!chunks.isEmpty() && first.shared() == null);
    chunks.add(next);
    blocks.add(new OwnBlock(next));
  }

  private void appendToLastChunk(NewVersions rows, int position, int from, int to) {
    if (rows.shared() instanceof NewVersions.Shared shared) {
      blocks.getLast().share(shared.values(), rows.sharedBytes(from, to));
    }
    chunks.getLast().append(0, position, rows.columnIds(), rows.columns(), from, to - from);
  }

  /** Number of rows ever inserted, in ordinals. */
  int ordinals() {
    return nextOrdinal;
  }

  /** Rows were added whose unique keys may conflict with those of another transaction. */
  void bringsKeys() {
    newKeys = true;
  }

  /** Whether the own rows have unique keys that the rows which they replace had not. */
  boolean hasNewKeys() {
    return newKeys;
  }

  /** Null unless the commit has validated the keys in advance. */
  @Nullable BulkKeyCheck keyCheck() {
    return keyCheck;
  }

  boolean hasSpilled() {
    return storedChunks > 0;
  }

  long heldBytes() {
    return heldBytes;
  }

  void setKeyCheck(@Nullable BulkKeyCheck check) {
    keyCheck = check;
  }

  /** Rows were deleted, or replaced by versions with other unique keys. */
  void markKeysRemoved() {
    removedKeys = true;
  }

  /** Whether a row that a foreign key refers to may be gone. */
  boolean removesKeys() {
    return removedKeys && endedCount() > 0;
  }

  /** Rows that stand. */
  int standingCount() {
    return standingCount;
  }

  /** The ids of the rows that stand. */
  long[] standingRowIds() {
    long[] rowIds = new long[standingCount];
    int count = 0;
    for (int ordinal = 0; ordinal < ordinals(); ordinal++) {
      if (standing(ordinal)) {
        rowIds[count++] = rowId(ordinal);
      }
    }
    return rowIds;
  }

  boolean isOneSmallRow() {
    return lone != null && heldBytes <= SMALL_ROW_BYTES;
  }

  boolean untouched() {
    return standingCount == 0 && ended.count() == 0;
  }

  /**
   * Appends rows. The values that they share count towards the size of a chunk, because a reader
   * may ask for all of them at once.
   *
   * @return their row ids
   */
  long[] append(NewVersions versions) {
    int rows = versions.rows();
    long allBytes = versions.storedBytes(0, rows);
    reserve(allBytes);
    appendedFrom = nextOrdinal;
    if (nextOrdinal == 0 && rows == 1) {
      lone = versions;
      chunkBytes = allBytes + versions.sharedBytes(0, 1);
      heldBytes = allBytes;
      standingCount = 1;
      return new long[] {rowId(nextOrdinal++)};
    }
    copyLoneRow();
    long[] rowIds = new long[rows];
    int from = 0;
    while (from < rows) {
      int room = DeltaChunk.ROWS - position(nextOrdinal);
      int to = Math.min(rows, from + room);
      long bytes = versions.bytes(from, to);
      while (to > from + 1 && chunkBytes + bytes > Batch.TARGET_BYTES) {
        to = from + (to - from) / 2;
        bytes = versions.bytes(from, to);
      }
      boolean newChunk = position(nextOrdinal) == 0;
      if (!newChunk && chunkBytes + bytes > Batch.TARGET_BYTES) {
        nextOrdinal = chunks.size() * DeltaChunk.ROWS;
        chunkBytes = 0;
        continue;
      }
      if (newChunk) {
        addChunk(versions);
        chunkBytes = 0;
      }
      DeltaChunk chunk = chunk(nextOrdinal);
      long before = chunk.memoryBytes();
      appendToLastChunk(versions, position(nextOrdinal), from, to);
      long taken = chunk.memoryBytes() - before;
      account(taken - versions.storedBytes(from, to));
      heldBytes += taken;
      chunkBytes += bytes;
      for (int i = from; i < to; i++) {
        rowIds[i] = rowId(nextOrdinal++);
      }
      from = to;
    }
    standingCount += rows;

    return rowIds;
  }

  /** Takes memory for rows, and makes room for them where others have moved into files. */
  private void reserve(long bytes) {
    if (reservedBytes + bytes > hotBudget.targetBytes() / MEMORY_SHARE) {
      boolean unused = storeRows();
    }
    try {
      hotBudget.reserve(bytes);
    } catch (DatabaseException e) {
      if (!storeRows()) {
        throw e;
      }
      hotBudget.reserve(bytes);
    }
    reservedBytes += bytes;
  }

  /** Moves full chunks into a file; false when there is nothing worth it. */
  private boolean storeRows() {
    int full = chunks.size() - 1;
    if (files == null || full <= storedChunks || heldBytes < hotBudget.targetBytes() / FILE_SHARE) {
      return false;
    }
    ChunkFiles.move(files, chunks.subList(storedChunks, full));
    storedChunks = full;
    long left = chunks.getLast().memoryBytes();
    account(left - heldBytes);
    heldBytes = left;
    return true;
  }

  /** Counts what the indexes of the own rows have taken since the last call. */
  private void accountIndexes() {
    long sum = 0;
    for (UncommittedKeys index : indexes) {
      sum += index.memoryBytes();
    }
    account(sum - indexBytes);
    indexBytes = sum;
  }

  /** Memory beside the values: room for rows to come, keys. */
  private void account(long bytes) {
    reservedBytes += bytes;
    hotBudget.add(bytes);
  }

  void releaseMemory() {
    account(-reservedBytes);
  }

  boolean standing(int ordinal) {
    return ordinal >= 0
        && ordinal < nextOrdinal
        && (lone != null || chunk(ordinal).visible(position(ordinal), 0));
  }

  /** Ends an own row; false when it does not stand. */
  boolean endOwn(int ordinal) {
    boolean ends = standing(ordinal) && chunk(ordinal).end(position(ordinal), GONE);
    standingCount -= ends ? 1 : 0;
    return ends;
  }

  void reopenOwn(int ordinal) {
    chunk(ordinal).reopen(position(ordinal));
    standingCount++;
    reopenings++;
  }

  /** How often a rollback has restored an own row. */
  long reopenings() {
    return reopenings;
  }

  /** Committed rows ended by the transaction. */
  int endedCount() {
    return ended.count();
  }

  boolean hasEnded(long rowId) {
    return ended.contains(rowId);
  }

  /** Ends a committed row; false when that was done before. */
  boolean endCommitted(long rowId) {
    return ended.add(rowId);
  }

  void reopenCommitted(long rowId) {
    ended.remove(rowId);
  }

  /** Committed rows ended by the transaction. */
  EndedRows endedRows() {
    return ended.rows();
  }

  RowBlock block(long rowId) {
    copyLoneRow();
    return blocks.get(ordinal(rowId) / DeltaChunk.ROWS);
  }

  int offset(long rowId) {
    return position(ordinal(rowId));
  }

  /** The newest own row with a key that stands, as a negative id, or 0. */
  long find(IndexColumns columns, ColumnVector[] key, int row, KeyEncoder keyEncoder) {
    if (standingCount == 0) {
      return 0;
    }
    return -index(columns).find(key, row, keyEncoder, id -> standing((int) (id - 1)));
  }

  /**
   * Whether an own row with a key stands, once the commit is in flight. It counts no memory,
   * because the transaction may be releasing its own at this moment.
   */
  boolean hasKey(IndexColumns columns, ColumnVector[] key, int row, KeyEncoder keyEncoder) {
    return keys(columns).hashed().find(key, row, keyEncoder, id -> standing((int) (id - 1))) != 0;
  }

  /**
   * The first of some rows just appended whose key another own row that stands has too, or -1.
   *
   * @param rowIds the ids of the rows, which are the last ones appended
   */
  int firstTwin(IndexColumns columns, ColumnVector[] key, long[] rowIds) {
    UncommittedKeys own = keys(columns);
    if (rowIds.length == 0 || own.ascend(key, appendedFrom, nextOrdinal)) {
      return -1;
    }
    KeyIndex index = index(columns);
    KeyEncoder encoder = new KeyEncoder();
    Twin twin = new Twin();
    for (int row = 0; row < rowIds.length; row++) {
      twin.ordinal = ordinal(rowIds[row]);
      if (index.find(key, row, encoder, twin) != 0) {
        return row;
      }
    }
    return -1;
  }

  /** Whether {@link #firstTwin} has found the keys of all rows in ascending order. */
  boolean ascends(IndexColumns columns) {
    return keys(columns).ascendingBelow() == nextOrdinal;
  }

  /** Accepts standing rows but one; an object of its own, so that bulk inserts allocate nothing. */
  private final class Twin implements LongPredicate {
    private int ordinal;

    @Override
    public boolean test(long id) {
      return id - 1 != ordinal && standing((int) (id - 1));
    }
  }

  /** Every own row with a key that stands, as ordinals. */
  void forEach(
      IndexColumns columns,
      ColumnVector[] key,
      int row,
      KeyEncoder keyEncoder,
      IntConsumer consumer) {
    if (standingCount > 0) {
      index(columns)
          .forEach(
              key,
              row,
              keyEncoder,
              id -> {
                if (standing((int) (id - 1))) {
                  consumer.accept((int) (id - 1));
                }
              });
    }
  }

  /** The index over some columns, ready for lookups. */
  KeyIndex index(IndexColumns columns) {
    KeyIndex index = keys(columns).hashed();
    accountIndexes();
    return index;
  }

  /** The own rows in the order of some columns. */
  OrderedIndex ordered(IndexColumns columns) {
    OrderedIndex index = keys(columns).ordered();
    index.sortNewRows();
    accountIndexes();
    return index;
  }

  private UncommittedKeys keys(IndexColumns columns) {
    copyLoneRow();
    for (UncommittedKeys index : indexes) {
      if (index.columns().sameAs(columns)) {
        return index;
      }
    }
    UncommittedKeys fresh =
        new UncommittedKeys(blocks, columns, files, hotBudget.targetBytes() / FILE_SHARE);
    if (indexes.isEmpty()) {
      indexes = new ArrayList<>(1);
    }
    indexes.add(fresh);
    return fresh;
  }

  /** Reserves a row id for the only row; null unless it has exactly the columns of a definition. */
  @Nullable InsertedRows commitLoneRow(TableDefinition table, TableStore reserving) {
    NewVersions row = lone;
    if (row == null || !row.hasColumnsOf(table)) {
      return null;
    }
    long[] rowIds = {reserving.reserveRowIds(1, chunkBytes)};
    return new InsertedRows(rowIds, row.columnIds(), Batch.of(1, row.columns()), true);
  }

  int chunkCount() {
    return lone == null ? chunks.size() : 1;
  }

  int standingCount(int chunkNumber) {
    DeltaChunk chunk = chunk(chunkNumber * DeltaChunk.ROWS);
    return chunk.count() - chunk.endedCount();
  }

  /** The positions of a chunk's rows that are not deleted. */
  int[] standingPositions(int chunkNumber) {
    DeltaChunk chunk = chunk(chunkNumber * DeltaChunk.ROWS);
    int[] positions = new int[standingCount(chunkNumber)];
    int count = 0;
    for (int i = 0; count < positions.length; i++) {
      if (chunk.visible(i, 0)) {
        positions[count++] = i;
      }
    }
    return positions;
  }

  /** The columns of a chunk that are in a file and that a definition has, else null. */
  @Nullable StoredColumns stored(int chunkNumber, TableDefinition table) {
    StoredColumns file = lone == null ? chunks.get(chunkNumber).stored() : null;
    return file == null ? null : file.of(table);
  }

  /** The rows of a chunk that stand, as they are stored; null when none do. */
  @Nullable NewVersions standingRows(int chunkNumber, TableDefinition table) {
    if (lone != null && lone.hasColumnsOf(table)) {
      return lone;
    }
    DeltaChunk chunk = chunk(chunkNumber * DeltaChunk.ROWS);
    int[] ids =
        OriginColumns.stored(
            table, id -> chunk.stores(id) || !(OriginColumns.isOrigin(id) || chunk.shares(id)));
    ColumnVector[] columns = new ColumnVector[ids.length];
    Arrays.setAll(
        columns, i -> chunk.column(ids[i], OriginColumns.type(table, ids[i]), chunk.count()));
    return standing(chunkNumber, Batch.of(chunk.count(), columns)) instanceof Batch rows
        ? new NewVersions(ids, rows.columns(), rows.size())
        : null;
  }

  /** The size of the values that the rows of a chunk share with committed rows. */
  long sharedBytes(int chunkNumber) {
    return lone == null ? blocks.get(chunkNumber).sharedBytes() : lone.sharedBytes(0, 1);
  }

  /** Whether some row shares its value of a column with a committed row. */
  boolean shares(int columnId) {
    copyLoneRow();
    return chunks.stream().anyMatch(chunk -> chunk.shares(columnId));
  }

  /** The values of some columns in the rows of a chunk that stand; null when none do. */
  @Nullable Batch standingValues(int chunkNumber, TableDefinition table, int[] ordinals) {
    if (lone != null && lone.shared() == null && lone.hasColumnsOf(table)) {
      return Batch.of(1, lone.columns()).project(ordinals);
    }
    RowBlock block = block(rowId(chunkNumber * DeltaChunk.ROWS));
    ColumnVector[] columns = new ColumnVector[ordinals.length];
    for (int i = 0; i < columns.length; i++) {
      ColumnDefinition column = table.columns().get(ordinals[i]);
      columns[i] = block.column(column.id(), column.type(), block.rows());
    }
    return standing(chunkNumber, Batch.of(block.rows(), columns));
  }

  private @Nullable Batch standing(int chunkNumber, Batch all) {
    int[] positions = standingPositions(chunkNumber);
    if (positions.length == 0) {
      return null;
    }
    return positions.length == all.size() ? all : all.select(positions, positions.length);
  }
}
