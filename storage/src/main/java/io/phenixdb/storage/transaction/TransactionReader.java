package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.EdgeEnd;
import io.phenixdb.storage.catalog.LookupIndex;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.delta.DeltaChunk;
import io.phenixdb.storage.engine.RemoteWait;
import io.phenixdb.storage.engine.read.PathRequest;
import io.phenixdb.storage.engine.read.RemoteUse;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.engine.read.ScanRequest;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.engine.report.TierUsage;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.key.KeyCursor;
import io.phenixdb.storage.index.key.KeyEncoder;
import io.phenixdb.storage.index.key.KeyIndex;
import io.phenixdb.storage.index.key.KeyRange;
import io.phenixdb.storage.table.ColumnSelection;
import io.phenixdb.storage.table.IndexColumns;
import io.phenixdb.storage.table.LocatedRows;
import io.phenixdb.storage.table.PathSelection;
import io.phenixdb.storage.table.RowBlock;
import io.phenixdb.storage.table.StoredIndex;
import io.phenixdb.storage.table.TableScan;
import io.phenixdb.storage.table.TableStore;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A table under a transaction: committed rows that its snapshot sees, without those that it has
 * ended itself, and its own rows. Confined to the transaction's thread.
 */
final class TransactionReader implements TableReader, LongPredicate {
  private static final KeyProbe[] NO_KEYS = {};

  private final EngineTransaction transaction;
  private final TableDefinition table;
  private final @Nullable TableStore store;

  /** The own writes that it sees; null for all of them. */
  private final @Nullable CommandSnapshot command;

  private @Nullable KeyProbe[] keys = NO_KEYS;
  private @Nullable Map<LookupIndex, KeyProbe> probes;
  private final KeyEncoder encoder = new KeyEncoder();

  /** A list of columns to look rows up by. */
  static final class KeyProbe {
    final IndexColumns columns;

    /** For columns that no committed index covers. */
    @Nullable StoredIndex temporary;

    KeyProbe(TableDefinition table, List<Integer> ordinals) {
      this(new IndexColumns(table, ordinals));
    }

    KeyProbe(IndexColumns columns) {
      this.columns = columns;
    }
  }

  TransactionReader(
      EngineTransaction transaction,
      TableDefinition table,
      @Nullable TableStore store,
      @Nullable CommandSnapshot command) {
    this.transaction = transaction;
    this.command = command;
    this.table = table;
    this.store = store;
  }

  @Override
  public TableDefinition table() {
    return table;
  }

  /** The columns of a unique key; made on first use, since most readers use one key or none. */
  KeyProbe probe(int key) {
    if (keys.length == 0) {
      keys = new KeyProbe[table.keyCount()];
    }
    KeyProbe probe = keys[key];
    if (probe == null) {
      probe =
          store == null
              ? new KeyProbe(table, table.key(key).columns())
              : new KeyProbe(store.keys().columnsOfKey(table, key));
      keys[key] = probe;
    }
    return probe;
  }

  private @Nullable TableWriteSet own() {
    return transaction.writeSet().find(table.id());
  }

  /** The write set of the table; null if this reader cannot see any of its rows. */
  private @Nullable TableWriteSet ownWithRows() {
    TableWriteSet own = own();
    return own == null || (command == null && own.standingCount() == 0) ? null : own;
  }

  private boolean sees(TableWriteSet own, int ordinal) {
    return command == null ? own.standing(ordinal) : command.standing(own, ordinal);
  }

  private boolean hasEnded(TableWriteSet own, long rowId) {
    return command == null ? own.hasEnded(rowId) : command.hasEnded(own, rowId);
  }

  /** Whether a committed row counts: the snapshot sees it and the transaction has not ended it. */
  @Override
  public boolean test(long rowId) {
    TableStore committed = store;
    if (committed == null || !committed.visible(rowId, transaction.snapshotTimestamp())) {
      return false;
    }
    TableWriteSet own = own();
    return own == null || !hasEnded(own, rowId);
  }

  @Override
  public long[] keptSince(long[] rowIds, long timestamp) {
    return Arrays.stream(rowIds)
        .filter(rowId -> store != null && rowId > 0 && store.end(rowId) > timestamp)
        .toArray();
  }

