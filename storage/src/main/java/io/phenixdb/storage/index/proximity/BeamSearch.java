package io.phenixdb.storage.index.proximity;

import io.phenixdb.storage.column.batch.Batch;
import java.util.Arrays;

/**
 * A best-first walk over the graph by estimated distances. It expands the {@code width} nearest
 * nodes that it has seen, and every node within {@code reach} times the squared distance of the
 * last of them. Hard queries, which have many nodes at about that distance, therefore walk further.
 * Reusable; confined to one thread.
 */
final class BeamSearch {
  /** The beam holds at most so many times its width. */
  private static final int MAX_WIDENING = 64;

  /** Nodes that are expanded in one step, so that their cache misses overlap. */
  private static final int TOGETHER = 4;

  private final Nodes nodes;
  private final Codes.Batch batch;
  private final int[] expanding = new int[TOGETHER];

  /** Ascending {@link NodeKey}s, whose lowest bit is set once the node is expanded. */
  private long[] beam = {};

  private long[] visited = {};
  private int[] seen = new int[1024];
  private int seenCount;
  private int size;
  private int next;
  private int nodeCount;
  private int width;
  private int capacity;
  private float reach;
  private float limit;

  /** The sum of what was loaded ahead; without it the loads would be optimized away. */
  @SuppressWarnings("UnusedVariable")
  private int loaded;

  BeamSearch(Nodes nodes) {
    this.nodes = nodes;
    this.batch = nodes.coarse().new Batch(TOGETHER * Nodes.DEGREE);
  }

  /** Starts a walk with an empty beam. */
  void begin(int width, float reach) {
    for (int i = 0; i < seenCount; i++) {
      visited[seen[i] >> 6] = 0;
    }
    this.nodeCount = nodes.count();
    this.width = width;
    this.reach = reach;
    this.capacity = reach > 1 ? width * MAX_WIDENING : width;
    if (visited.length <= nodeCount >> 6) {
      visited = new long[nodeCount / 48 + 1];
    }
    if (beam.length <= capacity) {
      beam = new long[capacity + 1];
    }
    seenCount = 0;
    size = 0;
    next = 0;
    limit = Float.POSITIVE_INFINITY;
  }

  /** Keeps the walk away from a node. */
  void avoid(int node) {
    remember(collect(node, 0));
  }

  /** Walks from some entries until the whole beam is expanded. */
  void run(QuantizedVector query, int[] entries) {
    for (int from = 0; from < entries.length; from += batch.members.length) {
      int count = 0;
      for (int i = from; i < Math.min(entries.length, from + batch.members.length); i++) {
        count = collect(entries[i], count);
      }
      visit(query, count);
    }
    // While the best node keeps changing, further nodes would be expanded in vain.
    for (int step = 1; next < size; step = next == 0 ? 1 : Math.min(2 * step, TOGETHER)) {
      int expanded = takeNext(step);
      int count = 0;
      for (int i = 0; i < expanded; i++) {
        count = collectLinks(expanding[i], count);
      }
      visit(query, count);
    }
  }

  /** Marks the nearest nodes that are not expanded yet, and puts them into {@link #expanding}. */
  private int takeNext(int most) {
    int count = 0;
    for (; next < size && (count < most || (beam[next] & 1) != 0); next++) {
      if ((beam[next] & 1) == 0) {
        beam[next] |= 1;
        expanding[count++] = node(next);
        loaded += nodes.loadAhead(node(next));
      }
    }
    return count;
  }

  private int collectLinks(int node, int collected) {
    int[] links = nodes.links(node);
    int start = Nodes.linksStart(node);
    int count = collected;
    for (int at = start; at < start + Nodes.DEGREE; at++) {
      int link = links[at];
      if (link == Nodes.NONE) {
        break;
      }
      count = link < nodeCount ? collect(link, count) : count;
    }
    return count;
  }

  /** Adds a node to the batch unless it was seen, without a branch. Returns the batch's size. */
  private int collect(int node, int count) {
    long word = visited[node >> 6];
    visited[node >> 6] = word | 1L << node;
    batch.members[count] = node;
    return count + ((int) (~word >>> node) & 1);
  }

  private void remember(int count) {
    if (seen.length < seenCount + count) {
      seen = Arrays.copyOf(seen, 2 * seen.length);
    }
    System.arraycopy(batch.members, 0, seen, seenCount, count);
    seenCount += count;
  }

  private void visit(QuantizedVector query, int count) {
    remember(count);
    batch.estimateDistances(query, count);
    for (int i = 0; i < count; i++) {
      if (batch.estimates[i] < limit) {
        offer(batch.estimates[i], batch.members[i]);
      }
    }
  }

  private void offer(float estimate, int node) {
    next = Math.min(next, NodeKey.insert(beam, size, NodeKey.of(estimate, node)));
    size = Math.min(size + 1, capacity);
    if (size >= width) {
      limit = reach * estimate(width - 1);
      limit = size == capacity ? Math.min(limit, estimate(size - 1)) : limit;
      while (estimate(size - 1) > limit) {
        size--;
      }
    }
  }

  /** Nodes in the beam. */
  int size() {
    return size;
  }

  /** The node in a place of the beam, nearest first. */
  int node(int place) {
    return NodeKey.node(beam[place]);
  }

  float estimate(int place) {
    return NodeKey.estimate(beam[place]);
  }

  /** Nodes whose distances the walk has estimated. */
  int estimated() {
    return seenCount;
  }
}
