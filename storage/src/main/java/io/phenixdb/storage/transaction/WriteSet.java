package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.delta.HotBudget;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.runtime.file.ScratchFiles;
import io.phenixdb.storage.table.state.SequenceState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The private, append-only record of what a transaction has done; a position is a number of
 * operations. Confined to the transaction's thread until the commit, then read only.
 */
final class WriteSet {
  private static final int[] NO_POSITIONS = {};

  /** By ascending table id. */
  private final ArrayList<TableWriteSet> tables = new ArrayList<>(1);

  private final ArrayList<Operation> operations = new ArrayList<>(2);
  private final HotBudget hotBudget;
  private final @Nullable ScratchFiles files;
  private CatalogVersion base;
  private CatalogVersion catalog;
  private int catalogChanges;

  /** The positions of the catalog changes; those from {@link #catalogChanges} on are unused. */
  private int[] catalogPositions = NO_POSITIONS;

  /** Sequences that this transaction has created or restarted, by id. */
  private Map<Long, SequenceState> sequences = Map.of();

  private int restarts;

  /** The positions of the operations that need no further referential action. */
  private final BitSet settled = new BitSet(0);

  /** One step, with what undoing it needs. */
  sealed interface Operation {
    /**
     * Own rows were inserted: those that are there of ordinals {@code from} to {@code to}.
     *
     * @param changed if all replace committed rows, the columns that may differ from those; or null
     */
    record Inserted(TableWriteSet table, int from, int to, @Nullable BitSet changed)
        implements Operation {
      /** Those of the rows that were not ended since. */
      long[] standingRowIds() {
        long[] rowIds = new long[to - from];
        int count = 0;
        for (int ordinal = from; ordinal < to; ordinal++) {
          if (table.standing(ordinal)) {
            rowIds[count++] = TableWriteSet.rowId(ordinal);
          }
        }
        return count == rowIds.length ? rowIds : Arrays.copyOf(rowIds, count);
      }
    }

    /**
     * Rows were ended: own ones (negative ids) or committed ones.
     *
     * @param removesKeys false when their new versions have the same unique keys
     */
    record Ended(TableWriteSet table, RowIdRuns rows, boolean update, boolean removesKeys)
        implements Operation {
      /** The rows, recreated each time when they are many. */
      long[] rowIds() {
        return rows.toArray();
      }
    }

    /** The catalog was changed. */
    record CatalogChanged(CatalogVersion before, CatalogChange change) implements Operation {}

    /** Has nothing to undo: the participant has written, or an ended row was reopened. */
    record Placeholder() implements Operation {}

    /** A sequence continues elsewhere; {@code before} is its private state until then, or null. */
    record SequenceRestarted(long sequenceId, @Nullable SequenceState before)
        implements Operation {}
  }

  /**
   * Nothing written yet.
   *
   * @param files where rows go that do not fit into the memory, or null
   */
  WriteSet(CatalogVersion catalog, HotBudget hotBudget, @Nullable ScratchFiles files) {
    this.hotBudget = hotBudget;
    this.files = files;
    this.base = catalog;
    this.catalog = catalog;
  }

  /** The catalog with the transaction's changes. */
  CatalogVersion catalog() {
    return catalog;
  }

  /** The catalog under which the operation at a position was done. */
  CatalogVersion catalogAt(int position) {
    CatalogVersion found = catalog;
    for (int i = catalogChanges - 1; i >= 0 && catalogPositions[i] > position; i--) {
      found = ((Operation.CatalogChanged) operations.get(catalogPositions[i])).before();
    }
    return found;
  }

  /** The committed catalog that the transaction started from. */
  CatalogVersion base() {
    return base;
  }

  boolean hasCatalogChanges() {
    return catalogChanges > 0;
  }

