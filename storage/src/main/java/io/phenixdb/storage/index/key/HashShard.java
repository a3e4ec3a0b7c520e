package io.phenixdb.storage.index.key;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.function.IntFunction;
import java.util.function.LongPredicate;

/**
 * A part of a {@link HashIndex}: an open-addressing table of a fixed size. One writer, readers
 * without locks. Nothing is removed from a shard; the index replaces it with a copy.
 *
 * <p>A slot is two longs. The first is the key if keys are longs. Otherwise it is the key's hash
 * and the offset of its bytes in {@link #keyBytes}. The second is a <em>chain</em>: 0 for an empty
 * slot, a row id, or the complement of a position in {@link #links}, where the newest row id is
 * followed by the chain of the older ones. The writer stores a chain last, with release.
 */
final class HashShard {
  private static final VarHandle LONGS = MethodHandles.arrayElementVarHandle(long[].class);
  private static final VarHandle LENGTH =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);
  private static final long[] NO_LINKS = {};
  private static final byte[] NO_BYTES = {};

  /** The number of leading hash bits that all keys of the shard share. */
  final int depth;

  private final boolean longKeys;
  private final long[] slots;
  private volatile long[] links = NO_LINKS;

  /** The encoded keys, each after its length. */
  private volatile byte[] keyBytes = NO_BYTES;

  private int keyCount;
  private int linksUsed;
  private int keyBytesUsed;

  /** The length of the links that were copied from the shard that this one replaces. */
  private int linksInherited;

  private long maxRowId;

  /** An empty shard with room for this many keys. */
  HashShard(boolean longKeys, int depth, int keys) {
    this(longKeys, depth, new long[4 * Integer.highestOneBit(Math.max(2, keys * 8 / 5))]);
  }

  private HashShard(boolean longKeys, int depth, long[] slots) {
    this.longKeys = longKeys;
    this.depth = depth;
    this.slots = slots;
  }

  static int hash(long key) {
    return (int) (EncodedKey.mix(key) >>> 32);
  }

  /** The content of the slot at which the search for a hash begins. */
  long homeSlot(int hash) {
    return slots[(hash << 1) & (slots.length - 2)];
  }

  /** The slot of a long key, or the empty one where it would go. */
  int slot(long key, int hash) {
    int mask = slots.length - 2;
    int at = (hash << 1) & mask;
    while (chain(at) != 0 && slots[at] != key) {
      at = (at + 2) & mask;
    }
    return at;
  }

  /** The slot of an encoded key, or the empty one where it would go. */
  int slot(byte[] key, int from, int to, int hash) {
    int mask = slots.length - 2;
    int at = (hash << 1) & mask;
    while (chain(at) != 0 && !(hashAt(at) == hash && holds(at, key, from, to))) {
      at = (at + 2) & mask;
    }
    return at;
  }

  private boolean holds(int slot, byte[] key, int from, int to) {
    byte[] bytes = keyBytes;
    int start = (int) slots[slot] + Integer.BYTES;
    return Arrays.equals(bytes, start, start + keyLength(bytes, slot), key, from, to);
  }

  private int keyLength(byte[] bytes, int slot) {
    return (int) LENGTH.get(bytes, (int) slots[slot]);
  }

  private int hashAt(int slot) {
    return longKeys ? hash(slots[slot]) : (int) (slots[slot] >>> 32);
  }

  private long chain(int slot) {
    return (long) LONGS.getAcquire(slots, slot + 1);
  }

  /** The newest accepted row of a long key, or 0. */
  long find(long key, int hash, LongPredicate accepts) {
    int slot = slot(key, hash);
    long chain = chain(slot);
    // The writer may have given the empty slot to another key since the search.
    return slots[slot] == key ? first(chain, accepts) : 0;
  }

  /** The same for an encoded key. */
  long find(KeyEncoder key, int hash, LongPredicate accepts) {
    int mask = slots.length - 2;
    for (int at = (hash << 1) & mask; ; at = (at + 2) & mask) {
      long chain = chain(at);
      if (chain == 0 || (hashAt(at) == hash && holds(at, key.bytes(), 0, key.length()))) {
        return first(chain, accepts);
      }
    }
  }

  private long first(long chain, LongPredicate accepts) {
    long rest = chain;
    while (rest < 0) {
      long[] all = links;
      long rowId = all[(int) ~rest];
      if (accepts.test(rowId)) {
        return rowId;
      }
      rest = all[(int) ~rest + 1];
    }
    return rest != 0 && accepts.test(rest) ? rest : 0;
  }

  void add(long key, int hash, long rowId) {
    int slot = slot(key, hash);
    if (slots[slot + 1] == 0) {
      slots[slot] = key;
      keyCount++;
    }
    push(slot, rowId);
  }

  /** Adds a row if its key is new and there is room, and otherwise returns false. */
  boolean addIfNew(long key, int hash, long rowId) {
    int slot = slot(key, hash);
    if (slots[slot + 1] != 0 || isFull()) {
      return false;
    }
    slots[slot] = key;
    LONGS.setRelease(slots, slot + 1, rowId);
    keyCount++;
    maxRowId = Math.max(maxRowId, rowId);
    return true;
  }

  void add(byte[] key, int from, int to, int hash, long rowId) {
    int slot = slot(key, from, to, hash);
    if (slots[slot + 1] == 0) {
      int end = Math.addExact(keyBytesUsed + Integer.BYTES, to - from);
      if (end > keyBytes.length) {
        keyBytes = Arrays.copyOf(keyBytes, Math.max(end, keyBytes.length * 3 / 2));
      }
      LENGTH.set(keyBytes, keyBytesUsed, to - from);
      System.arraycopy(key, from, keyBytes, keyBytesUsed + Integer.BYTES, to - from);
      slots[slot] = (long) hash << 32 | keyBytesUsed;
      keyBytesUsed = end;
      keyCount++;
    }
    push(slot, rowId);
  }

  private void push(int slot, long rowId) {
    long older = slots[slot + 1];
    if (older != 0) {
      if (linksUsed == links.length) {
        links = Arrays.copyOf(links, Math.max(4, 2 * linksUsed));
      }
      long[] all = links;
      all[linksUsed] = rowId;
      all[linksUsed + 1] = older;
      linksUsed += 2;
    }
    LONGS.setRelease(slots, slot + 1, older == 0 ? rowId : ~(linksUsed - 2L));
    maxRowId = Math.max(maxRowId, rowId);
  }

  /** Whether another key would raise the load above 5/8. */
  boolean isFull() {
    return (keyCount + 1) * 16L > slots.length * 5L;
  }

  /** Whether enough versions were added to pay for {@link #withoutOldVersions}. */
  boolean hasManyVersions() {
    return linksUsed > 2 * linksInherited + slots.length / 4 + 64;
  }

  /** A copy without the dead rows below the newest one of each key. It moves no key. */
  HashShard withoutOldVersions(LongPredicate dead) {
    HashShard copy = new HashShard(longKeys, depth, slots.clone());
    copy.keyBytes = keyBytes; // Appending to it does not disturb the readers of this shard.
    copy.keyBytesUsed = keyBytesUsed;
    copy.keyCount = keyCount;
    copy.maxRowId = maxRowId;
    Versions versions = new Versions();
    for (int slot = 0; slot < slots.length; slot += 2) {
      long chain = slots[slot + 1];
      if (chain < 0) {
        copy.slots[slot + 1] = 0;
        for (int i = versions.load(links[(int) ~chain + 1], dead) - 1; i >= 0; i--) {
          copy.push(slot, versions.rowIds[i]);
        }
        copy.push(slot, links[(int) ~chain]);
      }
    }
    copy.linksInherited = copy.linksUsed;
    return copy;
  }

  /** Copies the rows that are not dead into the shard that a function picks for each hash. */
  void copyTo(IntFunction<HashShard> targets, LongPredicate dead) {
    Versions versions = new Versions();
    byte[] bytes = keyBytes;
    for (int slot = 0; slot < slots.length; slot += 2) {
      for (int i = versions.load(slots[slot + 1], dead) - 1; i >= 0; i--) {
        int hash = hashAt(slot);
        HashShard target = targets.apply(hash);
        if (longKeys) {
          target.add(slots[slot], hash, versions.rowIds[i]);
        } else {
          int start = (int) slots[slot] + Integer.BYTES;
          target.add(bytes, start, start + keyLength(bytes, slot), hash, versions.rowIds[i]);
        }
        target.linksInherited = target.linksUsed;
      }
    }
  }

  /** The rows of one chain that are not dead, newest first. */
  private final class Versions {
    long[] rowIds = new long[8];

    int load(long chain, LongPredicate dead) {
      int count = 0;
      for (long rest = chain; rest != 0; rest = rest < 0 ? links[(int) ~rest + 1] : 0) {
        long rowId = rest < 0 ? links[(int) ~rest] : rest;
        if (!dead.test(rowId)) {
          rowIds = count == rowIds.length ? Arrays.copyOf(rowIds, 2 * count) : rowIds;
          rowIds[count++] = rowId;
        }
      }
      return count;
    }
  }

  /** Estimates the share of keys whose newest row is dead. */
  double deadShare(LongPredicate dead) {
    int sampled = 0;
    int found = 0;
    for (int slot = 0; slot < slots.length && sampled < 64; slot += 2) {
      long chain = slots[slot + 1];
      if (chain != 0) {
        sampled++;
        found += dead.test(chain < 0 ? links[(int) ~chain] : chain) ? 1 : 0;
      }
    }
    return found / (double) Math.max(1, sampled);
  }

  /** The sum of {@link KeyDigest#of} over the accepted rows. */
  long digest(LongPredicate accepts) {
    long[] sum = {0};
    for (int slot = 0; slot < slots.length; slot += 2) {
      long chain = chain(slot);
      int hash = hashAt(slot);
      long unused =
          first(
              chain,
              rowId -> {
                sum[0] += accepts.test(rowId) ? KeyDigest.of(hash, rowId) : 0;
                return false;
              });
    }
    return sum[0];
  }

  int keyCount() {
    return keyCount;
  }

  long maxRowId() {
    return maxRowId;
  }

  long memoryBytes() {
    return 8L * (slots.length + links.length) + keyBytes.length;
  }
}
