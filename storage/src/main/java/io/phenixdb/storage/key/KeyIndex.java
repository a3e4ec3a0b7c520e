package io.phenixdb.storage.key;

import io.phenixdb.storage.batch.ColumnVector;
import io.phenixdb.storage.batch.LongColumn;
import io.phenixdb.storage.file.ScratchFiles;
import io.phenixdb.storage.type.DataType;
import io.phenixdb.storage.type.Layout;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;

/**
 * An index from the values of some columns to row ids: unique keys, foreign keys and secondary
 * indexes alike. New rows are in hash tables; rows in segments can move to sorted files ({@link
 * KeyRuns}) when these tables take too much memory. One writer, readers without locks.
 *
 * <p>Every row version with the key is on one chain, the newest first, so that a reader of now
 * finds its row at the head and a reader of an old snapshot walks on. Whether a row counts is the
 * reader's predicate. Rows that nobody can see any more leave their chain when another one with the
 * key comes, or at the latest with {@link #rebuild}. A row with a NULL among its key columns is not
 * in the index.
 */
public abstract sealed class KeyIndex permits LongKeyIndex, BytesKeyIndex {

  /** An empty index over columns of the given types, whose rows do not end. */
  public static KeyIndex over(List<DataType> types) {
    return over(types, RowLiveness.ENDLESS);
  }

  /**
   * An empty index over columns of the given types.
   *
   * @param life asked by the writer alone
   */
  public static KeyIndex over(List<DataType> types, RowLiveness life) {
    if (types.size() == 1 && types.getFirst().layout() == Layout.LONG) {
      return new LongKeyIndex(life);
    }
    return new BytesKeyIndex(life);
  }

  /** The newest accepted row with the key in {@code row} of {@code key}, or 0. */
  public abstract long find(ColumnVector[] key, int row, KeyEncoder encoder, LongPredicate accepts);

  /** Calls the consumer with every row that has the key, newest first, dead ones included. */
  public abstract void forEach(
      ColumnVector[] key, int row, KeyEncoder encoder, LongConsumer consumer);

  /** Takes the entries of an index: the code of a key, which may be a hash, and a row. */
  @FunctionalInterface
  interface Entries {
    void accept(long code, long rowId);
  }

  /** Calls the consumer with all entries in any order, dead ones included. */
  abstract void forEachEntry(Entries consumer);

  /** The sum of what {@link #digest(ColumnVector[], int, KeyEncoder, long)} says of some rows. */
  public long digest(LongPredicate accepts) {
    long[] sum = {0};
    forEachEntry((code, rowId) -> {
      if (accepts.test(rowId)) {
        sum[0] += digest(code, rowId);
      }
    });
    return sum[0];
  }

  /** A number that depends on a row and its key; 0 for a row without one. */
  public long digest(ColumnVector[] key, int row, KeyEncoder encoder, long rowId) {
    if (keepsBytes()) {
      return encoder.encode(key, row) ? digest(encoder.hash(), rowId) : 0;
    }
    return key[0].isNull(row) ? 0 : digest(((LongColumn) key[0]).get(row), rowId);
  }

  private static long digest(long code, long rowId) {
    long mixed = code ^ Long.rotateLeft(rowId * 0x9E3779B97F4A7C15L, 32);
    mixed = (mixed ^ mixed >>> 33) * 0xFF51AFD7ED558CCDL;
    mixed = (mixed ^ mixed >>> 33) * 0xC4CEB9FE1A85EC53L;
    return mixed ^ mixed >>> 33;
  }

  /** Adds a row. Writer only. */
  public abstract void add(ColumnVector[] key, int row, KeyEncoder encoder, long rowId);

  /** Adds the rows {@code from} to {@code to}, exclusive, in order. Writer only. */
  public void addAll(ColumnVector[] key, int from, int to, KeyEncoder encoder, long[] rowIds) {
    for (int row = from; row < to; row++) {
      add(key, row, encoder, rowIds[row]);
    }
  }

  /** Drops rows in memory that the predicate does not want. Linear in them. Writer only. */
  public abstract void rebuild(LongPredicate keep);

  abstract void rebuild(LongPredicate keep, KeyRuns runs);

  /** The rows that are in files. */
  public abstract KeyRuns runs();

  /** Whether an entry holds the bytes of its key beside a hash. */
  public abstract boolean keepsBytes();

  /**
   * Begins to sort rows for files.
   *
   * @param maxBytes memory that it may take, about
   */
  public KeyRunBuilder runBuilder(ScratchFiles files, long maxBytes) {
    return new KeyRunBuilder(files, keepsBytes(), maxBytes);
  }

  /** Has the rows below {@link KeyRuns#below} in files, and no longer in memory. Writer only. */
  public void moveTo(KeyRuns runs) {
    rebuild(rowId -> rowId >= runs.below(), runs);
  }

  /** About how many rows there are, some dead ones included. Writer only. */
  public abstract long entries();

  /** Bytes held in memory. */
  public abstract long memoryBytes();

  /** Bytes of the larger tables that so many more rows need; 0 while the present ones do. */
  public abstract long growthBytes(long rows);
}
