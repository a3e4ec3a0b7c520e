package io.phenixdb.storage.index.proximity;

import io.phenixdb.storage.kernel.NibbleKernels;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A cache of one-bit codes by row id. A sketch has the signs of a node's {@link Codes code} and
 * takes a third of its size, so a scan of many rows reads one cache line for each and need not find
 * their nodes. A sketch is made when it is first read.
 *
 * <p>Thread-safe: threads that race write equal sketches.
 */
final class Sketches {
  private static final VarHandle WORD = MethodHandles.arrayElementVarHandle(long[].class);
  private static final int PAGE_BITS = 10;
  private static final int MASK = (1 << PAGE_BITS) - 1;
  private static final int MAX_PAGES = 1 << 22;
  private static final int CHUNK = 512;

  /** The mean magnitude of a standard normal component. */
  private static final double MEAN_MAGNITUDE = 0.798;

  /** The error of a product with a three-bit query, relative to that of unrelated vectors. */
  private static final double RELATIVE_ERROR = 0.8;

  private final Nodes nodes;
  private final Records codes;
  private final int length;
  private final int blocks;
  private final long maxBytes;

  /** Stands for each page that does not exist. */
  private final long[] absent;

  /** For each row: its offset and slope, which are 0 until it is made, and then its signs. */
  private volatile long[][] pages = {};

  private volatile long bytes;

  /** A cache of at most {@code maxBytes} for codes of this many components. */
  Sketches(Nodes nodes, Records codes, int length, long maxBytes) {
    this.nodes = nodes;
    this.codes = codes;
    this.length = length;
    this.blocks = length / NibbleKernels.BLOCK;
    this.maxBytes = maxBytes;
    this.absent = new long[blocks + 1 << PAGE_BITS];
  }

  long memoryBytes() {
    return bytes;
  }

  /** Whether the sketches of all nodes can be expected to fit. */
  boolean fit() {
    return blocks > 0 && (blocks + 1L) * Long.BYTES * nodes.count() <= maxBytes;
  }

  /**
   * Estimates the squared distances of rows, less {@code slack} standard errors. A row without a
   * node gets NaN, and one whose sketch has no room gets negative infinity.
   */
  float[] lowerBounds(Codes query, long[] rowIds, double slack) {
    long[] planes = new long[3 * blocks];
    Arrays.setAll(planes, i -> query.bitPlane(i / 3, 1 + i % 3));
    // The three planes weigh 1, 2 and 4; a component's standard deviation is its slope / STEP.
    double scale = 2 * query.slope() / Codes.STEP;
    float perMismatch = (float) (2 * scale / MEAN_MAGNITUDE);
    float base =
        (float)
            (-scale
                * (7 * length / MEAN_MAGNITUDE
                    + slack * RELATIVE_ERROR * Math.sqrt(length) / Codes.STEP));
    float[] bounds = new float[rowIds.length];
    long[][] words = new long[blocks + 1][CHUNK];
    int[] mismatches = new int[CHUNK];
    float queryOffset = query.offset();
    for (int from = 0; from < rowIds.length; from += CHUNK) {
      int count = Math.min(CHUNK, rowIds.length - from);
      gather(rowIds, from, count, words);
      Arrays.fill(mismatches, 0);
      for (int block = 0; block < blocks; block++) {
        addMismatches(
            words[1 + block],
            planes[3 * block],
            planes[3 * block + 1],
            planes[3 * block + 2],
            mismatches);
      }
      long[] factors = words[0];
      for (int i = 0; i < count; i++) {
        bounds[from + i] =
            queryOffset
                + Float.intBitsToFloat((int) (factors[i] >> 32))
                + Float.intBitsToFloat((int) factors[i]) * (base + perMismatch * mismatches[i]);
      }
    }
    return bounds;
  }

  /** The compiler vectorizes this loop. */
  private static void addMismatches(long[] signs, long low, long middle, long high, int[] sums) {
    for (int i = 0; i < signs.length; i++) {
      sums[i] +=
          Long.bitCount(signs[i] ^ low)
              + 2 * Long.bitCount(signs[i] ^ middle)
              + 4 * Long.bitCount(signs[i] ^ high);
    }
  }

  private int start(long rowId) {
    return ((int) rowId & MASK) * (blocks + 1);
  }

  /** Copies each word of some sketches to its own array. */
  private void gather(long[] rowIds, int from, int count, long[][] words) {
    long[] factors = words[0];
    long[][] all = pages;
    long[][] ofRow = new long[count][];
    int[] starts = new int[count];
    for (int i = 0; i < count; i++) {
      long number = rowIds[from + i] >>> PAGE_BITS;
      ofRow[i] = number < all.length && all[(int) number] instanceof long[] page ? page : absent;
      starts[i] = start(rowIds[from + i]);
    }
    gather(ofRow, starts, 0, factors);
    VarHandle.acquireFence();
    for (int i = 0; i < count; i++) {
      if (factors[i] == 0) {
        factors[i] = make(rowIds[from + i]);
        ofRow[i] = (int) factors[i] == 0 ? absent : pages[(int) (rowIds[from + i] >>> PAGE_BITS)];
      }
    }
    for (int word = 1; word <= blocks; word++) {
      gather(ofRow, starts, word, words[word]);
    }
  }

  /** This is a short loop, so that its cache misses overlap. */
  private static void gather(long[][] pages, int[] starts, int word, long[] out) {
    for (int i = 0; i < starts.length; i++) {
      out[i] = pages[i][starts[i] + word];
    }
  }

  private long make(long rowId) {
    int node = nodes.find(rowId);
    if (node == Nodes.NONE || !(page(rowId >>> PAGE_BITS) instanceof long[] page)) {
      return (long)
              Float.floatToRawIntBits(node == Nodes.NONE ? Float.NaN : Float.NEGATIVE_INFINITY)
          << 32;
    }
    Codes code = new Codes(length, 1);
    codes.read(node, code.ints(), 0);
    for (int block = 0; block < blocks; block++) {
      page[start(rowId) + 1 + block] = code.bitPlane(block, 3);
    }
    long factors =
        (long) Float.floatToRawIntBits(code.offset()) << 32
            | Integer.toUnsignedLong(Float.floatToRawIntBits(code.slope()));
    WORD.setRelease(page, start(rowId), factors);
    return factors;
  }

  /** Null if there is no room for it. */
  private synchronized long @Nullable [] page(long number) {
    if (number < pages.length && pages[(int) number] instanceof long[] page) {
      return page;
    }
    if (number >= MAX_PAGES || bytes >= maxBytes) {
      return null;
    }
    if (number >= pages.length) {
      pages = Arrays.copyOf(pages, (int) (number + number / 2 + 1));
    }
    long[] page = new long[blocks + 1 << PAGE_BITS];
    pages[(int) number] = page;
    bytes += (long) Long.BYTES * page.length;
    return page;
  }

  /** Drops the sketch of a row that has left the graph. */
  void remove(long rowId) {
    long[][] all = pages;
    long number = rowId >>> PAGE_BITS;
    if (number < all.length && all[(int) number] instanceof long[] page) {
      WORD.setRelease(page, start(rowId), 0L);
    }
  }
}