  /** Whether a committed row has not been ended by another transaction. */
  boolean standing(long rowId) {
    return store != null && store.standing(rowId);
  }

  @Override
  public boolean visible(long rowId) {
    if (rowId >= 0) {
      return test(rowId);
    }
    TableWriteSet own = own();
    return own != null && sees(own, TableWriteSet.ordinal(rowId));
  }

  @Override
  public BatchCursor scan(ScanRequest request, ScanStatistics statistics) {
    transaction.checkActive();
    requireNotDropped();
    ColumnSelection columns = ColumnSelection.of(table, request.columns());
    TableWriteSet own = own();
    AccessTrace trace = transaction.traces().accesses();
    boolean ofPass = request.firstRowId() == ScanRequest.UNPROCESSED;
    long first = ofPass ? transaction.definitions().firstUnprocessed() : request.firstRowId();
    // Counted apart, for the given counts may be of several scans.
    ScanStatistics counted = trace == null ? statistics : new ScanStatistics();
    TableScan committed =
        store == null
            ? null
            : new TableScan(
                    store,
                    table,
                    columns,
                    transaction.snapshotTimestamp(),
                    own == null || own.endedCount() == 0 ? null : id -> hasEnded(own, id),
                    request,
                    counted)
                .from(first);
    if (committed != null && transaction.recorded() && !request.asksForUse()) {
      committed.counted();
    }
    BatchCursor scan =
        new MergedScan(committed, ofPass && first > 0 ? null : own, columns, request, statistics);
    return trace == null ? scan : new TracedScan(scan, trace, table.id(), counted, statistics);
  }

  /** A scan whose counts go to the trace too, once it is closed. */
  private record TracedScan(
      BatchCursor scan,
      AccessTrace trace,
      long tableId,
      ScanStatistics counted,
      ScanStatistics statistics)
      implements BatchCursor {
    @Override
    public @Nullable Batch next() {
      return scan.next();
    }

    @Override
    public void close() {
      scan.close();
      trace.scanned(tableId, counted);
      statistics.add(counted);
      counted.clear();
    }
  }

  /** Committed rows, then the own rows that stood when the scan began. */
  private final class MergedScan implements BatchCursor {
    private @Nullable TableScan committed;
    private final @Nullable TableWriteSet own;
    private final ColumnSelection columns;
    private final boolean wantsOwn;
    private final ScanStatistics statistics;
    private final int ordinalLimit;
    private int nextOrdinal;

    MergedScan(
        @Nullable TableScan committed,
        @Nullable TableWriteSet own,
        ColumnSelection columns,
        ScanRequest request,
        ScanStatistics statistics) {
      this.committed = committed;
      this.own = own;
      this.columns = columns;
      this.wantsOwn = request.tiers().contains(Tier.HOT);
      this.statistics = statistics;
      this.ordinalLimit = own == null ? 0 : own.ordinals();
    }

    @Override
    public @Nullable Batch next() {
      TableScan scan = committed;
      if (scan != null) {
        Batch batch = scan.next();
        if (batch != null) {
          return batch;
        }
        scan.close();
        committed = null;
      }
      TableWriteSet rows = own;
      while (rows != null && wantsOwn && nextOrdinal < ordinalLimit) {
        int base = nextOrdinal;
        nextOrdinal += DeltaChunk.ROWS;
        int count = Math.min(DeltaChunk.ROWS, ordinalLimit - base);
        int[] positions = new int[count];
        int standing = 0;
        for (int i = 0; i < count; i++) {
          if (sees(rows, base + i)) {
            positions[standing++] = i;
          }
        }
        if (standing > 0) {
          RowBlock block = rows.block(TableWriteSet.rowId(base));
          int end = positions[standing - 1] + 1;
          Batch all = columns.read(block, end, wanted -> TableWriteSet.rowIds(base, wanted));
          statistics.add(Tier.HOT, standing, 0, 1, 0);
          return standing == end ? all : all.select(positions, standing);
        }
      }
      return null;
    }

    @Override
    public void close() {
      if (committed != null) {
        committed.close();
      }
    }
  }

  @Override
  public void lookup(int key, Batch keyRows, long[] rowIds) {
    transaction.checkActive();
    KeyProbe probe = probe(key);
    ColumnVector[] columns = columns(keyRows);
    for (int row = 0; row < keyRows.size(); row++) {
      long found = find(probe, columns, row);
      rowIds[row] = found == 0 ? NO_ROW : found;
    }
  }

