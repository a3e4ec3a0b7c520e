package io.phenixdb.storage.index.key;

/**
 * A hash table over the distinct keys of a sorted run. Immutable.
 *
 * <p>A slot holds a short key itself, and the row id if the key has one entry. Such a lookup costs
 * one cache miss and does not touch the run. When keys are long, a slot holds their hash instead,
 * and the key is compared in the run.
 */
final class RunDirectory {
  /** The key is not in the run. */
  static final long ABSENT = 0;

  private static final int MAX_KEY_WORDS = 7;

  private final KeyRun run;

  /** Whether slots hold keys, padded with zeros. No key is a prefix of another. */
  private final boolean inline;

  /** Longs in a slot: the result of {@link #find}, then the key or its hash. */
  private final int stride;

  private final int capacity;
  private final long[] slots;

  RunDirectory(KeyRun run) {
    this.run = run;
    EncodedKey key = new EncodedKey();
    EncodedKey scratch = new EncodedKey();
    int distinct = 0;
    int words = 1;
    for (long entry = 0; entry < run.entries(); entry = next(entry, key, scratch)) {
      run.load(entry, key);
      words = Math.max(words, words(key));
      distinct++;
    }
    long meanWords = 1 + Math.ceilDiv(run.restBytes(), Long.BYTES * Math.max(1, run.entries()));
    this.inline = words <= Math.min(MAX_KEY_WORDS, 2 * meanWords);
    this.stride = 1 + (inline ? words : 1);
    this.capacity = distinct + distinct / 2 + 1;
    this.slots = new long[Math.multiplyExact(capacity, stride)];
    for (long entry = 0, next; entry < run.entries(); entry = next) {
      run.load(entry, key);
      next = next(entry, key, scratch);
      put(key, inline && next == entry + 1 ? run.rowId(entry) : ~entry);
    }
  }

  /** The first entry after one whose key differs from it. */
  private long next(long entry, EncodedKey key, EncodedKey scratch) {
    long next = entry + 1;
    while (next < run.entries() && hasKey(next, key, scratch)) {
      next++;
    }
    return next;
  }

  private boolean hasKey(long entry, EncodedKey key, EncodedKey scratch) {
    run.load(entry, scratch);
    return scratch.compare(key) == 0;
  }

  private static int words(EncodedKey key) {
    return 1 + Math.ceilDiv(key.restLength(), Long.BYTES);
  }

  private static long restWord(EncodedKey key, int number) {
    return EncodedKey.word(key.rest, key.from + number * Long.BYTES, key.to);
  }

  private void put(EncodedKey key, long value) {
    long hash = key.hash();
    int at = home(hash);
    while (slots[at] != ABSENT) {
      at = following(at);
    }
    slots[at] = value;
    slots[at + 1] = inline ? key.head : hash;
    for (int i = 2; i < stride; i++) {
      slots[at + i] = restWord(key, i - 2);
    }
  }

  private int home(long hash) {
    return (int) (((hash >>> 32) * capacity) >>> 32) * stride;
  }

  private int following(int at) {
    return at + stride == slots.length ? 0 : at + stride;
  }

  /**
   * Looks up a whole key.
   *
   * @return {@link #ABSENT}, the positive id of the key's only row, or the bitwise complement of
   *     its first entry
   */
  long find(EncodedKey key, EncodedKey scratch) {
    if (inline && words(key) >= stride) {
      return ABSENT;
    }
    long hash = key.hash();
    for (int at = home(hash); slots[at] != ABSENT; at = following(at)) {
      if (inline ? holds(at, key) : slots[at + 1] == hash && hasKey(~slots[at], key, scratch)) {
        return slots[at];
      }
    }
    return ABSENT;
  }

  private boolean holds(int at, EncodedKey key) {
    long difference = slots[at + 1] ^ key.head;
    for (int i = 2; i < stride; i++) {
      difference |= slots[at + i] ^ restWord(key, i - 2);
    }
    return difference == 0;
  }

  long memoryBytes() {
    return 8L * slots.length;
  }
}
