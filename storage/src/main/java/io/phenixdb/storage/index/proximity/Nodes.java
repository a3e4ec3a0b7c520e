package io.phenixdb.storage.index.proximity;

import java.util.Arrays;

/**
 * The nodes of the graph: for each its row, its codes and its links. Nodes are only added, and only
 * their links change. One thread writes while any number read. A reader may see a list of links
 * that mixes two versions, which does no harm to a search.
 */
final class Nodes {
  /** The most links of a node: two cache lines. */
  static final int DEGREE = 32;

  /** Ends a list of fewer links. */
  static final int NONE = -1;

  private static final int CHUNK_BITS = 10;
  private static final int MASK = (1 << CHUNK_BITS) - 1;

  // The ints of a node after its links.
  private static final int SLOT = DEGREE;
  private static final int ROW_ID = DEGREE + 1;
  private static final int STRIDE = DEGREE + 3;

  private final Codes full;
  private final Codes coarse;
  private final boolean reduced;
  private volatile int[][] chunks = {};
  private volatile int count;

  /** Nodes with codes of a length, and with short codes of another unless that is 0. */
  Nodes(int length, int reducedLength) {
    this.reduced = reducedLength > 0;
    this.full = new Codes(length);
    this.coarse = reduced ? new Codes(reducedLength) : full;
  }

  /** The most bytes that a node takes for vectors of a dimension. */
  static int maxBytesPerNode(int dimension) {
    int length = CodeSpace.lengthFor(dimension);
    return Integer.BYTES * STRIDE
        + Codes.bytesPerCode(length)
        + Codes.bytesPerCode(Subspace.maxLength(length));
  }

  /** The codes of the whole vectors. */
  Codes full() {
    return full;
  }

  /** The codes that walks read: those in the {@link Subspace} if there is one, or the full ones. */
  Codes coarse() {
    return coarse;
  }

  /** A reader may use the nodes below a count that it has read. */
  int count() {
    return count;
  }

  long memoryBytes() {
    long own = (long) chunks.length * STRIDE * Integer.BYTES << CHUNK_BITS;
    return own + full.memoryBytes() + (reduced ? coarse.memoryBytes() : 0);
  }

  /** Adds a node without links, after its codes have been added. */
  void add(int slot, long rowId) {
    int node = count;
    if (node >> CHUNK_BITS == chunks.length) {
      int[][] more = Arrays.copyOf(chunks, chunks.length + 1);
      more[chunks.length] = new int[STRIDE << CHUNK_BITS];
      Arrays.fill(more[chunks.length], NONE);
      chunks = more;
    }
    int[] own = links(node);
    own[linksStart(node) + SLOT] = slot;
    own[linksStart(node) + ROW_ID] = (int) rowId;
    own[linksStart(node) + ROW_ID + 1] = (int) (rowId >> 32);
    count = node + 1;
  }

  /** The slot that held the node's row when the node was added. */
  int slot(int node) {
    return links(node)[linksStart(node) + SLOT];
  }

  long rowId(int node) {
    int[] own = links(node);
    int at = linksStart(node) + ROW_ID;
    return (long) own[at + 1] << 32 | Integer.toUnsignedLong(own[at]);
  }

  /** The array that has the links of a node from {@link #linksStart} on. */
  int[] links(int node) {
    return chunks[node >> CHUNK_BITS];
  }

  static int linksStart(int node) {
    return (node & MASK) * STRIDE;
  }

  /** Reads each cache line of a node, so that misses overlap. The caller must keep the result. */
  int loadAhead(int node) {
    int[] own = links(node);
    int start = linksStart(node);
    return own[start] + own[start + STRIDE / 2] + own[start + STRIDE - 1];
  }
}