  /**
   * Replaces the base by a newer one, and applies the transaction's changes to that. Their locks
   * have kept the objects that they write as they were.
   *
   * @throws DatabaseException 40001 if a change no longer applies
   */
  void rebase(CatalogVersion newer) {
    // Each shard derives the same new private versions.
    long shift = (newer.version() - base.version()) << Integer.SIZE;
    CatalogVersion current = newer;
    List<Operation.CatalogChanged> replayed = new ArrayList<>(catalogChanges);
    for (int i = 0; i < catalogChanges; i++) {
      CatalogChange change = changeAt(i).change();
      long version = (i + 1 < catalogChanges ? changeAt(i + 1).before() : catalog).version();
      replayed.add(new Operation.CatalogChanged(current, change));
      try {
        current = current.apply(change, version - shift);
      } catch (DatabaseException e) {
        throw CommitValidator.conflict("a definition that it relies on (" + e.getMessage() + ")");
      }
    }
    for (int i = 0; i < catalogChanges; i++) {
      operations.set(catalogPositions[i], replayed.get(i));
    }
    base = newer;
    forgetRolledBackTables();
    catalog = current;
  }

  /** Their locks may have been released, and their definitions changed since. */
  private void forgetRolledBackTables() {
    for (TableWriteSet own : List.copyOf(tables)) {
      if (own.untouched()
          && operations.stream()
              .noneMatch(step ->
                  (step instanceof Operation.Inserted inserted && inserted.table() == own)
                      || (step instanceof Operation.Ended ended && ended.table() == own))) {
        own.releaseMemory();
        tables.remove(own);
      }
    }
  }

  private Operation.CatalogChanged changeAt(int number) {
    return (Operation.CatalogChanged) operations.get(catalogPositions[number]);
  }

  /** Forgets everything, and continues from a newer catalog. */
  void startAgain(CatalogVersion newer) {
    rollbackTo(0);
    releaseMemory();
    tables.clear();
    rebase(newer);
  }

  List<CatalogChange> catalogChanges() {
    if (catalogChanges == 0) {
      return List.of();
    }
    List<CatalogChange> changes = new ArrayList<>();
    for (Operation operation : operations) {
      if (operation instanceof Operation.CatalogChanged changed) {
        changes.add(changed.change());
      }
    }
    return changes;
  }

  void changeCatalog(CatalogChange change, CatalogVersion after) {
    if (catalogChanges == catalogPositions.length) {
      catalogPositions = Arrays.copyOf(catalogPositions, 2 * catalogChanges + 1);
    }
    catalogPositions[catalogChanges] = operations.size();
    operations.add(new Operation.CatalogChanged(catalog, change));
    catalog = after;
    catalogChanges++;
  }

  void writtenElsewhere() {
    operations.add(new Operation.Placeholder());
  }

  Map<Long, SequenceState> sequences() {
    return sequences;
  }

  void restart(SequenceState sequence) {
    long id = sequence.definition().id();
    operations.add(new Operation.SequenceRestarted(id, putSequence(id, sequence)));
    restarts++;
  }

  /** What was written to a table, or null when nothing was. */
  @Nullable TableWriteSet find(long tableId) {
    int index = indexOf(tableId);
    return index < 0 ? null : tables.get(index);
  }

  /** The index of a table, or the complement of the index at which it would be inserted. */
  private int indexOf(long tableId) {
    int low = 0;
    int high = tables.size() - 1;
    while (low <= high) {
      int middle = (low + high) >>> 1;
      long id = tables.get(middle).tableId();
      if (id == tableId) {
        return middle;
      } else if (id < tableId) {
        low = middle + 1;
      } else {
        high = middle - 1;
      }
    }
    return ~low;
  }

  TableWriteSet table(long tableId) {
    int index = indexOf(tableId);
    if (index >= 0) {
      return tables.get(index);
    }
    TableWriteSet added = new TableWriteSet(tableId, base, hotBudget, files);
    tables.add(~index, added);
    return added;
  }

  /** The rows no longer count as memory: the transaction has ended. */
  void releaseMemory() {
    for (TableWriteSet table : tables) {
      table.releaseMemory();
    }
  }

  List<TableWriteSet> tables() {
    return tables;
  }

