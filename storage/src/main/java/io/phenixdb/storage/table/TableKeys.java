package io.phenixdb.storage.table;

import io.phenixdb.storage.batch.ColumnVector;
import io.phenixdb.storage.catalog.IndexDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.delta.HotBudget;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.file.ScratchFiles;
import io.phenixdb.storage.key.KeyEncoder;
import io.phenixdb.storage.key.KeyRuns;
import io.phenixdb.storage.key.RowLiveness;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The key indexes of a table: for its unique keys, its foreign keys and the indexes that users
 * make. Changed by whoever applies commits; read by all without locks.
 */
public final class TableKeys {
  private static final Logger LOGGER = LoggerFactory.getLogger(TableKeys.class);

  private final TableStore store;
  private final HotBudget hotBudget;
  private final KeySpill spill;
  private final KeyEncoder encoder = new KeyEncoder();
  private final RowLiveness life;
  private volatile StoredIndex[] indexes = {};

  /** No indexes yet; their rows end as a table's do. */
  TableKeys(TableStore store, HotBudget hotBudget, KeySpill spill, RowLiveness life) {
    this.store = store;
    this.hotBudget = hotBudget;
    this.spill = spill;
    this.life = life;
  }

  /** The index over exactly these columns in this order, or null. */
  public @Nullable StoredIndex find(int[] columnIds) {
    for (StoredIndex index : indexes) {
      if (index.over(columnIds)) {
        return index;
      }
    }
    return null;
  }

  /** All indexes. */
  public List<StoredIndex> all() {
    return List.of(indexes);
  }

  /**
   * The indexes that a definition needs: those that are there, and new ones over all rows so far.
   * Nothing has changed when this fails. Writer only.
   */
  public List<StoredIndex> needed(TableDefinition table, Collection<IndexDefinition> definitions) {
    return needed(table, definitions, rows -> {}, rows -> {});
  }

  /**
   * The same, telling how far it is.
   *
   * @param expected told how many rows it is about to read
   * @param read told how many more it has read
   */
  public List<StoredIndex> needed(
      TableDefinition table,
      Collection<IndexDefinition> definitions,
      LongConsumer expected,
      LongConsumer read) {
    List<StoredIndex> needed = new ArrayList<>();
    for (int[] columnIds : StoredIndex.required(table, definitions)) {
      StoredIndex existing = find(columnIds);
      if (existing == null) {
        existing = StoredIndex.empty(columnIds, table, life);
        expected.accept(store.liveRows());
        build(existing, read);
      }
      needed.add(existing);
    }
    return needed;
  }

  /** Has these indexes from now on; the others are dropped. Writer only. */
  public void adopt(List<StoredIndex> wanted) {
    counted(() -> indexes = wanted.toArray(StoredIndex[]::new));
  }

  private void build(StoredIndex index, LongConsumer read) {
    TableContents all = store.contents();
    KeyRuns saved = spill.saved().of(store.tableId(), index);
    if (saved != KeyRuns.NONE) {
      index.index().moveTo(saved);
    }
    long below = saved.below();
    if (spill.isFull(below == 0 ? store.liveRows() : store.appliedBelow() - below)) {
      LongPredicate there = rowId -> store.end(rowId) > 0;
      index.index().moveTo(spill.runs(all, index, store.appliedBelow(), there, read));
      return;
    }
    for (ScanUnit unit : ScanUnit.all(all)) {
      if (unit.lastRowId() >= below) {
        add(index, List.of(unit), rowId -> rowId >= below);
      }
      read.accept(unit.count());
    }
  }

  /**
   * Moves the keys of rows in segments into files where they take too much memory.
   *
   * @param oldest no snapshot is older than this one, now or later
   * @param betweenApplies runs an action of the writer
   */
  public void spill(long oldest, Consumer<Runnable> betweenApplies) {
    for (StoredIndex index : indexes) {
      if (spill.isDue(index)) {
        KeyRuns old = index.index().runs();
        KeyRuns runs =
            spill.runs(
                store.contents(), index, store.frozenBelow(), rowId -> store.end(rowId) > oldest);
        betweenApplies.accept(() -> {
          if (index.index().runs() == old) { // Else a commit has just moved more of them.
            counted(() -> index.index().moveTo(runs));
          }
        });
      }
    }
  }

  /** Whether files have the keys of rows that are in no segment yet. */
  public boolean areAheadOfSegments() {
    for (StoredIndex index : indexes) {
      if (index.index().runs().below() > store.frozenBelow()) {
        return true;
      }
    }
    return false;
  }

  /** Where what does not fit into the memory goes, or null. */
  @Nullable ScratchFiles files() {
    return spill.files();
  }

  /** Whether the keys of so many new rows are too many to be in memory even for a moment. */
  boolean goToFiles(long newRows) {
    boolean spilled = false;
    for (StoredIndex index : indexes) {
      spilled |= index.index().runs() != KeyRuns.NONE;
    }
    return spill.goesToFiles(newRows, spilled);
  }

  /** Takes up the keys of rows from one on. Writer only. */
  void add(int[] columnIds, ColumnVector[] columns, long[] rowIds, int first) {
    counted(() -> {
      for (StoredIndex index : indexes) {
        ColumnVector[] key = index.keyColumns(columnIds, columns, rowIds.length);
        index.index().addAll(key, first, rowIds.length, encoder, rowIds);
      }
    });
  }

  /**
   * Puts the keys of all rows so far into files. Writer only.
   *
   * @param first the first row whose keys are not in the indexes yet; where files find no room, its
   *     keys and those of later rows go into memory, for their commit can no longer be refused
   */
  void store(long first, long oldest) {
    LongPredicate kept = rowId -> store.end(rowId) > oldest;
    counted(() -> {
      for (StoredIndex index : indexes) {
        try {
          index.index().moveTo(spill.runs(store.contents(), index, store.appliedBelow(), kept));
        } catch (DatabaseException e) {
          LOGGER.warn("keys of table {} stay in memory: {}", store.tableId(), e.getMessage());
          add(index, ScanUnit.deltaOf(store.contents()), rowId -> rowId >= first);
        }
      }
    });
  }

  private void add(StoredIndex index, List<ScanUnit> units, LongPredicate wanted) {
    ColumnVector[] key = new ColumnVector[index.columnIds().length];
    for (ScanUnit unit : units) {
      index.readKey(unit, key);
      for (int row = 0; row < unit.count(); row++) {
        if (unit.end(row) > 0 && wanted.test(unit.rowId(row))) {
          index.index().add(key, row, encoder, unit.rowId(row));
        }
      }
    }
  }

  /** Drops the keys of rows that no snapshot can see. Writer only. */
  void forget(long oldest) {
    counted(() -> {
      for (StoredIndex index : indexes) {
        index.index().rebuild(rowId -> store.end(rowId) > oldest);
      }
    });
  }

  /** Does something to the indexes, and tells what they take then. */
  private void counted(Runnable change) {
    long before = memoryBytes();
    change.run();
    hotBudget.addKeys(memoryBytes() - before);
  }

  /** Bytes held in memory. */
  public long memoryBytes() {
    long sum = 0;
    for (StoredIndex index : indexes) {
      sum += index.index().memoryBytes();
    }
    return sum;
  }

  /** Bytes that will be needed at once for so many more rows. */
  public long growthBytes(long rows) {
    if (goToFiles(rows)) {
      return 0;
    }
    long sum = 0;
    for (StoredIndex index : indexes) {
      sum += index.index().growthBytes(rows);
    }
    return sum;
  }
}
