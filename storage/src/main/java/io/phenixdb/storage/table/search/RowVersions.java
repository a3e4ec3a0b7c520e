package io.phenixdb.storage.table.search;

import io.phenixdb.storage.index.vector.RowFilter;
import io.phenixdb.storage.index.vector.RowNumbers;
import io.phenixdb.storage.index.vector.TableVectors;
import java.lang.invoke.VarHandle;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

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
  private final RowNumbers versionToNext = new RowNumbers();

  /** Whether every row is its own key. */
  boolean isEmpty() {
    return keyToLatest.size() == 0;
  }

  long key(long rowId) {
    return rowId - Math.max(0, versionToKey.find(rowId));
  }

  /** The latest version that is not purged, so the table has its vector. */
  long latest(long key) {
    return key + Math.max(0, keyToLatest.find(key));
  }

  private long previous(long rowId) {
    int distance = versionToPrevious.find(rowId);
    return distance < 0 ? NONE : rowId - distance;
  }

  private long next(long rowId) {
    int distance = versionToNext.find(rowId);
    return distance < 0 ? NONE : rowId + distance;
  }

  /** The latest version of an entry that a filter accepts, or {@link #NONE}. */
  long find(long key, RowFilter filter) {
    long version = latest(key);
    while (!filter.accepts(version)) {
      long previous = version == key ? NONE : previous(version);
      if (previous != NONE) {
        version = previous;
      } else if (key(version) == key) {
        return NONE;
      } else { // It has just been purged, and earlier versions may remain.
        version = latest(key);
      }
    }
    return version;
  }

  /** Adds the next version of an entry. Returns false if its id is too far from the key. */
  boolean add(long key, long rowId) {
    return add(key, latest(key), rowId);
  }

  /** The same for the only version of an entry whose earlier ones are gone. */
  boolean restore(long key, long rowId) {
    return add(key, NONE, rowId);
  }

  private boolean add(long key, long previous, long rowId) {
    if (rowId <= previous || rowId - key >= Integer.MAX_VALUE) {
      return false;
    }
    versionToKey.put(rowId, (int) (rowId - key));
    link(previous, rowId);
    setLatest(key, rowId);
    return true;
  }

  /** Makes two versions neighbours, of which either may be {@link #NONE}. */
  private void link(long earlier, long later) {
    if (earlier == NONE) {
      versionToPrevious.remove(later);
    } else if (later == NONE) {
      versionToNext.remove(earlier);
    } else {
      versionToNext.put(earlier, (int) (later - earlier));
      versionToPrevious.put(later, (int) (later - earlier));
    }
  }

  private void setLatest(long key, long version) {
    if (version == key || version == NONE) {
      keyToLatest.remove(key);
    } else {
      keyToLatest.put(key, (int) (version - key));
    }
  }

  /**
   * Forgets a version, in any order. Returns the key if its entry ends with it, and otherwise
   * {@link #NONE}.
   */
  long purge(long rowId) {
    long key = key(rowId);
    long previous = previous(rowId);
    boolean wasLatest = latest(key) == rowId;
    link(previous, next(rowId));
    if (wasLatest) {
      setLatest(key, previous);
    }
    // In this order, so that a reader at this version notices that it must start again.
    VarHandle.releaseFence();
    versionToKey.remove(rowId);
    VarHandle.releaseFence();
    versionToPrevious.remove(rowId);
    versionToNext.remove(rowId);
    return wasLatest && previous == NONE ? key : NONE;
  }

  long memoryBytes() {
    return keyToLatest.memoryBytes()
        + versionToKey.memoryBytes()
        + versionToPrevious.memoryBytes()
        + versionToNext.memoryBytes();
  }

  /** The vectors of a table by key. */
  TableVectors byKey(TableVectors table) {
    return new TableVectors() {
      @Override
      public boolean read(long key, float[] out, int offset) {
        long version = latest(key);
        // The table may have dropped that version meanwhile, and kept an earlier one.
        return table.read(version, out, offset)
            || (latest(key) != version && read(key, out, offset));
      }

      @Override
      public long read(long[] keys, int from, int count, int dimension, float[] out) {
        if (isEmpty()) {
          return table.read(keys, from, count, dimension, out);
        }
        long[] rowIds = new long[count];
        Arrays.setAll(rowIds, i -> latest(keys[from + i]));
        long found = table.read(rowIds, 0, count, dimension, out);
        for (int i = 0; i < count; i++) {
          if ((found & 1L << i) == 0 && read(keys[from + i], out, i * dimension)) {
            found |= 1L << i;
          }
        }
        return found;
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
      public @Nullable Object coldBlock(long key) {
        return table.coldBlock(latest(key));
      }

      @Override
      public long coldVersion() {
        return table.coldVersion();
      }

      @Override
      public Access access() {
        return table.access();
      }
    };
  }
}