  boolean isEmpty() {
    if (catalogChanges > 0 || restarts > 0) {
      return false;
    }
    for (TableWriteSet table : tables) {
      if (!table.untouched()) {
        return false;
      }
    }
    return true;
  }

  /** Appends rows that need no check: those that the engine keeps beside a table's own. */
  void append(long tableId, int[] columnIds, Batch rows) {
    TableWriteSet own = table(tableId);
    int from = own.ordinals();
    long[] unused =
        own.append(new NewVersions(columnIds, TransactionReader.columns(rows), rows.size()));
    inserted(own, from, null);
  }

  /** Rows were appended from an ordinal on. */
  void inserted(TableWriteSet table, int from, @Nullable BitSet changed) {
    operations.add(new Operation.Inserted(table, from, table.ordinals(), changed));
  }

  /** Ends the rows that stand, and tells whether all of them did. */
  boolean end(TableWriteSet table, long[] rowIds, int count, boolean update, boolean removesKeys) {
    long[] ended = new long[count];
    int endedCount = 0;
    for (int i = 0; i < count; i++) {
      long rowId = rowIds[i];
      boolean ends =
          rowId < 0 ? table.endOwn(TableWriteSet.ordinal(rowId)) : table.endCommitted(rowId);
      if (ends) {
        ended[endedCount++] = rowId;
      }
    }
    operations.add(
        new Operation.Ended(table, RowIdRuns.of(ended, endedCount), update, removesKeys));
    if (removesKeys) {
      table.markKeysRemoved();
    }
    return endedCount == count;
  }

  int position() {
    return operations.size();
  }

  /** Notes that an operation needs no further referential action. */
  void settle(int position) {
    settled.set(position);
  }

  /** The first position from one on that is not settled. */
  int nextUnsettled(int position) {
    return settled.nextClearBit(position);
  }

  /** The operation at a position. */
  Operation operation(int position) {
    return operations.get(position);
  }

  void rollbackTo(int position) {
    if (position < 0 || position > operations.size()) {
      throw new IllegalArgumentException(
          "position " + position + " of a write set of " + operations.size());
    }
    settled.clear(position, operations.size());
    while (operations.size() > position) {
      undo(operations.removeLast());
    }
  }

  /** Undoes the operation that has ended one row alone, and leaves the later ones. */
  void reopen(long tableId, long rowId) {
    int position = operations.size() - 1;
    while (!(operations.get(position) instanceof Operation.Ended ended
        && ended.table().tableId() == tableId
        && Arrays.equals(ended.rowIds(), new long[] {rowId}))) {
      position--;
    }
    undo(operations.set(position, new Operation.Placeholder()));
  }

  private void undo(Operation operation) {
    switch (operation) {
      case Operation.Placeholder ignored -> {}
      case Operation.Inserted inserted -> {
        for (int ordinal = inserted.from(); ordinal < inserted.to(); ordinal++) {
          inserted.table().endOwn(ordinal);
        }
      }
      case Operation.Ended ended -> {
        for (long rowId : ended.rowIds()) {
          if (rowId < 0) {
            ended.table().reopenOwn(TableWriteSet.ordinal(rowId));
          } else {
            ended.table().reopenCommitted(rowId);
          }
        }
      }
      case Operation.CatalogChanged changed -> {
        catalog = changed.before();
        catalogChanges--;
      }
      case Operation.SequenceRestarted restarted -> {
        if (restarted.before() == null) {
          sequences.remove(restarted.sequenceId());
        } else {
          sequences.put(restarted.sequenceId(), restarted.before());
        }
        restarts--;
      }
    }
  }

  boolean isOneSmallRow() {
    return tables.size() == 1 && tables.getFirst().isOneSmallRow();
  }

  /** Returns the state that it replaces. */
  @Nullable SequenceState putSequence(long id, SequenceState sequence) {
    if (sequences.isEmpty()) {
      sequences = new TreeMap<>();
    }
    return sequences.put(id, sequence);
  }
}
