package io.phenixdb.storage.index.key;

import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Layout;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongPredicate;

/**
 * A hash table from keys to row ids, newest first. A key with a NULL has no entry. One writer,
 * readers without locks.
 *
 * <p>It uses extendible hashing (Fagin et al., 1979): the leading bits of the hash select a shard
 * of about ten thousand keys. Growing and removing dead rows copy one shard at a time, so no step
 * takes time in proportion to the size of the index.
 *
 * <p>Bulk loads of serial keys go to {@link SerialKeys} instead. A key that has a row there has
 * only newer rows in the shards.
 */
public final class HashIndex {
  private static final VarHandle SHARDS = MethodHandles.arrayElementVarHandle(HashShard[].class);

  /** A shard is split when it would have more keys or bytes than this. */
  private static final int MAX_SHARD_KEYS = 10_000;

  private static final int MAX_SHARD_BYTES = 8 << 20;

  /** Splitting a shard with fewer keys would deepen the directory for little gain. */
  private static final int MIN_SHARD_KEYS = 64;

  /** The other bits of a hash select the slot. */
  private static final int MAX_DEPTH = 18;

  private static final int PREFETCHED_KEYS = 128;

  /** Smaller loads let the shards grow as they fill. */
  private static final int MIN_RESERVED_KEYS = 100_000;

  private final List<DataType> types;
  private final boolean longKeys;
  private final LongPredicate dead;
  private final SerialKeys serial = new SerialKeys();

  /** The shard of each prefix of a hash; one with a smaller depth fills consecutive places. */
  private volatile HashShard[] directory;

  /** Lets inserts in key order skip the search. A commit publishes it. */
  private long maxKey = Long.MIN_VALUE;

  /** Whether all keys so far are serial, so that the shards are empty. A commit publishes it. */
  private boolean onlySerial = true;

  private long memoryBytes;

  /** The hash at which the next sweep continues. */
  private int sweepHash;

  /** Whether this round of the sweep is done with the serial keys, which come first. */
  private boolean serialSwept;

  /** Keeps the compiler from removing the loads of {@link #prefetch}. */
  @SuppressWarnings("UnusedVariable")
  private long prefetched;

  /** An empty table whose rows never die. */
  public HashIndex(List<DataType> types) {
    this(types, rowId -> false);
  }

  /**
   * An empty table.
   *
   * @param dead whether the entry of a row may be removed; only the writer asks
   */
  HashIndex(List<DataType> types, LongPredicate dead) {
    this.types = types;
    this.longKeys = types.size() == 1 && types.getFirst().layout() == Layout.LONG;
    this.dead = dead;
    this.directory = new HashShard[] {new HashShard(longKeys, 0, 2)};
    this.memoryBytes = directory[0].memoryBytes();
  }

  private static int place(HashShard[] shards, int hash) {
    return (int) (Integer.toUnsignedLong(hash) * shards.length >>> 32);
  }

  private HashShard shard(int hash) {
    HashShard[] shards = directory;
    return (HashShard) SHARDS.getAcquire(shards, place(shards, hash));
  }

  /** The newest accepted row with the key in a row of some columns, or 0. */
  public long find(ColumnVector[] key, int row, KeyEncoder encoder, LongPredicate accepts) {

    if (longKeys) {
      return key[0].isNull(row) ? 0 : find(((LongColumn) key[0]).get(row), accepts);
    }
    if (!encoder.encode(types, key, row)) {
      return 0;
    }
    int hash = hash(encoder);
    return shard(hash).find(encoder, hash, accepts);
  }

  /** The same for a key of one column of layout LONG. */
  long find(long key, LongPredicate accepts) {
    if (key > maxKey) {
      return 0;
    }
    if (onlySerial) {
      return serial.find(key, accepts);
    }
    int hash = HashShard.hash(key);
    long found = shard(hash).find(key, hash, accepts);
    return found != 0 ? found : serial.find(key, accepts);
  }

  /** Whether keys are of one column of layout LONG, and greater than all that were ever added. */
  boolean isAboveAllKeys(ColumnVector[] key, int rows) {
    if (!longKeys) {
      return false;
    }
    long[] keys = ((LongColumn) key[0]).values();
    long least = Long.MAX_VALUE;
    for (int row = 0; row < rows; row++) {
      least = Math.min(least, keys[row]);
    }
    return least > maxKey;
  }

