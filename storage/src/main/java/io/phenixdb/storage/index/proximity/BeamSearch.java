package io.phenixdb.storage.index.proximity;

import java.util.Arrays;

/**
 * A best-first walk, which follows the links of all nodes in its {@link Beam}. It can be resumed
 * with a wider beam. Reusable; confined to one thread.
 */
final class BeamSearch {
  /** Nodes that are expanded in one step, so that their cache misses overlap. */
  private static final int TOGETHER = 4;

  private final Estimator estimator;
  private final Records links;
  private final Beam beam = new Beam();
  private final int[] expanding = new int[TOGETHER];
  private final int[] neighbours;
  private final int[] batch = new int[Estimator.BATCH];
  private final float[] estimates = new float[Estimator.BATCH];
  private long[] visited = {};

  /** The visited nodes; the first {@link #estimated} have been offered to the beam. */
  private int[] seen = new int[1024];

  private int seenCount;
  private int estimated;
  private int nodeCount;
  private int linkedCount;

  /** The first node without links that the walk has yet to visit. */
  private int unlinked;

  /** All places of the beam before this one are expanded. */
  private int next;

  /** The sum of what was loaded ahead; without it the loads would be optimized away. */
  @SuppressWarnings("UnusedVariable")
  private int loaded;

  BeamSearch(Estimator estimator, Records links) {
    this.estimator = estimator;
    this.links = links;
    this.neighbours = new int[links.stride()];
  }

  Beam beam() {
    return beam;
  }

  /** Nodes whose distances the walk has estimated. */
  int estimated() {
    return estimated;
  }

  /**
   * Starts a walk among the first {@code nodes}, which follows the links of the first {@code
   * linked} and visits all others. Without any links, it visits only those that are entered.
   */
  void begin(int nodes, int linked) {
    for (int i = 0; i < seenCount; i++) {
      visited[seen[i] >> 6] = 0;
    }
    if (visited.length <= nodes >> 6) {
      visited = new long[nodes / 48 + 1];
    }
    nodeCount = nodes;
    linkedCount = linked;
    unlinked = linked == 0 ? nodes : linked;

    seenCount = 0;
    estimated = 0;
    beam.clear();
  }

  /**
   * Orders the entered nodes by number if they are many, so that their codes are read in one pass.
   */
  void sortEntered() {
    if (seenCount < visited.length) {
      return;
    }
    for (int word = 0, count = 0; word < visited.length; word++) {
      for (long rest = visited[word]; rest != 0; rest &= rest - 1) {
        seen[count++] = word << 6 | Long.numberOfTrailingZeros(rest);
      }
    }
  }

  /** Keeps the walk away from a node; called before any is entered. */
  void avoid(int node) {
    enter(node);
    estimated = seenCount;
  }

  /** Lets the walk start at a node too, unless that is {@link Nodes#NONE} or too new. */
  void enter(int node) {
    reserve(1);
    seenCount = visit(node, seenCount);
  }

  /** Walks until the whole beam is expanded. */
  void advance(int width, float reach) {
    estimateSeen();
    beam.resize(width, reach);
    expandAll();
    // Unlinked nodes lead nowhere. Any earlier, they would push the entries out of the beam.
    for (; unlinked < nodeCount; unlinked++) {
      enter(unlinked);
    }
    estimateSeen();
  }

  private void expandAll() {
    next = 0;
    // While the best node keeps changing, further nodes would be expanded in vain.
    for (int step = 1; next < beam.size(); step = next == 0 ? 1 : Math.min(2 * step, TOGETHER)) {
      int count = takeNext(step);
      loaded += links.loadAhead(expanding, count);
      for (int i = 0; i < count; i++) {
        expand(expanding[i]);
      }
      estimateSeen();
    }
  }

  private int takeNext(int most) {
    int count = 0;
    for (; next < beam.size() && count < most; next++) {
      if (!beam.has(next, NodeKey.EXPANDED) && beam.node(next) < linkedCount) {
        beam.mark(next, NodeKey.EXPANDED);
        expanding[count++] = beam.node(next);
      }
    }
    return count;
  }

  private void expand(int node) {
    links.read(node, neighbours, 0);
    reserve(neighbours.length);
    int count = seenCount;
    for (int i = 0; i < neighbours.length && neighbours[i] != 0; i++) {
      count = visit(neighbours[i] - 1, count);
    }
    seenCount = count;
  }

  /** Appends a node to those seen unless it is among them, and returns their number. */
  private int visit(int node, int count) {
    if (node < 0 || node >= nodeCount) {
      return count;
    }
    long word = visited[node >> 6];
    visited[node >> 6] = word | 1L << node;
    seen[count] = node;
    return count + ((int) (~word >>> node) & 1);
  }

  private void reserve(int more) {
    if (seen.length < seenCount + more) {
      seen = Arrays.copyOf(seen, 2 * seen.length);
    }
  }

  private void estimateSeen() {
    while (estimated < seenCount) {
      int count = Math.min(batch.length, seenCount - estimated);
      System.arraycopy(seen, estimated, batch, 0, count);
      estimated += count;

      estimator.estimate(batch, count, estimates);
      next = Math.min(next, beam.offer(batch, estimates, count));
    }
  }
}
