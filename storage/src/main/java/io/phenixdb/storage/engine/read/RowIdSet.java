package io.phenixdb.storage.engine.read;

import io.phenixdb.storage.index.vector.RowFilter;
import java.util.Arrays;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.longlong.LongIterator;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/**
 * A set of row ids. Built by one thread, then safe to read from many.
 *
 * <p>The ids of committed rows are dense from 1, so they are stored as bitmaps of 65,536 bits.
 * Adding or testing an id takes a few nanoseconds. Others, among them the negative ones of a
 * transaction's own rows, are in a compressed bitmap.
 */
public final class RowIdSet implements RowFilter {
  private static final int PAGE_BITS = 16;
  private static final int PAGE_WORDS = 1 << (PAGE_BITS - 6);
  private static final int MOST_PAGES = 1 << 16;
  private static final int UNROLLED = 4;

  private @Nullable long[][] pages = new long[4][];
  private final Roaring64Bitmap others = new Roaring64Bitmap();
  private long paged;

  /** Pages before this one belong to another set too: they are copied before they are changed. */
  private int sharedPages;

  private volatile boolean kept;
  private final AtomicLong searches = new AtomicLong();

  /** An empty set. */
  public RowIdSet() {}

  /**
   * A set of the same ids, to which others can be added; {@code set} must not be changed any more.
   * O(pages): what is full so far is shared.
   */
  public static RowIdSet extending(RowIdSet set) {
    RowIdSet copy = new RowIdSet();
    copy.pages = set.pages.clone();
    copy.sharedPages = copy.pages.length;
    copy.others.or(set.others);
    copy.paged = set.paged;
    return copy;
  }

  /** Says that other searches will use this very set. It must not be changed any more. */
  public void keep() {
    kept = true;
  }

  /** Whether {@link #keep} was called. */
  public boolean isKept() {
    return kept;
  }

  /** Counts a search within this set, and returns how many came before. */
  public long countSearch() {
    return searches.getAndIncrement();
  }

  /** Adds a row id. */
  public void add(long rowId) {
    long number = rowId >>> PAGE_BITS;
    if (number >= MOST_PAGES) {
      others.addLong(rowId);
      return;
    }
    long[] words = writablePage((int) number);
    int word = word(rowId);
    long bit = 1L << rowId;
    paged += (words[word] & bit) == 0 ? 1 : 0;
    words[word] |= bit;
  }

  /** Adds the row ids from one up to another, which is left out. */
  public void addRange(long from, long to) {
    for (long start = from; start < to; start = (start | 63) + 1) {
      addWord(start, -1L << start & (to > (start | 63) ? -1L : ~(-1L << to)));
    }
  }

  /** Takes a row id out; false when it is not there. */
  public boolean remove(long rowId) {
    if (!accepts(rowId)) {
      return false;
    }
    long number = rowId >>> PAGE_BITS;
    if (number >= MOST_PAGES) {
      others.removeLong(rowId);
    } else {
      writablePage((int) number)[word(rowId)] &= ~(1L << rowId);
      paged--;
    }
    return true;
  }

  /**
   * Adds consecutive row ids, as far as a mask names them.
   *
   * @param first the row id of bit 0
   * @param mask a bit a row id
   */
  public void addAll(long first, long[] mask) {
    int shift = (int) first & 63;
    for (int i = 0; i < mask.length; i++) {
      long bits = mask[i];
      if (bits != 0) {
        long start = first + ((long) i << 6);
        addWord(start, bits << shift);
        if (shift != 0) {
          addWord(start + 64, bits >>> -shift);
        }
      }
    }
  }

  /** Adds the ids that share all but their last six bits with one, by these bits. */
  public void addWord(long rowId, long bits) {
    if (rowId >>> PAGE_BITS >= MOST_PAGES) {
      for (long rest = bits; rest != 0; rest &= rest - 1) {
        others.addLong((rowId & -64) + Long.numberOfTrailingZeros(rest));
      }
    } else if (bits != 0) {
      long[] words = writablePage((int) (rowId >>> PAGE_BITS));
      int word = word(rowId);
      paged += Long.bitCount(bits & ~words[word]);
      words[word] |= bits;
    }
  }

  private long[] writablePage(int page) {
    if (page >= pages.length) {
      pages = Arrays.copyOf(pages, Math.max(page + 1, 2 * pages.length));
    }
    long[] words = pages[page];
    if (words == null) {
      words = new long[PAGE_WORDS];
      pages[page] = words;
    } else if (page < sharedPages) {
      // From here on, for ids mostly ascend: pages before it may be shared for ever.
      for (int shared = page; shared < sharedPages; shared++) {
        long[] foreign = pages[shared];
        pages[shared] = foreign == null ? null : foreign.clone();
      }
      sharedPages = page;
      words = pages[page];
    }
    return words;
  }