  static ColumnVector[] columns(Batch rows) {
    ColumnVector[] columns = new ColumnVector[rows.width()];
    for (int i = 0; i < columns.length; i++) {
      columns[i] = rows.column(i);
    }
    return columns;
  }

  /** The visible row with a unique key, or 0. */
  long find(KeyProbe probe, ColumnVector[] key, int row) {
    if (ownWithRows() instanceof TableWriteSet own) {
      long found =
          own.index(probe.columns).find(key, row, encoder, id -> sees(own, (int) (id - 1)));
      if (found != 0) {
        return -found;
      }
    }
    KeyIndex index = committedIndex(probe);
    return index == null ? 0 : index.find(key, row, encoder, this);
  }

  /** Null for a table that the transaction has created. */
  @Nullable TableStore store() {
    return store;
  }

  KeyEncoder encoder() {
    return encoder;
  }

  /** Whether a visible row other than a given one has a key. */
  boolean hasOther(KeyProbe probe, ColumnVector[] key, int row, long rowId) {
    if (own() != null) {
      return findAll(probe, key, row).length > 1;
    }
    return committedIndex(probe) instanceof KeyIndex index
        && index.find(key, row, encoder, id -> id != rowId && test(id)) != 0;
  }

  /** The rows of a table go with it, also for snapshots that are older. */
  private void requireNotDropped() {
    if (store == null && transaction.writeSet().base().table(table.id()) != null) {
      throw new DatabaseException(
          SqlState.SERIALIZATION_FAILURE,
          "a concurrent transaction has dropped " + table.name() + "; run the transaction again");
    }
  }

  @Nullable KeyIndex committedIndex(KeyProbe probe) {
    TableStore committed = store;
    if (committed == null) {
      requireNotDropped();
      return null;
    }
    StoredIndex index = transaction.index(committed, probe.columns);
    if (index == null) {
      // DDL of this transaction will create the index, or later DDL has dropped it.
      index = probe.temporary == null ? committed.keys().temporary(probe.columns) : probe.temporary;
      probe.temporary = index;
    }
    return index.index();
  }

  @Override
  public long lookupLong(int key, long value) {
    transaction.checkActive();
    KeyProbe probe = probe(key);
    if (ownWithRows() instanceof TableWriteSet own) {
      long found = own.index(probe.columns).find(value, encoder, id -> sees(own, (int) (id - 1)));
      if (found != 0) {
        return -found;
      }
    }
    KeyIndex index = committedIndex(probe);
    long found = index == null ? 0 : index.find(value, encoder, this);
    return found == 0 ? NO_ROW : found;
  }

  @Override
  public long[] lookupAll(LookupIndex index, Batch keyRows, int row) {
    transaction.checkActive();
    KeyProbe probe = probe(index);
    ColumnVector[] key = columns(keyRows);
    if (!(index instanceof EdgeEnd end)) {
      return findAll(probe, key, row);
    }
    FoundRows found = new FoundRows();
    if (store != null) {
      transaction
          .graphIndex(end.graph())
          .forEachRow(end, keyRows, row, id -> found.addIf(this, id));
    }
    return withOwn(found, probe, key, row);
  }

  KeyProbe probe(LookupIndex index) {
    if (probes == null) {
      probes = new IdentityHashMap<>(0);
    }
    return probes.computeIfAbsent(index, lookup -> new KeyProbe(new IndexColumns(table, lookup)));
  }

  @Override
  public void collectEntries(LookupIndex index, Batch keyRows, RowIdSet rows) {
    if (index instanceof EdgeEnd || own() != null) {
      TableReader.super.collectEntries(index, keyRows, rows);
      return;
    }
    transaction.checkActive();
    if (committedIndex(probe(index)) instanceof KeyIndex committed) {
      committed.forEachOfAll(columns(keyRows), keyRows.size(), encoder, rows::add);
    }
  }

  @Override
  public KeyCursor scanIndex(LookupIndex index, List<KeyRange> ranges, boolean descending) {
    transaction.checkActive();
    return scanIndex(probe(index), ranges, descending, this::visible)
        .asOf(transaction.snapshotTimestamp());
  }

