package io.phenixdb.storage.index.key;

import java.util.List;
import java.util.function.LongConsumer;

/**
 * Looks many keys up in sorted runs. Each step is done for a group of keys before the next, so that
 * the cache misses of different keys overlap. Confined to one thread.
 */
final class BatchLookup {
  private static final int GROUP = 64;

  /** So many entries of each key are loaded ahead, one cache line at a time. */
  private static final int AHEAD = 16;

  private static final int LINE_ENTRIES = 8;

  private final List<KeyRun> runs;
  private final LongConsumer found;
  private final EncodedKey scratch = new EncodedKey();
  private final EncodedKey[] keys = new EncodedKey[GROUP];

  /** For each key, one that follows all keys which start with it. */
  private final EncodedKey[] limits = new EncodedKey[GROUP];

  private int count;

  /** The sum of what was loaded ahead; without it the loads would be optimized away. */
  @SuppressWarnings("UnusedVariable")
  private long loaded;

  /** A lookup that gives the row id of each matching entry to a consumer. */
  BatchLookup(List<KeyRun> runs, LongConsumer found) {
    this.runs = runs;
    this.found = found;
  }

  /** Adds the content of an encoder, which may be a prefix of the keys. */
  void add(KeyEncoder prefix) {
    keys[count] = prefix.key().copy();
    limits[count++] = prefix.keyAfter().copy();
    if (count == GROUP) {
      flush();
    }
  }

  /** Looks up the keys that are pending. */
  void flush() {
    if (count == 0) {
      return;
    }
    long[] heads = new long[count];
    EncodedKey least = keys[0];
    EncodedKey limit = limits[0];
    for (int i = 0; i < count; i++) {
      heads[i] = keys[i].head;
      least = keys[i].compare(least) < 0 ? keys[i] : least;
      limit = limits[i].compare(limit) > 0 ? limits[i] : limit;
    }
    for (KeyRun run : runs) {
      long first = run.seek(least, scratch);
      if (first < run.entries() && run.isLess(first, limit, scratch)) {
        search(run, run.entriesBefore(heads));
      }
    }
    count = 0;
  }

  private void search(KeyRun run, long[] starts) {
    for (int ahead = 1; ahead <= AHEAD; ahead += LINE_ENTRIES) {
      for (long start : starts) {
        long entry = Math.min(run.entries() - 1, start + ahead);
        loaded += run.head(entry) + run.rowId(entry);
      }
    }
    for (int i = 0; i < count; i++) {
      for (long entry = run.seekFrom(starts[i], keys[i], scratch);
          entry < run.entries() && run.isLess(entry, limits[i], scratch);
          entry++) {
        found.accept(run.rowId(entry));
      }
    }
  }
}