  private static int word(long rowId) {
    return (int) (rowId >>> 6) & PAGE_WORDS - 1;
  }

  @Override
  public boolean accepts(long rowId) {
    long number = rowId >>> PAGE_BITS;
    if (number >= MOST_PAGES) {
      return others.contains(rowId);
    }
    long[] words = number < pages.length ? pages[(int) number] : null;
    return words != null && (words[word(rowId)] & 1L << rowId) != 0;
  }

  /** False if no id lies between two positive ones, both included. It looks at pages alone. */
  public boolean mayIntersect(long first, long last) {
    for (long page = first >>> PAGE_BITS;
        page <= last >>> PAGE_BITS && page < pages.length;
        page++) {
      if (pages[(int) page] != null) {
        return true;
      }
    }
    return !others.isEmpty();
  }

  /** The ids that another set has too. */
  public RowIdSet intersection(RowIdSet other) {
    RowIdSet both = new RowIdSet();
    for (int page = 0; page < Math.min(pages.length, other.pages.length); page++) {
      if (pages[page] instanceof long[] words && other.pages[page] instanceof long[] otherWords) {
        for (int word = 0; word < PAGE_WORDS; word++) {
          both.addWord((long) page << PAGE_BITS | (long) word << 6, words[word] & otherWords[word]);
        }
      }
    }
    both.others.or(others);
    both.others.and(other.others);
    return both;
  }

  /** Number of row ids. */
  public long size() {
    return paged + others.getLongCardinality();
  }

  /** Bytes of memory, those of shared pages too. */
  public long memoryBytes() {
    long bytes = 64L + 8L * pages.length + others.getLongSizeInBytes();
    for (long[] page : pages) {
      bytes += page == null ? 0 : 8L * PAGE_WORDS;
    }
    return bytes;
  }

  /** Calls the consumer with each row id in ascending (unsigned) order. */
  public void forEach(LongConsumer consumer) {
    for (int page = 0; page < pages.length; page++) {
      long[] words = pages[page];
      for (int word = 0; words != null && word < PAGE_WORDS; word++) {
        for (long rest = words[word]; rest != 0; rest &= rest - 1) {
          consumer.accept(
              (long) page << PAGE_BITS | (long) word << 6 | Long.numberOfTrailingZeros(rest));
        }
      }
    }
    others.forEach(consumer::accept);
  }

  /** The row ids in ascending (unsigned) order, in arrays of at most 65,536. */
  public Iterator<long[]> pieces() {
    LongIterator rest = others.getLongIterator();
    return new Iterator<>() {
      private int page = nextPage(0);

      @Override
      public boolean hasNext() {
        return page < pages.length || rest.hasNext();
      }

      @Override
      public long[] next() {
        long[] rowIds = new long[1 << PAGE_BITS];
        int count = 0;
        if (page < pages.length) {
          count = addPage(page, rowIds, 0);
          page = nextPage(page + 1);
        } else if (!rest.hasNext()) {
          throw new NoSuchElementException();
        }
        while (count == 0 || (page == pages.length && count < rowIds.length && rest.hasNext())) {
          rowIds[count++] = rest.next();
        }
        return Arrays.copyOf(rowIds, count);
      }
    };
  }

  /** The first page from one on that has a row id. */
  private int nextPage(int from) {
    for (int page = from; page < pages.length; page++) {
      long[] words = pages[page];
      if (words != null && Arrays.stream(words).anyMatch(word -> word != 0)) {
        return page;
      }
    }
    return pages.length;
  }

  private int addPage(int page, long[] rowIds, int from) {
    long[] words = pages[page];
    int count = from;
    for (int word = 0; words != null && word < PAGE_WORDS; word++) {
      long first = (long) page << PAGE_BITS | (long) word << 6;
      long rest = words[word];
      int end = count + Long.bitCount(rest);
      // A fixed number of steps spares a sparse set a mispredicted branch for each word.
      if (count + UNROLLED <= rowIds.length) {
        for (int i = 0; i < UNROLLED; i++, rest &= rest - 1) {
          rowIds[count++] = first + Long.numberOfTrailingZeros(rest);
        }
      }
      for (; rest != 0; rest &= rest - 1) {
        rowIds[count++] = first + Long.numberOfTrailingZeros(rest);
      }
      count = end;
    }
    return count;
  }

  /** The row ids in ascending (unsigned) order. */
  public long[] toArray() {
    long[] rowIds = new long[Math.toIntExact(size())];
    int count = 0;
    for (int page = 0; page < pages.length; page++) {
      count = addPage(page, rowIds, count);
    }
    for (LongIterator rest = others.getLongIterator(); rest.hasNext(); ) {
      rowIds[count++] = rest.next();
    }
    return rowIds;
  }
}