  /** The same with another test for rows. */
  KeyCursor scanIndex(
      KeyProbe probe, List<KeyRange> ranges, boolean descending, LongPredicate counts) {
    KeyIndex committed = committedIndex(probe);
    TableWriteSet own = ownWithRows();
    return new KeyCursor(
        committed == null ? null : committed.ordered(),
        own == null ? null : own.ordered(probe.columns),
        ranges,
        descending,
        counts);
  }

  @Override
  public long estimatedRows(LookupIndex index, List<KeyRange> ranges) {
    transaction.checkActive();
    KeyIndex committed = committedIndex(probe(index));
    return committed == null ? 0 : committed.ordered().count(ranges);
  }

  /** All visible rows with a key, ascending. */
  long[] findAll(KeyProbe probe, ColumnVector[] key, int row) {
    return findAll(probe, key, row, this);
  }

  /** The same with another test for committed rows. */
  long[] findAll(KeyProbe probe, ColumnVector[] key, int row, LongPredicate counts) {
    if (KeySpellings.areNeeded(probe, key)) {
      return new KeySpellings(this, probe)
          .of(key, row).stream()
              .flatMapToLong(spelled -> Arrays.stream(findAll(probe, spelled, 0, counts)))
              .sorted()
              .toArray();
    }
    FoundRows found = new FoundRows();
    KeyIndex index = committedIndex(probe);
    if (index != null) {
      index.forEach(key, row, encoder, rowId -> found.addIf(counts, rowId));
    }
    return withOwn(found, probe, key, row);
  }

  /** Adds the transaction's own rows with a key. */
  private long[] withOwn(FoundRows found, KeyProbe probe, ColumnVector[] key, int row) {
    if (ownWithRows() instanceof TableWriteSet own) {
      own.index(probe.columns).forEach(key, row, encoder, id -> found.addIf(this::visible, -id));
    }
    return found.sorted();
  }

  private static final class FoundRows {
    private long[] rowIds = new long[8];
    private int count;

    void add(long rowId) {
      if (count == rowIds.length) {
        rowIds = Arrays.copyOf(rowIds, count * 2);
      }
      rowIds[count++] = rowId;
    }

    void addIf(LongPredicate counts, long rowId) {
      if (counts.test(rowId)) {
        add(rowId);
      }
    }

    long[] sorted() {
      long[] all = Arrays.copyOf(rowIds, count);
      Arrays.sort(all);
      return all;
    }
  }

  @Override
  public Batch fetch(long[] rowIds, int count, int[] columns, ScanStatistics statistics) {
    return fetch(rowIds, count, columns, statistics, true);
  }

  @Override
  public Batch peek(long[] rowIds, int count, int[] columns, ScanStatistics statistics) {
    return fetch(rowIds, count, columns, statistics, false);
  }

  @Override
  public Batch peekPaths(
      long[] rowIds, int[] columns, List<PathRequest> paths, ScanStatistics statistics) {
    if (paths.isEmpty()) {
      return peek(rowIds, rowIds.length, columns, statistics);
    }
    LocatedRows rows = locate(rowIds, rowIds.length);
    countTiers(rows.blocks(), rowIds.length, statistics);
    PathSelection selection = new PathSelection(ColumnSelection.of(table, columns), paths);
    return cold(rows.blocks(), rowIds.length) instanceof RowBlock cold
        ? readCold(cold, statistics, () -> selection.read(rows))
        : selection.read(rows);
  }

  @Override
  public int @Nullable [] rowSizes(
      long[] rowIds, int count, int[] columns, ScanStatistics statistics) {
    ColumnSelection selection = ColumnSelection.of(table, columns);
    if (selection.fitsInBatch(count)) {
      return null;
    }
    LocatedRows rows = locate(rowIds, count);
    RowBlock cold = cold(rows.blocks(), count);
    return cold == null
        ? rows.sizes(selection)
        : readCold(cold, statistics, () -> rows.sizes(selection));
  }

  @Override
  public boolean sharesValues() {
    return store != null && store.sharedValues().areUsed();
  }

