package io.phenixdb.storage.transaction;

import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.delta.DeltaChunk;
import io.phenixdb.storage.index.key.IndexedRows;
import io.phenixdb.storage.index.key.KeyEncoder;
import io.phenixdb.storage.index.key.KeyIndex;
import io.phenixdb.storage.index.key.KeyRunBuilder;
import io.phenixdb.storage.index.key.OrderedIndex;
import io.phenixdb.storage.runtime.file.ScratchFiles;
import io.phenixdb.storage.table.IndexColumns;
import io.phenixdb.storage.table.RowBlock;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An index of a transaction's own rows in a table, by ordinal + 1. It includes rows that no longer
 * stand, because a rollback may restore them. The hash table is filled at the first lookup. As long
 * as new keys ascend, the last one shows that the next is no duplicate, and no lookup is needed.
 * Confined to the transaction's thread until the commit, then to the sequencer.
 */
final class UncommittedKeys implements IndexedRows {
  /** Bytes that an entry takes in memory, about. */
  private static final int ENTRY_BYTES = 32;

  private final List<? extends RowBlock> chunks;
  private final IndexColumns columns;
  private final KeyIndex index;
  private final KeyEncoder encoder = new KeyEncoder();
  private final @Nullable ScratchFiles files;
  private final long maxBytes;

  /** Rows with smaller ids are in the hash table or in files. */
  private long hashedBelow = 1;

  private long lastKey = Long.MIN_VALUE;
  private int checkedOrdinals;

  /**
   * The keys of the present rows and of those to come.
   *
   * @param chunks the own rows, to which more are added
   * @param files where keys go that take more than {@code maxBytes}, or null
   */
  UncommittedKeys(
      List<? extends RowBlock> chunks,
      IndexColumns columns,
      @Nullable ScratchFiles files,
      long maxBytes) {
    this.chunks = chunks;
    this.columns = columns;
    this.files = files;
    this.maxBytes = maxBytes;
    this.index = new KeyIndex(columns.types(), true, this);
  }

  IndexColumns columns() {
    return columns;
  }

  /** The index, ready for lookups of whole keys. */
  KeyIndex hashed() {
    long below = below();
    long from = Math.max(hashedBelow, index.ordered().files().below());
    if (from < below && !fitInMemory(below - from)) {
      index.ordered().moveToFiles(below);
      index.restartSweep();
      while (!index.sweep()) {
        // Each call empties one shard.
      }
    } else if (from < below) {
      for (int chunk = chunkOf(from); chunk < chunks.size(); chunk++) {
        int rows = chunks.get(chunk).rows();
        ColumnVector[] key = columns.read(chunks.get(chunk), rows);
        for (int row = firstRow(chunk, from); row < rows; row++) {
          index.add(key, row, encoder, id(chunk, row));
        }
      }
    }
    hashedBelow = below;
    return index;
  }

  /** The keys in order. */
  OrderedIndex ordered() {
    index.ordered().maintain();
    return index.ordered();
  }

  private static long id(int chunk, int row) {
    return (long) chunk * DeltaChunk.ROWS + row + 1;
  }

  private static int chunkOf(long id) {
    return (int) (Math.max(0, id - 1) / DeltaChunk.ROWS);
  }

  private static int firstRow(int chunk, long fromId) {
    return (int) Math.max(0, fromId - id(chunk, 0));
  }

  /**
   * Whether the keys just appended still ascend, in which case no other row of the transaction has
   * one of them.
   */
  boolean ascend(ColumnVector[] key, int firstOrdinal, int nextOrdinal) {
    if (key.length != 1
        || !(key[0] instanceof LongColumn column)
        || checkedOrdinals != firstOrdinal
        || column.mayHaveNulls()) {
      return false;
    }
    long[] values = column.values();
    long last = lastKey;
    boolean first = firstOrdinal == 0;
    for (int row = 0; row < column.size(); row++) {
      if (values[row] <= last && !(first && row == 0)) {
        return false;
      }
      last = values[row];
    }
    lastKey = last;
    checkedOrdinals = nextOrdinal;
    return true;
  }

  /** The rows below this ordinal have ascending keys. */
  int ascendingBelow() {
    return checkedOrdinals;
  }

  /** Bytes held in memory. */
  long memoryBytes() {
    return index.memoryBytes();
  }

  @Override
  public long below() {
    return chunks.isEmpty() ? 1 : id(chunks.size() - 1, chunks.getLast().rows());
  }

  @Override
  public void addKeys(long from, long below, KeyRunBuilder builder) throws IOException {
    for (int chunk = chunkOf(from); chunk < chunks.size(); chunk++) {
      int rows = chunks.get(chunk).rows();
      ColumnVector[] key = columns.read(chunks.get(chunk), rows);
      for (int row = firstRow(chunk, from); row < rows; row++) {
        for (int i = columns.keyCount(key, row) - 1; i >= 0; i--) {
          builder.add(columns.encode(key, row, i, encoder), id(chunk, row));
        }
      }
    }
  }

  @Override
  public boolean isDead(long rowId) {
    return false;
  }

  @Override
  public @Nullable ScratchFiles files() {
    return files;
  }

  @Override
  public boolean fitInMemory(long rows) {
    long unfiled = below() - index.ordered().files().below();
    return files == null
        || unfiled < DeltaChunk.ROWS
        || index.memoryBytes() + rows * ENTRY_BYTES <= maxBytes;
  }

  @Override
  public long sortBytes() {
    return maxBytes;
  }

  @Override
  public void resized() {
    // The write set reads memoryBytes after each use.
  }
}
