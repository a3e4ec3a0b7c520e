package io.phenixdb.storage.table.search;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.index.vector.TableVectors;
import io.phenixdb.storage.index.vector.VectorStore;
import java.util.Arrays;

/**
 * The index entries of the rows that a commit ends, by the hash of their vectors. The log does not
 * say which new row replaces which old one, so they are matched by value. Used for one commit.
 */
final class EndedVectors {
  private final TableVectors vectors;
  private final float[] stored;
  private final long[] keys;

  /** A hash table with chaining; it holds places in {@link #keys} plus one. */
  private final int[] buckets;

  private final int[] chain;
  private final int[] hashes;

  /**
   * Reads the vectors of some entries, except those that would keep the commit waiting for the COLD
   * tier.
   */
  EndedVectors(VectorStore store, long[] keys) {
    this.vectors = store.vectors();
    this.stored = new float[store.dimension()];
    this.keys = keys;
    this.buckets = new int[Integer.highestOneBit(keys.length + 1)];
    this.chain = new int[keys.length];
    this.hashes = new int[keys.length];
    for (int i = keys.length - 1; i >= 0; i--) {
      if (read(keys[i])) {
        hashes[i] = hash(stored, 0);
        chain[i] = buckets[hashes[i] & buckets.length - 1];
        buckets[hashes[i] & buckets.length - 1] = i + 1;
      }
    }
  }

  /** Removes an entry with this vector and returns its key, or returns {@link RowVersions#NONE}. */
  long take(float[] values, int offset) {
    int hash = hash(values, offset);
    int[] links = buckets;
    for (int at = hash & buckets.length - 1; links[at] != 0; at = links[at] - 1, links = chain) {
      int place = links[at] - 1;
      if (hashes[place] == hash
          && read(keys[place])
          && Arrays.equals(stored, 0, stored.length, values, offset, offset + stored.length)) {
        links[at] = chain[place];
        return keys[place];
      }
    }
    return RowVersions.NONE;
  }

  private boolean read(long key) {
    try {
      return !vectors.needsFetch(key) && vectors.read(key, stored, 0);
    } catch (DatabaseException e) {
      return false; // The commit cannot be refused; its row gets a new entry.
    }
  }

  private int hash(float[] values, int offset) {
    long hash = 0;
    for (int i = offset; i < offset + stored.length; i++) {
      hash = Long.rotateLeft((hash + Float.floatToRawIntBits(values[i])) * 0x9E3779B97F4A7C15L, 32);
    }
    return (int) hash;
  }
}