  @Override
  public Batch peekDeferred(long[] rowIds, int[] columns) {
    LocatedRows rows = locate(rowIds, rowIds.length);
    if (store == null || cold(rows.blocks(), rowIds.length) != null) {
      return TableReader.super.peekDeferred(rowIds, columns);
    }
    ColumnVector[] values = new ColumnVector[columns.length];
    for (int i = 0; i < values.length; i++) {
      ColumnSelection column = ColumnSelection.of(table, new int[] {columns[i]});
      values[i] = store.sharedValues().deferIfLarge(rows, column);
    }
    return Batch.of(rowIds.length, values);
  }

  /** Finds the blocks of own and committed rows. */
  LocatedRows locate(long[] rowIds, int count) {
    transaction.checkActive();
    RowBlock[] blocks = new RowBlock[count];
    int[] offsets = new int[count];
    TableWriteSet own = own();
    for (int i = 0; i < count; i++) {
      long rowId = rowIds[i];
      if (rowId < 0 && own != null) {
        blocks[i] = own.block(rowId);
        offsets[i] = own.offset(rowId);
      } else if (store != null) {
        TableStore.Place place = store.place(rowId);
        blocks[i] = place.block();
        offsets[i] = place.offset();
      } else {
        throw new IllegalArgumentException("row " + rowId + " of " + table.name());
      }
    }
    return new LocatedRows(rowIds, blocks, offsets);
  }

  private Batch fetch(
      long[] rowIds, int count, int[] columns, ScanStatistics statistics, boolean recorded) {
    LocatedRows rows = locate(rowIds, count);
    RowBlock[] blocks = rows.blocks();
    countTiers(blocks, count, statistics);
    if (recorded) {
      transaction.traces().fetched(table.id(), rowIds, blocks, count);
    }
    ColumnSelection selection =
        store == null ? ColumnSelection.of(table, columns) : store.columns().select(table, columns);
    if (recorded && transaction.recorded()) {
      selection.countReads(blocks, rows.offsets(), count);
    }
    RowBlock cold = cold(blocks, count);
    return cold == null
        ? rows.read(selection)
        : readCold(cold, statistics, () -> rows.read(selection));
  }

  /**
   * Runs a read that can be cancelled while it waits for an object store, and counts its requests.
   */
  private static <T> T readCold(RowBlock cold, ScanStatistics statistics, Supplier<T> read) {
    RemoteUse before = cold.use();
    T result = RemoteWait.checking(statistics.check(), read);
    statistics.add(cold.use().since(before));
    return result;
  }

  private static @Nullable RowBlock cold(RowBlock[] blocks, int count) {
    for (int i = 0; i < count; i++) {
      if (blocks[i].tier() == Tier.COLD) {
        return blocks[i];
      }
    }
    return null;
  }

  private static void countTiers(RowBlock[] blocks, int count, ScanStatistics statistics) {
    int from = 0;
    for (int i = 1; i <= count; i++) {
      if (i == count || blocks[i].tier() != blocks[from].tier()) {
        statistics.add(blocks[from].tier(), i - from, 0, 0, 0);
        from = i;
      }
    }
  }

  @Override
  public long version() {
    TableWriteSet own = own();
    TableStore committed = store;
    if (committed == null || (own != null && (command != null || !own.untouched()))) {
      return NO_VERSION;
    }
    return committed.versionAt(transaction.snapshotTimestamp());
  }

  @Override
  public boolean isSince(long version) {
    return store != null && version != NO_VERSION && version <= transaction.snapshotTimestamp();
  }

  @Override
  public Tier tier(long rowId) {
    return rowId < 0 || store == null ? Tier.HOT : store.place(rowId).block().tier();
  }

  @Override
  public long estimatedRows() {
    TableWriteSet own = own();
    long committed = store == null ? 0 : store.liveRows();
    return own == null
        ? committed
        : Math.max(0, committed + own.standingCount() - own.endedCount());
  }

  @Override
  public long estimatedRows(ScanRequest request) {
    if (store == null || request.ranges().isEmpty()) {
      return estimatedRows();
    }
    ColumnSelection columns = ColumnSelection.of(table, request.columns());
    try (TableScan scan =
        new TableScan(store, table, columns, 0, null, request, new ScanStatistics())) {
      return scan.rowsToRead();
    }
  }

  @Override
  public List<TierUsage> tierUsage() {
    return store == null ? List.of() : store.tierUsage();
  }
}
