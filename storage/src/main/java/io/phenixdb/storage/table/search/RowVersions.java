package io.phenixdb.storage.table.search;

import io.phenixdb.storage.index.vector.RowFilter;
import io.phenixdb.storage.index.vector.RowNumbers;
import io.phenixdb.storage.index.vector.TableVectors;
import java.util.Arrays;

/**
 * The versions of a row that share one entry of a vector index, because updates have left the
 * vector unchanged. The index knows the entry by the id of the first version, its <em>key</em>.
 * Each version ends when the next begins, so a snapshot sees at most one.
 *
 * <p>A row that was never updated takes no memory. One writer at a time, any number of readers.
 */
final class RowVersions {
  /** No row has this id. */
  static final long NONE = 0;

  // Each holds the distance between two row ids.
  private final RowNumbers keyToLatest = new RowNumbers();
  private final RowNumbers versionToKey = new RowNumbers();
  private final RowNumbers versionToPrevious = new RowNumbers();

  /** Whether every row is its own key. */
  boolean isEmpty() {
    return keyToLatest.size() == 0;
  }

  long key(long rowId) {
    return rowId - Math.max(0, versionToKey.find(rowId));
  }

  /** The last version to be purged, so the table has its vector as long as any is visible. */
  long latest(long key) {
    return key + Math.max(0, keyToLatest.find(key));
  }

  /** The latest version of an entry that a filter accepts, or {@link #NONE}. */
  long find(long key, RowFilter filter) {
    long version = latest(key);
    while (!filter.accepts(version)) {
      int back = version == key ? -1 : versionToPrevious.find(version);
      if (back < 0) {
        return NONE;
      }
      version -= back;
    }
    return version;
  }

  /** Adds the next version of an entry. Returns false if its id is too far from the key. */
  boolean add(long key, long rowId) {
    long previous = latest(key);
    if (rowId <= previous || rowId - key >= Integer.MAX_VALUE) {
      return false;
    }
    versionToKey.put(rowId, (int) (rowId - key));
    versionToPrevious.put(rowId, (int) (rowId - previous));
    keyToLatest.put(key, (int) (rowId - key));
    return true;
  }

  /** Forgets a version. Returns the key if its entry ends with it, and otherwise {@link #NONE}. */
  long purge(long rowId) {
    long key = key(rowId);
    versionToKey.remove(rowId);
    versionToPrevious.remove(rowId);
    if (latest(key) != rowId) {
      return NONE;
    }
    keyToLatest.remove(key);
    return key;
  }

  long memoryBytes() {
    return keyToLatest.memoryBytes() + versionToKey.memoryBytes() + versionToPrevious.memoryBytes();
  }

  /** The vectors of a table by key. */
  TableVectors byKey(TableVectors table) {
    return new TableVectors() {
      @Override
      public boolean read(long key, float[] out, int offset) {
        return table.read(latest(key), out, offset);
      }

      @Override
      public long read(long[] keys, int from, int count, int dimension, float[] out) {
        if (isEmpty()) {
          return table.read(keys, from, count, dimension, out);
        }
        long[] rowIds = new long[count];
        Arrays.setAll(rowIds, i -> latest(keys[from + i]));
        return table.read(rowIds, 0, count, dimension, out);
      }

      @Override
      public void prefetch(long key) {
        table.prefetch(latest(key));
      }

      @Override
      public boolean needsFetch(long key) {
        return table.needsFetch(latest(key));
      }

      @Override
      public Access access() {
        return table.access();
      }
    };
  }
}
