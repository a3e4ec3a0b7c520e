package io.phenixdb.storage.index.proximity;

import io.phenixdb.storage.index.vector.Page;
import io.phenixdb.storage.index.vector.StructureReader;
import io.phenixdb.storage.index.vector.StructureWriter;
import java.nio.ByteBuffer;
import java.nio.IntBuffer;
import java.util.Arrays;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A record of some ints for each node, in {@link Page}s outside the heap. A page that was saved is
 * copied when it is next written.
 *
 * <p>Any number of threads read, and write different records. None may write during {@link #save}
 * or {@link #cacheOnHeap}.
 */
final class Records {
  private static final int PAGE_BITS = 11;
  private static final int MASK = (1 << PAGE_BITS) - 1;
  private static final int CACHE_LINE_INTS = 16;

  private final int stride;
  private volatile Page[] pages = {};

  /** Null for a page that was saved. */
  private volatile @Nullable IntBuffer[] writable = {};

  /**
   * Copies of all pages, or null. Random reads of an array take half the time, because more of
   * their cache misses overlap.
   */
  private volatile int @Nullable [][] cache;

  /** For records of this many ints. */
  Records(int stride) {
    this.stride = stride;
  }

  int stride() {
    return stride;
  }

  private int pageBytes() {
    return stride * Integer.BYTES << PAGE_BITS;
  }

  private static int pagesFor(int records) {
    return Math.ceilDiv(records, MASK + 1);
  }

  /** Adds zeroed records until there are at least this many. */
  synchronized void reserve(int records) {
    while (pages.length < pagesFor(records)) {
      install(pages.length, Page.allocate(pageBytes()));
    }
    cacheOnHeap(cache != null);
  }

  /** Starts or stops keeping copies of the pages on the heap. */
  synchronized void cacheOnHeap(boolean wanted) {
    int[][] copies = wanted ? Objects.requireNonNullElseGet(cache, () -> new int[0][]) : null;
    if (copies != null && copies.length < pages.length) {
      int first = copies.length;
      copies = Arrays.copyOf(copies, pages.length);
      for (int number = first; number < copies.length; number++) {
        copies[number] = new int[stride << PAGE_BITS];
        pages[number].ints().get(0, copies[number]);
      }
    }
    cache = copies;
  }

  long heapBytes() {
    return cache == null ? 0 : (long) pages.length * pageBytes();
  }

  private void install(int number, ByteBuffer content) {
    Page[] newPages = Arrays.copyOf(pages, Math.max(pages.length, number + 1));
    @Nullable IntBuffer[] newWritable = Arrays.copyOf(writable, newPages.length);
    newPages[number] = new Page(content);
    newWritable[number] = content.asIntBuffer();
    pages = newPages;
    writable = newWritable;
  }

  void read(int record, int[] out, int offset) {
    int[][] copies = cache;
    if (copies != null) {
      System.arraycopy(copies[record >> PAGE_BITS], (record & MASK) * stride, out, offset, stride);
    } else {
      pages[record >> PAGE_BITS].ints().get((record & MASK) * stride, out, offset, stride);
    }
  }

  /**
   * Reads the cache lines of some records, so that the misses overlap; Java has no prefetch. The
   * caller must keep the result.
   */
  int loadAhead(int[] records, int count) {
    int[][] copies = cache;
    int sum = 0;
    // Two lines of each record at a time: the fewer instructions between loads, the more overlap.
    for (int first = 0; first < stride; first += 2 * CACHE_LINE_INTS) {
      int last = Math.min(stride, first + 2 * CACHE_LINE_INTS) - 1;
      sum +=
          copies != null
              ? load(copies, records, count, first, last)
              : load(records, count, first, last);
    }
    return sum;
  }

  private int load(int[][] copies, int[] records, int count, int first, int last) {
    int middle = (first + last) / 2;
    int sum = 0;
    for (int i = 0; i < count; i++) {
      int[] page = copies[records[i] >> PAGE_BITS];
      int start = (records[i] & MASK) * stride;
      sum += page[start + first] + page[start + middle] + page[start + last];
    }
    return sum;
  }

  private int load(int[] records, int count, int first, int last) {
    Page[] all = pages;
    int ints = stride;
    int sum = 0;
    for (int i = 0; i < count; i++) {
      int start = (records[i] & MASK) * ints;
      IntBuffer page = all[records[i] >> PAGE_BITS].ints();
      sum += page.get(start + first) + page.get(start + last);
    }
    return sum;
  }

  /** Writes the ints one by one, so that a reader never sees a torn one. */
  void write(int record, int[] values, int from, int to) {
    IntBuffer page =
        writable[record >> PAGE_BITS] instanceof IntBuffer known
            ? known
            : copy(record >> PAGE_BITS);
    for (int i = from; i < to; i++) {
      page.put((record & MASK) * stride + i, values[i]);
    }
    if (cache instanceof int[][] copies) {
      System.arraycopy(
          values, from, copies[record >> PAGE_BITS], (record & MASK) * stride + from, to - from);
    }
  }

  private synchronized IntBuffer copy(int number) {
    if (writable[number] == null) {
      ByteBuffer content = Page.allocate(pageBytes());
      content.asIntBuffer().put(0, pages[number].ints(), 0, stride << PAGE_BITS);
      install(number, content);
    }
    return Objects.requireNonNull(writable[number]);
  }

  /** Writes the pages of the first records. */
  synchronized void save(StructureWriter out, int records) {
    writable = new IntBuffer[pages.length];
    Arrays.stream(pages, 0, pagesFor(records)).forEach(out::writePage);
  }

  synchronized void restore(StructureReader in, int records) {
    pages =
        IntStream.range(0, pagesFor(records))
            .mapToObj(_ -> in.readPage(pageBytes(), false))
            .toArray(Page[]::new);
    writable = new IntBuffer[pages.length];
  }
}
