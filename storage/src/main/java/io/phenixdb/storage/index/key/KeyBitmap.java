package io.phenixdb.storage.index.key;

import java.util.Arrays;

/**
 * A set of small offsets that knows the rank of each. One writer appends ever larger ones, while
 * readers ask for those that were published to them.
 */
final class KeyBitmap {
  static final KeyBitmap EMPTY = new KeyBitmap(new long[0], new int[0]);

  private final long[] words;

  /** For each word that has a bit, the number of offsets in the words before it. */
  private final int[] ranks;

  private KeyBitmap(long[] words, int[] ranks) {
    this.words = words;
    this.ranks = ranks;
  }

  /** This bitmap or a copy, with room for the offsets up to one. */
  KeyBitmap withRoomFor(int offset) {
    int needed = offset / Long.SIZE + 1;
    if (needed <= words.length) {
      return this;
    }
    int length = Math.max(needed, 2 * words.length);
    return new KeyBitmap(Arrays.copyOf(words, length), Arrays.copyOf(ranks, length));
  }

  /** Adds an offset that is greater than all others, of which there are {@code rank}. */
  void append(int offset, int rank) {
    int word = offset / Long.SIZE;
    if (words[word] == 0) {
      ranks[word] = rank;
    }
    words[word] |= 1L << offset;
  }

  /** The number of smaller offsets, or -1 if this one is absent. */
  int rank(int offset) {
    long word = words[offset / Long.SIZE];
    long bit = 1L << offset;
    return (word & bit) == 0 ? -1 : ranks[offset / Long.SIZE] + Long.bitCount(word & (bit - 1));
  }

  long memoryBytes() {
    return (long) words.length * (Long.BYTES + Integer.BYTES);
  }
}