  private static int hash(KeyEncoder encoder) {
    return (int) (encoder.hash() >>> 32);
  }

  /** The hash of a key without NULLs that the encoder holds too. */
  int hash(ColumnVector[] key, int row, KeyEncoder encoded) {
    return longKeys ? HashShard.hash(((LongColumn) key[0]).get(row)) : hash(encoded);
  }

  /** Adds a row, whose id is positive. Writer only. */
  public void add(ColumnVector[] key, int row, KeyEncoder encoder, long rowId) {
    if (longKeys ? key[0].isNull(row) : !encoder.encode(types, key, row)) {
      return;
    }
    int hash = hash(key, row, encoder);
    onlySerial = false;
    HashShard shard = withRoom(hash);
    long before = shard.memoryBytes();
    if (longKeys) {
      long value = ((LongColumn) key[0]).get(row);
      if (value > maxKey) {
        maxKey = value;
      }
      shard.add(value, hash, rowId);
    } else {
      shard.add(encoder.bytes(), 0, encoder.length(), hash, rowId);
    }
    memoryBytes += shard.memoryBytes() - before;
  }

  /**
   * Adds the rows from position {@code first} on. Writer only.
   *
   * @param loadRows the number of rows in the load that these are part of
   */
  void addAll(ColumnVector[] key, int first, KeyEncoder encoder, long[] rowIds, long loadRows) {
    if (longKeys && rowIds.length - first > 1 && !key[0].mayHaveNulls()) {
      addLongs(key, first, encoder, rowIds, loadRows);
      return;
    }
    prepareFor(loadRows);
    for (int row = first; row < rowIds.length; row++) {
      add(key, row, encoder, rowIds[row]);
    }
  }

  private void addLongs(
      ColumnVector[] key, int first, KeyEncoder encoder, long[] rowIds, long loadRows) {
    long[] keys = ((LongColumn) key[0]).values();
    if ((onlySerial || keys[first] > maxKey) && serial.add(keys, first, rowIds, loadRows)) {
      maxKey = Math.max(maxKey, keys[rowIds.length - 1]);
      return;
    }
    prepareFor(loadRows);
    onlySerial = false;
    for (int from = first; from < rowIds.length; from += PREFETCHED_KEYS) {
      int to = Math.min(rowIds.length, from + PREFETCHED_KEYS);
      prefetch(keys, from, to);
      for (int row = from; row < to; row++) {
        int hash = HashShard.hash(keys[row]);
        if (shard(hash).addIfNew(keys[row], hash, rowIds[row])) {
          maxKey = Math.max(maxKey, keys[row]);
        } else {
          add(key, row, encoder, rowIds[row]);
        }
      }
    }
  }

  private void prepareFor(long loadRows) {
    if (loadRows >= MIN_RESERVED_KEYS) {
      reserve(loadRows);
    }
  }

  /** Loads the slots of some keys in a short loop, where their cache misses overlap. */
  private void prefetch(long[] keys, int from, int to) {
    HashShard[] shards = directory;
    long sum = 0;
    for (int row = from; row < to; row++) {
      int hash = HashShard.hash(keys[row]);
      sum += shards[place(shards, hash)].homeSlot(hash);
    }
    prefetched = sum;
  }

  /** The shard of a hash, after making room in it for one more row. */
  private HashShard withRoom(int hash) {
    HashShard shard = shard(hash);
    while (shard.isFull()) {
      if (shard.deadShare(dead) >= KeyRuns.MAX_DEAD_SHARE) {
        shard = purge(shard, hash);
      }
      if (shard.isFull()) {
        grow(shard, hash);
        shard = shard(hash);
      }
    }
    if (shard.hasManyVersions()) {
      return replace(shard, hash, shard.withoutOldVersions(dead));
    }
    return shard;
  }

  private void grow(HashShard old, int hash) {
    boolean large =
        old.keyCount() >= MAX_SHARD_KEYS
            || (old.keyCount() >= MIN_SHARD_KEYS && old.memoryBytes() >= MAX_SHARD_BYTES);
    if (!large || old.depth == MAX_DEPTH) {
      HashShard larger = new HashShard(longKeys, old.depth, old.keyCount() + 2);
      old.copyTo(any -> larger, rowId -> false);
      var unused = replace(old, hash, larger);
      return;
    }
    split(old, hash, old.keyCount() - 1);
  }

