package io.phenixdb.storage.index.key;

import java.util.Arrays;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * A sorted run: entries of an encoded key and a row id, by ascending key. The entries are
 * immutable. Thread-safe.
 *
 * <p>Readers mark entries whose rows no snapshot can see, so that later readers skip them 64 at a
 * time. The marks are hints and are written without synchronization: a lost one costs only time.
 */
public abstract sealed class KeyRun permits HeapRun, MappedRun {
  private static final int MARK_PAGE_BITS = 12;
  private static final int MARK_PAGE_WORDS = (1 << MARK_PAGE_BITS) / Long.SIZE;

  /** Stands for each page whose entries are all dead. A scan passes such a page in one step. */
  private static final long[] ALL_DEAD =
      LongStream.generate(() -> -1).limit(MARK_PAGE_WORDS).toArray();

  /** Entries that are examined to estimate how many are dead. */
  private static final int SAMPLES = 64;

  private long @Nullable [] @Nullable [] deadMarks;
  private volatile @Nullable EndedMarks endedMarks;

  /** The number of entries. */
  public abstract long entries();

  /** The first eight bytes of an entry's key. */
  abstract long head(long entry);

  abstract long rowId(long entry);

  /** Makes {@code key} a view of an entry's key. */
  abstract void load(long entry, EncodedKey key);

  /** The bytes that all keys have beyond their heads. */
  abstract long restBytes();

  /** Bytes of the heap. */
  abstract long memoryBytes();

  /** The first entry whose key is not less than the target, or {@link #entries}. */
  abstract long seek(EncodedKey target, EncodedKey scratch);

  /** For each of some heads, the last entry with a smaller one, or 0. The run must not be empty. */
  abstract long[] entriesBefore(long[] heads);

  /**
   * Moves each position to the last of the next {@code span} entries that has a smaller head. The
   * binary searches are interleaved, so that their cache misses overlap.
   */
  final void advanceAll(long[] positions, long[] heads, long span) {
    long last = entries() - 1;
    for (long length = span; length > 1; length -= length / 2) {
      for (int i = 0; i < positions.length; i++) {
        long middle = Math.min(last, positions[i] + length / 2);
        long head = head(middle);
        long isLess = (~head & heads[i] | ~(head ^ heads[i]) & head - heads[i]) >> 63; // Unsigned.
        positions[i] += middle - positions[i] & isLess;
      }
    }
  }

  /** Whether {@link #hashKeys} would pay, because whole keys are looked up often. */
  boolean wantsHashing() {
    return false;
  }

  /** Speeds up {@link #find} for whole keys at the cost of memory, if this kind of run can. */
  void hashKeys() {}

  /** Like {@link #seek}, when the result is known to be at or soon after {@code start}. */
  final long seekFrom(long start, EncodedKey target, EncodedKey scratch) {
    long low = start;
    long step = 1;
    while (low + step <= entries() && isLess(low + step - 1, target, scratch)) {
      low += step;
      step *= 4;
    }
    return search(low, Math.min(entries(), low + step - 1), target, scratch);
  }

