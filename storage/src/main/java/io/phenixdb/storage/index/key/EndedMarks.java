package io.phenixdb.storage.index.key;

import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * The entries of a run whose rows have ended, but which an old snapshot still sees. Newer snapshots
 * skip them 64 at a time, so that the head of a queue is not read again and again. Thread-safe.
 */
final class EndedMarks {
  private static final int PAGE_BITS = 12;
  private static final int PAGE_WORDS = (1 << PAGE_BITS) / Long.SIZE;

  /** For each 64 entries, a word of marks and then the latest end among them. */
  private final AtomicReferenceArray<@Nullable AtomicLongArray> pages;

  EndedMarks(long entries) {
    pages = new AtomicReferenceArray<>((int) (entries >>> PAGE_BITS) + 1);
  }

  private static int word(long entry) {
    return 2 * (int) ((entry >>> 6) % PAGE_WORDS);
  }

  void mark(long entry, long end) {
    int number = (int) (entry >>> PAGE_BITS);
    if (pages.get(number) == null) {
      var _ = pages.compareAndSet(number, null, new AtomicLongArray(2 * PAGE_WORDS));
    }
    if (pages.get(number) instanceof AtomicLongArray page) {
      // The end comes first, so a reader that sees the mark sees the end too.
      page.accumulateAndGet(word(entry) + 1, end, Math::max);
      page.accumulateAndGet(word(entry), 1L << entry, (marks, bit) -> marks | bit);
    }
  }

  /** The marks of the 64 entries around one, or none if a snapshot may see a marked row there. */
  long invisible(long entry, long snapshot) {
    if (!(pages.get((int) (entry >>> PAGE_BITS)) instanceof AtomicLongArray page)) {
      return 0;
    }
    long marks = page.get(word(entry));
    return page.get(word(entry) + 1) <= snapshot ? marks : 0;
  }
}
