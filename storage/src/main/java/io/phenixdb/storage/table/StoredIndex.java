package io.phenixdb.storage.table;

import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.RowSizes;
import io.phenixdb.storage.index.key.IndexedRows;
import io.phenixdb.storage.index.key.KeyEncoder;
import io.phenixdb.storage.index.key.KeyIndex;
import io.phenixdb.storage.index.key.KeyRunBuilder;
import io.phenixdb.storage.index.key.OrderedIndex;
import io.phenixdb.storage.runtime.file.ScratchFiles;
import io.phenixdb.storage.runtime.schedule.BulkWork;
import io.phenixdb.storage.runtime.schedule.Pacer;
import java.io.IOException;
import java.util.concurrent.CancellationException;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * An index over some columns of a table's committed rows. Keys, foreign keys and secondary indexes
 * over the same columns share one.
 */
public final class StoredIndex {
  private final IndexColumns columns;
  private final TableStore store;
  private final KeySpill spill;
  private final KeyIndex index;

  /** Told how many rows were read while the index is first built. */
  private volatile LongConsumer progress = rows -> {};

  /** Whether the index counts against the memory budget. Written under its lock. */
  private volatile boolean adopted;

  private volatile boolean wasAdopted;

  private volatile long countedBytes;

  /** Rows from this id on are left out, because they may still lack their values. */
  private volatile long limit = Long.MAX_VALUE;

  /** The progress of {@link #build}; 0 before its first call. */
  private long builtBelow;

  StoredIndex(IndexColumns columns, boolean hashed, TableStore store, KeySpill spill) {
    this.columns = columns;
    this.store = store;
    this.spill = spill;
    this.index = new KeyIndex(columns.types(), hashed, new Rows());
  }

  /** The columns and how their values become keys. */
  public IndexColumns columns() {
    return columns;
  }

  /** The entries. */
  public KeyIndex index() {
    return index;
  }

  /** Leaves out the rows from an id on, until the next call. */
  public void limitTo(long below) {
    limit = below;
  }

  /**
   * Indexes the rows that the table has gained since the last call, while commits continue. Only
   * before the table adopts the index.
   *
   * @param read told how many more rows it has read; may throw to cancel
   */
  public void build(LongConsumer read) {
    progress = read;
    try {
      OrderedIndex ordered = index.ordered();
      if (builtBelow == 0) {
        ordered.adopt(spill.saved().of(store.tableId(), this));
      }
      long from = Math.max(builtBelow, ordered.files().below());
      long below = Math.min(limit, store.settledBelow());
      if (spill.isFull(from == 0 ? store.liveRows() : rowsBetween(from, below))) {
        spill.moveToFiles(index, below);
      } else if (index.isHashed()) {
        hash(from, below);
      } else {
        ordered.sortNewRows();
      }
      builtBelow = below;
    } finally {
      progress = rows -> {};
    }
  }

  /** Each checkpoint skips up to a page of ids, so there may be far fewer rows than ids. */
  private long rowsBetween(long from, long below) {
    long rows = 0;
    for (ScanUnit unit : ScanUnit.between(store.contents(), from, below)) {
      rows += unit.count();
    }
    return Math.min(rows, below - from);
  }

  /** Whether its table has adopted it without {@link #build}. */
  boolean isDeferred() {
    return builtBelow == 0;
  }

  /** Sorts such an index in the background. It stops if the index is dropped. */
  void buildDeferred(Pacer pacer) {
    OrderedIndex ordered = index.ordered();
    Thread builder = Thread.currentThread();
    progress =
        _ -> {
          if (!adopted && builder.equals(Thread.currentThread())) {
            throw new CancellationException();
          }
          BulkWork.pace();
        };
    try {
      BulkWork.run(pacer, () -> !ordered.isAwaited(), ordered::sortNewRows);
      builtBelow = store.settledBelow();
    } catch (CancellationException dropped) {
      // A reader with an older snapshot sorts the rows itself.
    } finally {
      progress = _ -> {};
    }
  }