  /**
   * Makes room for many rows at once, so that their keys are not copied as it grows. Writer only.
   */
  void reserve(long rows) {

    int depth = Math.min(MAX_DEPTH, Long.SIZE - Long.numberOfLeadingZeros(rows / MAX_SHARD_KEYS));
    for (long next = 0; next < 1L << Integer.SIZE; ) {
      int hash = (int) next;
      HashShard shard = shard(hash);
      if (shard.depth < depth) {
        split(shard, hash, shard.depth + 1 < depth ? shard.keyCount() : MAX_SHARD_KEYS);
      } else {
        next += 1L << (Integer.SIZE - shard.depth);
      }
    }
  }

  /** Replaces a shard with two that each have room for this many keys. */
  private void split(HashShard old, int hash, int keys) {
    HashShard low = new HashShard(longKeys, old.depth + 1, keys);
    HashShard high = new HashShard(longKeys, old.depth + 1, keys);
    int bit = Integer.MIN_VALUE >>> old.depth;
    old.copyTo(each -> (each & bit) == 0 ? low : high, rowId -> false);
    HashShard[] shards = directory;
    if (shards.length == 1 << old.depth) {
      HashShard[] doubled = new HashShard[2 * shards.length];
      Arrays.setAll(doubled, i -> shards[i / 2]);
      directory = doubled;
    }
    install(hash & ~bit, low);
    install(hash | bit, high);
    memoryBytes -= old.memoryBytes();
  }

  /** Replaces a shard with one that has no dead rows, and room for as many keys again. */
  private HashShard purge(HashShard old, int hash) {
    HashShard alive = new HashShard(longKeys, old.depth, old.keyCount() - 1);
    old.copyTo(any -> alive, dead);
    if (alive.keyCount() * 4 > old.keyCount()) {
      return replace(old, hash, alive);
    }
    HashShard smaller = new HashShard(longKeys, old.depth, 2 * alive.keyCount());
    alive.copyTo(any -> smaller, rowId -> false);
    return replace(old, hash, smaller);
  }

  private HashShard replace(HashShard old, int hash, HashShard fresh) {
    install(hash, fresh);
    memoryBytes -= old.memoryBytes();
    return fresh;
  }

  private void install(int hash, HashShard shard) {
    HashShard[] shards = directory;
    int places = shards.length >> shard.depth;
    int first = place(shards, hash) & -places;
    for (int i = first; i < first + places; i++) {
      SHARDS.setRelease(shards, i, shard);
    }
    memoryBytes += shard.memoryBytes();
  }

  /**
   * Removes the dead rows of the next shard, if it has many. Writer only.
   *
   * @param least rows with smaller ids are dead
   * @return whether that was the last shard, so that the next call starts over
   */
  boolean sweep(long least) {
    if (!serialSwept) {
      serialSwept = serial.sweep(least, dead);
      if (!serialSwept) {
        return false;
      }
    }
    int hash = sweepHash;
    HashShard shard = shard(hash);
    if (shard.keyCount() > 0 && shard.maxRowId() < least) {
      var unused = replace(shard, hash, new HashShard(longKeys, shard.depth, 2));
    } else if (shard.deadShare(dead) >= KeyRuns.MAX_DEAD_SHARE) {
      var unused = purge(shard, hash);
    }
    sweepHash = (int) (hash + (1L << (Integer.SIZE - shard.depth)));
    serialSwept = sweepHash != 0;
    return sweepHash == 0;
  }

  /** Makes the next {@link #sweep} begin with the first shard. Writer only. */
  void restartSweep() {
    serialSwept = false;
    sweepHash = 0;
  }

  /** The sum of {@link KeyDigest#of} over the accepted rows. */
  long digest(LongPredicate accepts) {
    long sum = serial.digest(accepts);
    int hash = 0;
    do {
      HashShard shard = shard(hash);
      sum += shard.digest(accepts);
      hash = (int) (hash + (1L << (Integer.SIZE - shard.depth)));
    } while (hash != 0);
    return sum;
  }

  /** Bytes of the heap. Other threads than the writer may see an older value. */
  public long memoryBytes() {
    return memoryBytes + serial.memoryBytes();
  }
}
