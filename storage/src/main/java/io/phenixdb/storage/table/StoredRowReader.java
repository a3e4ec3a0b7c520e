package io.phenixdb.storage.table;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.delta.DeltaChunk;
import io.phenixdb.storage.engine.PointReader;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.index.key.KeyEncoder;
import io.phenixdb.storage.index.key.KeyIndex;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the one row of a table that has a key and that a timestamp sees, in place. Confined to a
 * thread.
 *
 * <p>Nothing holds back the collection of versions meanwhile: a row that is found is right, for
 * versions never change and their visibility at a past timestamp is settled; rows that are not
 * found may have been collected when commits came in between, which the caller must find out.
 */
public final class StoredRowReader implements LongPredicate, LongConsumer {
  /** Of a linear congruential generator (Numerical Recipes). */
  private static final int RANDOM_FACTOR = 1_664_525;

  /** Of the number of reads that are skipped, any below 32. */
  private static final int GAP_BITS = 5;

  private static final int SAMPLE = 16;

  /** More than a run through one block has, for the next one may be missing. */
  private static final int STEADY_HITS = 4 * DeltaChunk.ROWS;

  /** Sorting more rows is left to a statement, which can be cancelled. */
  private static final int MAX_SORTED_ROWS = 4 * DeltaChunk.ROWS;

  private final TableStore store;
  private final KeyIndex index;
  private final boolean unique;
  private final ColumnSelection selection;
  private final KeyEncoder encoder = new KeyEncoder();

  private long snapshot;

  // Set only during a read: an idle prepared statement must not retain flushed delta chunks.
  private TableContents contents = TableContents.EMPTY;
  private @Nullable RowPage page;

  private Tier foundTier = Tier.HOT;
  private long found;
  private boolean several;
  private int random;
  private final int[] single = new int[1];

  /** Reads since one had to wait for a block. */
  private int hits;

  /** Reads that will be skipped. */
  private int untold;

  private StoredRowReader(
      TableStore store, KeyIndex index, boolean unique, ColumnSelection selection) {
    this.store = store;
    this.index = index;
    this.unique = unique;
    this.selection = selection;
  }

  /**
   * A reader of some columns, or null when no index begins with the key columns.
   *
   * @param keyColumns ordinals
   * @param columns ordinals, no pseudo-columns
   */
  public static @Nullable StoredRowReader of(
      TableStore store, TableDefinition table, List<Integer> keyColumns, int[] columns) {
    StoredIndex index = store.keys().find(new IndexColumns(table, keyColumns));
    boolean unique = table.keys().stream().anyMatch(key -> key.columns().equals(keyColumns));
    return index == null
        ? null
        : new StoredRowReader(store, index.index(), unique, ColumnSelection.of(table, columns));
  }

  /** Whether at most one row has a key at any time. */
  public boolean isUnique() {
    return unique;
  }

  /** The id of the row that was found last. */
  public long foundRowId() {
    return found;
  }

  /** The tier of the row that was found last. */
  public Tier foundTier() {
    return foundTier;
  }

  /** As {@link PointReader#read(long, ColumnVector[])}, for the rows that a timestamp sees. */
  public int read(long timestamp, long key, @Nullable ColumnVector[] columns) {
    if (!unique || !index.isHashed()) {
      return PointReader.UNDECIDED;
    }
    begin(timestamp);
    return end(index.find(key, encoder, this) == 0 ? PointReader.ABSENT : fetch(columns));
  }

  /**
   * As {@link PointReader#read(ColumnVector[], ColumnVector[])}, for the rows that a timestamp
   * sees.
   */
  public int read(long timestamp, ColumnVector[] key, @Nullable ColumnVector[] columns) {
    boolean hashed = unique && index.isHashed();
    if (!hashed && !isSorted()) {
      return PointReader.UNDECIDED;
    }
    begin(timestamp);
    if (hashed) {
      return end(index.find(key, 0, encoder, this) == 0 ? PointReader.ABSENT : fetch(columns));
    }
    index.forEachSorted(key, 0, encoder, this);
    if (several) {
      return end(PointReader.UNDECIDED);
    }
    return end(found == 0 ? PointReader.ABSENT : fetch(columns));
  }

  /** Sorts the newest rows into the index if they are few; false when it lacks some. */
  private boolean isSorted() {
    long unsorted = index.ordered().unsortedRows();
    if (unsorted == 0 || unsorted > MAX_SORTED_ROWS) {
      return unsorted == 0;
    }
    try {
      index.ordered().sortNewRows();
      return true;
    } catch (DatabaseException e) {
      return false; // Without a snapshot, a file may be gone.
    }
  }

  /** The contents are loaded after the timestamp: they hold whatever it sees. */
  private void begin(long timestamp) {
    snapshot = timestamp;
    contents = store.contents();
    found = 0;
    several = false;
  }

  private int end(int result) {
    contents = TableContents.EMPTY;
    page = null;
    return result;
  }

  @Override
  public boolean test(long rowId) {
    RowPage candidate = contents.page(rowId);
    if (candidate == null || !candidate.visible(rowId, snapshot)) {
      return false;
    }
    page = candidate;
    found = rowId;
    return true;
  }

  @Override
  public void accept(long rowId) {
    if (found == 0) {
      test(rowId);
    } else if (!several) {
      RowPage candidate = contents.page(rowId);
      several = candidate != null && candidate.visible(rowId, snapshot);
    }
  }

  @SuppressWarnings("ReferenceEquality")
  private int fetch(@Nullable ColumnVector[] columns) {
    RowPage of = page;
    RowBlock block = of == null ? null : of.block(found);
    if (of == null || block == null) {
      return PointReader.UNDECIDED;
    }
    foundTier = block.tier();
    int offset = of.offset(found);
    int width = selection.ids().length;
    for (int i = 0; i < width; i++) {
      ColumnVector column = selection.resident(i, block);
      if (column == null) {
        return readSingly(block, offset, columns);
      }
      if (columns[i] != column) { // A store costs a type check and a write barrier.
        columns[i] = column;
      }
    }
    count(block, offset);
    return offset;
  }

  /** Reads a row of which not everything is in memory. */
  private int readSingly(RowBlock block, int offset, @Nullable ColumnVector[] columns) {
    hits = 0;
    untold = 0;
    if (block.tier() == Tier.COLD) {
      return PointReader.UNDECIDED; // It may take long, and must be told to the statement.
    }
    single[0] = offset;
    try {
      for (int i = 0; i < selection.ids().length; i++) {
        columns[i] = selection.values(i, block, single, 1);
      }
    } catch (DatabaseException e) {
      // Without a snapshot the file may be gone. If it is damaged, the one who is asked next says
      // so.
      return PointReader.UNDECIDED;
    }
    block.countMiss();
    count(block, offset);
    return 0;
  }

  /**
   * Counts a read. While all reads hit the cache, only one in about {@value #SAMPLE} is counted,
   * with the weight of all. Exact counts pay only when there are cache misses.
   */
  private void count(RowBlock block, int offset) {
    if (untold > 0) {
      untold--;
      return;
    }
    random = random * RANDOM_FACTOR + 1;
    int times = 1;
    if (hits < STEADY_HITS) {
      hits++;
    } else {
      untold = random >>> (Integer.SIZE - GAP_BITS);
      times = SAMPLE;
    }
    block.countRead(
        offset, times, Integer.rotateLeft(random, Short.SIZE)); // Upper bits are better.
  }
}