  /** Adds the rows with ids in {@code [first, below)} to the hash table. Writer only. */
  void hash(long first, long below) {
    KeyEncoder encoder = new KeyEncoder();
    for (ScanUnit unit : ScanUnit.between(store.contents(), first, below)) {
      ColumnVector[] key = columns.read(unit.block(), unit.count());
      long[] rowIds = new long[unit.count()];
      boolean all = true;
      for (int row = 0; row < rowIds.length; row++) {
        long rowId = unit.rowId(row);
        rowIds[row] = unit.end(row) > 0 && rowId >= first && rowId < below ? rowId : 0;
        all &= rowIds[row] != 0;
      }
      if (all) {
        index.addAll(key, 0, encoder, rowIds, first == 0 ? store.liveRows() : 0);
      } else {
        for (int row = 0; row < rowIds.length; row++) {
          if (rowIds[row] != 0) {
            index.add(key, row, encoder, rowIds[row]);
          }
        }
      }
      progress.accept(unit.count());
    }
  }

  /** Whether the table has or had it. */
  public boolean wasAdopted() {
    return wasAdopted;
  }

  /** Whether its table had it, and has it no more. */
  public synchronized boolean isDropped() {
    return wasAdopted && !adopted;
  }

  /** Starts or stops counting the index against the memory budget. */
  synchronized void setAdopted(boolean counted) {
    adopted = counted;
    wasAdopted = true;
    count();
  }

  /** Tells the memory budget what the index takes. */
  void resized() {
    if (index.memoryBytes() != countedBytes) {
      count();
    }
  }

  private synchronized void count() {
    long bytes = adopted ? index.memoryBytes() : 0;
    spill.budget().addKeys(bytes - countedBytes);
    countedBytes = bytes;
  }

  private final class Rows implements IndexedRows {
    private static final int SAMPLED_FROM_ROWS = 4_096;

    @Override
    public long below() {
      return Math.min(limit, store.settledBelow());
    }

    @Override
    public void addKeys(long from, long below, KeyRunBuilder builder) throws IOException {
      KeyEncoder encoder = new KeyEncoder();
      long oldest = store.oldestSnapshot();
      for (ScanUnit unit : ScanUnit.between(store.contents(), from, below)) {
        ColumnVector[] key = columns.read(unit.block(), unit.count());
        for (int row = unit.firstRowFrom(from); row < unit.count(); row++) {
          long rowId = unit.rowId(row);
          if (rowId < below && unit.end(row) > oldest) {
            for (int i = columns.keyCount(key, row) - 1; i >= 0; i--) {
              builder.add(columns.encode(key, row, i, encoder), rowId);
            }
          }
        }
        progress.accept(unit.count());
      }
    }

    @Override
    public boolean isDead(long rowId) {
      return store.keys().isDead(rowId);
    }

    @Override
    public long end(long rowId) {
      return store.end(rowId);
    }

    @Override
    public @Nullable ScratchFiles files() {
      return spill.files();
    }

    @Override
    public boolean fitInMemory(long rows) {
      return !spill.isFull(rows < SAMPLED_FROM_ROWS ? rows : rows * keyWeight(below() - rows));
    }

    @Override
    public long count(long from, long below) {
      return rowsBetween(from, below);
    }

    /** How many entries of short keys take the memory of one key, judging by one block. */
    private long keyWeight(long from) {
      for (ScanUnit unit : ScanUnit.between(store.contents(), from, below())) {
        if (unit.count() > 0) {
          ColumnVector[] keys = columns.read(unit.block(), unit.count());
          return 1 + RowSizes.bytes(keys, 0, unit.count()) / unit.count() / KeySpill.ENTRY_BYTES;
        }
      }
      return 1;
    }

    @Override
    public long sortBytes() {
      return spill.sortBytes();
    }

    @Override
    public void resized() {
      StoredIndex.this.resized();
    }
  }
}
