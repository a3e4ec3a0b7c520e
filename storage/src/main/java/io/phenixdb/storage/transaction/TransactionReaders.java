package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.read.OwnRowIndex;
import io.phenixdb.storage.engine.read.PartitionedScan;
import io.phenixdb.storage.engine.read.RowSource;
import io.phenixdb.storage.engine.read.ScanRequest;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.engine.read.UncommittedRows;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.table.ColumnSelection;
import io.phenixdb.storage.table.TableScan;
import io.phenixdb.storage.table.TableStore;
import io.phenixdb.storage.table.state.DatabaseState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A transaction's reader for each table. Confined to the transaction's thread. */
final class TransactionReaders implements RowSource {
  private final EngineTransaction transaction;
  private final DatabaseState state;

  /** The reader of the first table, so that a transaction on one table needs no map. */
  private @Nullable TransactionReader first;

  private Map<Long, TransactionReader> others = Map.of();

  /** The indexes of own rows, which outlive the readers. */
  private @Nullable Map<Object, OwnRowFeed> feeds;

  private int readPosition = Transaction.LATEST;
  private boolean usedTemporary;

  /** By position: the snapshots of the running statement and of those around it. */
  private @Nullable NavigableMap<Integer, CommandSnapshot> commands;

  TransactionReaders(EngineTransaction transaction, DatabaseState state) {
    this.transaction = transaction;
    this.state = state;
  }

  /** As {@link Transaction#readAt}. The statements that began at later positions have ended. */
  void readAt(int position) {
    readPosition = position;
    if (commands != null) {
      commands.tailMap(position, false).clear();
    }
  }

  int readPosition() {
    return readPosition;
  }

  /** Null while reads see all writes. */
  private @Nullable CommandSnapshot command() {
    if (readPosition == Transaction.LATEST) {
      return null;
    }
    commands = commands == null ? new TreeMap<>() : commands;
    return commands.computeIfAbsent(
        readPosition, at -> new CommandSnapshot(transaction.writeSet(), at));
  }

  /** A reader that keeps the present read position. */
  TransactionReader atReadPosition(TableDefinition table) {
    return command() instanceof CommandSnapshot command ? newReader(table, command) : of(table);
  }

  /** The reader for a definition of a table, which sees all writes. */
  TransactionReader of(TableDefinition table) {
    TransactionReader reader = first;
    boolean isFirst = reader == null || reader.table().id() == table.id();
    if (!isFirst) {
      reader = others.get(table.id());
    }
    if (reader == null || reader.table() != table) {
      reader = newReader(table, null);
      if (isFirst) {
        first = reader;
      } else {
        others = others.isEmpty() ? new HashMap<>() : others;
        others.put(table.id(), reader);
      }
    }
    return reader;
  }

  private TransactionReader newReader(TableDefinition table, @Nullable CommandSnapshot command) {
    noteUse(table);
    return new TransactionReader(transaction, table, state.table(table.id()), command);
  }

  private void noteUse(TableDefinition table) {
    if (table.name().schema().startsWith(Catalog.TEMPORARY_SCHEMA_PREFIX)) {
      usedTemporary = true;
    }
  }

  /** Whether it has read a temporary table. */
  boolean usedTemporary() {
    return usedTemporary;
  }

  /** Forgets all readers. */
  void clear() {
    first = null;
    others = Map.of();
  }

  @Nullable PartitionedScan partition(TableDefinition table, ScanRequest request, int most) {
    noteUse(table);
    TableStore store = readsCommitted(table.id()) ? state.table(table.id()) : null;
    return store == null || request.firstRowId() == ScanRequest.UNPROCESSED
        ? null
        : TableScan.partition(
            store,
            table,
            ColumnSelection.of(table, request.columns()),
            transaction.snapshotTimestamp(),
            request,
            most);
  }

  @Nullable TableReader readElsewhere(TableDefinition table) {
    return readsCommitted(table.id()) ? newReader(table, null) : null;
  }

  /**
   * Whether committed rows alone, read without this transaction's knowledge, are what it sees of a
   * table: it has none of its own, and need not note what it reads.
   */
  boolean readsCommitted(long tableId) {
    return hasNoWrites(tableId) && transaction.isolation() != IsolationLevel.SERIALIZABLE;
  }

  boolean hasNoWrites(long tableId) {
    transaction.checkActive();
    return transaction.writeSet().find(tableId) == null;
  }

  @Override
  public TableReader reader(long tableId) {
    TableDefinition table = transaction.writeSet().catalog().table(tableId);
    if (table == null) {
      throw new DatabaseException(
          SqlState.UNDEFINED_TABLE, "the table with id " + tableId + " does not exist");
    }
    if (transaction.isolation() == IsolationLevel.SERIALIZABLE) {
      // Derived indexes propose rows by all that there is.
      transaction.reads(tableId).addAll();
    }
    return transaction.read(table);
  }

  @Override
  public @Nullable TableReader learnedReader(long tableId) {
    TableDefinition table = catalog().table(tableId);
    return table == null ? null : of(table);
  }

  @Override
  public Catalog catalog() {
    return transaction.writeSet().catalog();
  }

  @Override
  public UncommittedRows ownRows(long tableId) {
    long[] rowIds = ownRowIds(tableId);
    return rowIds.length == 0 ? UncommittedRows.NONE : UncommittedRows.of(reader(tableId), rowIds);
  }

  @Override
  public <T extends OwnRowIndex> T indexOwnRows(
      Object owner, Set<Long> tableIds, Class<T> type, Supplier<T> empty) {
    WriteSet writes = transaction.writeSet();
    List<TableWriteSet> written = new ArrayList<>();
    for (long id : tableIds) {
      if (writes.find(id) instanceof TableWriteSet rows) {
        written.add(rows);
      }
    }
    if (written.isEmpty()) {
      return empty.get();
    } else if (command() instanceof CommandSnapshot command && command.isBehind()) {
      // A kept index lacks the rows that were ended before their turn came.
      return RowSource.super.indexOwnRows(owner, tableIds, type, empty);
    }
    Map<Object, OwnRowFeed> kept = feeds == null ? new HashMap<>() : feeds;
    feeds = kept;
    kept.values().removeIf(feed -> !feed.follows(writes));
    // The feed is put back only if it has caught up without an error.
    OwnRowFeed feed =
        kept.remove(owner) instanceof OwnRowFeed known
            ? known
            : new OwnRowFeed(empty.get(), writes);
    written.forEach(rows -> feed.catchUp(rows, reader(rows.tableId())));
    kept.put(owner, feed);
    return type.cast(feed.index());
  }

  @Override
  public boolean stands(long tableId, long rowId) {
    return transaction.writeSet().find(tableId) instanceof TableWriteSet own
        && (command() instanceof CommandSnapshot command
            ? command.standing(own, TableWriteSet.ordinal(rowId))
            : own.standing(TableWriteSet.ordinal(rowId)));
  }

  long[] ownRowIds(long tableId) {
    TableWriteSet own = transaction.writeSet().find(tableId);
    return IntStream.range(0, own == null ? 0 : own.ordinals())
        .mapToLong(TableWriteSet::rowId)
        .filter(rowId -> stands(tableId, rowId))
        .toArray();
  }
}
