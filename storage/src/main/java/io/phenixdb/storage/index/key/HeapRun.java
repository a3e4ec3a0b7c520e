package io.phenixdb.storage.index.key;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** A sorted run in arrays: 16 bytes an entry, and more where keys are longer than eight bytes. */
final class HeapRun extends KeyRun {
  private static final int[] NO_ENDS = {};
  private static final byte[] NO_BYTES = {};

  /** A run is hashed once it has had one lookup for this many entries. */
  private static final int ENTRIES_A_LOOKUP = 16;

  private final long[] heads;
  private final long[] rowIds;

  /** Where the rest of each key ends in {@link #rests}; empty when no key has a rest. */
  private final int[] ends;

  private final byte[] rests;

  private volatile @Nullable RunDirectory directory;

  /** Lookups without {@link #directory}. A lost increment does not matter. */
  private int lookups;

  private HeapRun(long[] heads, long[] rowIds, int[] ends, byte[] rests) {
    this.heads = heads;
    this.rowIds = rowIds;
    this.ends = ends;
    this.rests = rests;
  }

  /** Merges runs, and leaves out the rows that are not wanted. */
  static HeapRun merge(List<KeyRun> runs, LongPredicate keep) {
    long entries = 0;
    long restBytes = 0;
    BitSet[] kept = new BitSet[runs.size()];
    for (int i = 0; i < kept.length; i++) {
      kept[i] = entriesOf(runs.get(i), keep);
      entries += kept[i].cardinality();
      restBytes += runs.get(i).restBytes();
    }
    Writer writer = new Writer(Math.toIntExact(entries), Math.toIntExact(restBytes));
    for (RunMerge merge = RunMerge.of(runs, kept); merge.next(); ) {
      writer.add(merge.key(), merge.rowId());
    }
    return writer.finish();
  }

  /** Tests all rows in one loop, where the cache misses overlap, and before any key is compared. */
  private static BitSet entriesOf(KeyRun run, LongPredicate keep) {
    int count = Math.toIntExact(run.entries());
    long[] words = new long[(count + Long.SIZE - 1) / Long.SIZE];
    for (int entry = 0; entry < count; entry++) {
      words[entry / Long.SIZE] |= (keep.test(run.rowId(entry)) ? 1L : 0) << entry;
    }
    return BitSet.valueOf(words);
  }

  @Override
  public long entries() {
    return heads.length;
  }

  @Override
  long head(long entry) {
    return heads[(int) entry];
  }

  @Override
  long rowId(long entry) {
    return rowIds[(int) entry];
  }

  @Override
  void load(long entry, EncodedKey key) {
    load((int) entry, heads, ends, rests, key);
  }

  private static void load(int entry, long[] heads, int[] ends, byte[] rests, EncodedKey key) {
    boolean narrow = ends.length == 0;
    key.set(
        heads[entry], rests, narrow || entry == 0 ? 0 : ends[entry - 1], narrow ? 0 : ends[entry]);
  }

  @Override
  long seek(EncodedKey target, EncodedKey scratch) {
    int count = heads.length;
    if (count == 0 || isLess(count - 1, target, scratch)) {
      return count;
    }
    return isLess(0, target, scratch) ? search(1, count - 1, target, scratch) : 0;
  }

  @Override
  long[] entriesBefore(long[] wanted) {
    long[] positions = new long[wanted.length];
    advanceAll(positions, wanted, heads.length);
    return positions;
  }

  @Override
  long find(KeyEncoder prefix, boolean wholeKey, LongPredicate accepts) {
    RunDirectory hashed = directory;
    if (hashed == null || !wholeKey) {
      lookups += wholeKey ? 1 : 0;
      return super.find(prefix, wholeKey, accepts);
    }
    long found = hashed.find(prefix.key(), prefix.scratch());
    if (found < 0) {
      return findFrom(~found, prefix, accepts);
    }
    return found != RunDirectory.ABSENT && accepts.test(found) ? found : 0;
  }

  @Override
  boolean wantsHashing() {
    return directory == null && lookups > heads.length / ENTRIES_A_LOOKUP;
  }

  @Override
  void hashKeys() {
    directory = new RunDirectory(this);
  }

  @Override
  long restBytes() {
    return rests.length;
  }

  @Override
  long memoryBytes() {
    RunDirectory hashed = directory;
    return 16L * heads.length
        + 4L * ends.length
        + rests.length
        + (hashed == null ? 0 : hashed.memoryBytes());
  }

  /** Collects entries in arrays that grow as needed. Confined to one thread. */
  static final class Writer {
    private long[] heads;
    private long[] rowIds;
    private int[] ends = NO_ENDS;
    private byte[] rests;
    private int count;
    private int restBytes;

    Writer(int expectedEntries, int expectedRestBytes) {
      heads = new long[expectedEntries];
      rowIds = new long[expectedEntries];
      rests = expectedRestBytes == 0 ? NO_BYTES : new byte[expectedRestBytes];
    }

    void add(EncodedKey key, long rowId) {
      if (count == heads.length) {
        heads = Arrays.copyOf(heads, Math.max(8, 2 * count));
        rowIds = Arrays.copyOf(rowIds, heads.length);
      }
      if (restBytes > 0 || key.restLength() > 0) {
        addRest(key);
      }
      heads[count] = key.head;
      rowIds[count++] = rowId;
    }

    private void addRest(EncodedKey key) {
      if (ends.length < heads.length) {
        ends = Arrays.copyOf(ends, heads.length);
      }
      int end = Math.addExact(restBytes, key.restLength());
      if (end > rests.length) {
        rests = Arrays.copyOf(rests, Math.max(end, 2 * rests.length));
      }
      System.arraycopy(key.rest, key.from, rests, restBytes, key.restLength());
      restBytes = end;
      ends[count] = end;
    }

    int count() {
      return count;
    }

    int restBytes() {
      return restBytes;
    }

    long rowId(int entry) {
      return rowIds[entry];
    }

    void load(int entry, EncodedKey key) {
      HeapRun.load(entry, heads, ends, rests, key);
    }

    /** The run of the entries, which were added in ascending order. */
    HeapRun finish() {
      return new HeapRun(
          heads.length == count ? heads : Arrays.copyOf(heads, count),
          rowIds.length == count ? rowIds : Arrays.copyOf(rowIds, count),
          restBytes == 0 || ends.length == count ? ends : Arrays.copyOf(ends, count),
          rests.length == restBytes ? rests : Arrays.copyOf(rests, restBytes));
    }
  }
}
