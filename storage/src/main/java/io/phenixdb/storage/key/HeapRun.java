package io.phenixdb.storage.key;

import java.util.Arrays;
import java.util.List;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** A sorted run in arrays: 16 bytes an entry, and more where keys are longer than eight bytes. */
final class HeapRun extends KeyRun {
  private static final int[] NO_ENDS = {};
  private static final byte[] NO_BYTES = {};

  /** A run is hashed once it has had one lookup for so many entries. */
  private static final int ENTRIES_A_LOOKUP = 16;

  private final long[] heads;
  private final long[] rowIds;

  /** Where the rest of each key ends in {@link #rests}; empty when no key has a rest. */
  private final int[] ends;

  private final byte[] rests;

  /**
   * An open-addressing table of the first entry of each key, or null. A slot holds the entry plus
   * one in its low bits, and bits of the key's hash in the others.
   */
  private volatile int @Nullable [] slots;

  /** Lookups without {@link #slots}. A lost increment does not matter. */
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
    for (KeyRun run : runs) {
      entries += run.entries();
      restBytes += run.restBytes();
    }
    Writer writer = new Writer(Math.toIntExact(entries), Math.toIntExact(restBytes));
    for (RunMerge merge = RunMerge.ofAll(runs); merge.next(); ) {
      if (keep.test(merge.rowId())) {
        writer.add(merge.key(), merge.rowId());
      }
    }
    return writer.finish();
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
  long seekEqual(EncodedKey target, EncodedKey scratch) {
    int[] table = slots;
    if (table == null) {
      lookups++;
      return seek(target, scratch);
    }
    long hash = target.hash();
    int mask = table.length - 1;
    for (int at = (int) (hash >>> 32) & mask; table[at] != 0; at = (at + 1) & mask) {
      if (((table[at] ^ (int) hash) & ~mask) == 0) {
        int entry = (table[at] & mask) - 1;
        load(entry, scratch);
        // No row id is 0. Loading it here lets its cache miss overlap with those of the key.
        if (rowIds[entry] != 0 && scratch.compare(target) == 0) {
          return entry;
        }
      }
    }
    return heads.length;
  }

  @Override
  boolean wantsHashing() {
    return slots == null && lookups > heads.length / ENTRIES_A_LOOKUP;
  }

  @Override
  void hashKeys() {
    int[] table = new int[2 * Integer.highestOneBit(heads.length + heads.length / 3 + 1)];
    int mask = table.length - 1;
    EncodedKey key = new EncodedKey();
    EncodedKey scratch = new EncodedKey();
    for (int entry = 0; entry < heads.length; entry++) {
      load(entry, key);
      if (entry == 0 || isLess(entry - 1, key, scratch)) {
        long hash = key.hash();
        int at = (int) (hash >>> 32) & mask;
        while (table[at] != 0) {
          at = (at + 1) & mask;
        }
        table[at] = ((int) hash & ~mask) | (entry + 1);
      }
    }
    slots = table;
  }

  @Override
  long restBytes() {
    return rests.length;
  }

  @Override
  long memoryBytes() {
    int[] table = slots;
    return 16L * heads.length
        + 4L * (ends.length + (table == null ? 0 : table.length))
        + rests.length;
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