  /** The first entry of {@code [from, to)} whose key is not less than the target, or {@code to}. */
  final long search(long from, long to, EncodedKey target, EncodedKey scratch) {
    long low = from;
    long high = to;
    while (low < high) {
      long middle = (low + high) >>> 1;
      if (isLess(middle, target, scratch)) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  final boolean isLess(long entry, EncodedKey target, EncodedKey scratch) {
    long head = head(entry);
    if (head != target.head) {
      return Long.compareUnsigned(head, target.head) < 0;
    }
    load(entry, scratch);
    return scratch.compare(target) < 0;
  }

  /**
   * An accepted row whose key starts with the content of the encoder, or 0.
   *
   * @param wholeKey whether the content has all columns
   */
  long find(KeyEncoder prefix, boolean wholeKey, LongPredicate accepts) {
    long from = seek(prefix.key(), prefix.scratch());
    return from == entries() ? 0 : findFrom(from, prefix, accepts);
  }

  /** Like {@link #find}, given the first entry that is not less than the prefix. */
  final long findFrom(long from, KeyEncoder prefix, LongPredicate accepts) {
    EncodedKey after = prefix.keyAfter();
    if (!isLess(from, after, prefix.scratch())) {
      return 0;
    }
    // Most keys have one entry, which one more comparison shows.
    long to = seekFrom(from + 1, after, prefix.scratch());
    for (long entry = unmarked(to - 1, from - 1, -1, 0);
        entry >= from;
        entry = unmarked(entry - 1, from - 1, -1, 0)) {
      if (accepts.test(rowId(entry))) {
        return rowId(entry);
      }
    }
    return 0;
  }

  /** The share of entries whose rows are not wanted, estimated from a sample. */
  final double unwantedShare(LongPredicate keep) {
    int samples = (int) Math.min(SAMPLES, entries());
    int unwanted = 0;
    for (int i = 0; i < samples; i++) {
      // Evenly spaced samples would miss rows that are deleted in a regular pattern.
      long jitter = (EncodedKey.mix(i + 1L) >>> 1) % (entries() / samples);
      unwanted += keep.test(rowId(entries() * i / samples + jitter)) ? 0 : 1;
    }
    return unwanted / (double) Math.max(1, samples);
  }

  final void markDead(long entry) {
    long[] @Nullable [] pages = deadMarks;
    if (pages == null) {
      pages = new long[(int) (entries() >>> MARK_PAGE_BITS) + 1][];
      deadMarks = pages;
    }
    long[] page = pages[(int) (entry >>> MARK_PAGE_BITS)];
    if (page == null) {
      page = new long[MARK_PAGE_WORDS];
      pages[(int) (entry >>> MARK_PAGE_BITS)] = page;
    }
    int word = (int) (entry >>> 6) % MARK_PAGE_WORDS;
    page[word] |= 1L << entry;
    if (page[word] == -1 && Arrays.equals(page, ALL_DEAD)) {
      pages[(int) (entry >>> MARK_PAGE_BITS)] = ALL_DEAD;
    }
  }

  /** Lets the snapshots from a row's end on skip its entry. */
  final void markEnded(long entry, long end) {
    EndedMarks marks = endedMarks;
    if (marks == null) {
      marks = new EndedMarks(entries());
      endedMarks = marks;
    }
    marks.mark(entry, end);
  }

  /**
   * The first entry from {@code start} on that is not marked, or {@code end}.
   *
   * @param end exclusive
   * @param step 1 or -1
   * @param snapshot the rows that have ended by then are not wanted; 0 skips only dead rows
   */
  final long unmarked(long start, long end, int step, long snapshot) {
    EndedMarks ended = snapshot == 0 ? null : endedMarks;
    long[] @Nullable [] pages = deadMarks;
    long entry = start;
    while ((pages != null || ended != null) && (end - entry) * step > 0) {
      long[] page = pages == null ? null : pages[(int) (entry >>> MARK_PAGE_BITS)];
      if (page == ALL_DEAD) {
        long first = entry >>> MARK_PAGE_BITS << MARK_PAGE_BITS;
        entry = step > 0 ? first + (1 << MARK_PAGE_BITS) : first - 1;
        continue;
      }
      long word = page == null ? 0 : page[(int) (entry >>> 6) % MARK_PAGE_WORDS];
      word |= ended == null ? 0 : ended.invisible(entry, snapshot);
      int marked =
          step > 0
              ? Long.numberOfTrailingZeros(~(word >>> entry))
              : Long.numberOfLeadingZeros(~(word << (63 - (entry & 63))));
      if (marked == 0) {
        return entry;
      }
      entry += (long) marked * step;
    }
    return (end - entry) * step > 0 ? entry : end;
  }
}
