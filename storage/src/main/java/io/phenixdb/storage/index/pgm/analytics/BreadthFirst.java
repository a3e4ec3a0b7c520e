package io.phenixdb.storage.index.pgm.analytics;

import io.phenixdb.storage.index.pgm.SearchGuard;
import io.phenixdb.storage.index.pgm.dense.DenseGraph;
import io.phenixdb.storage.index.pgm.dense.EdgeLists;
import java.util.Arrays;

/**
 * Breadth-first search that changes its direction (Beamer, Asanović, Patterson,
 * Direction-Optimizing Breadth-First Search, SC 2012). A small frontier is expanded top-down. A
 * large one is expanded bottom-up: each unvisited vertex stops at its first predecessor in the
 * frontier, which examines few edges on graphs with hubs. O(|V| + |E|).
 *
 * <p>Symbols of the paper: {@code ALPHA} and {@code BETA} are its alpha and beta. Departures: where
 * the edges are not there by their targets and the graph is used once, it stays top-down, for
 * turning them around costs more than it saves; several threads work bottom-up only, where nearly
 * all of the time goes. Confined to one thread but for those that its guard gives.
 */
final class BreadthFirst {
  /** To bottom-up when the front has more than a fourteenth of the edges that are left. */
  private static final int ALPHA = 14;

  /** Back to top-down when the front has fewer than a 24th of the vertices. */
  private static final int BETA = 24;

  private static final int CHECK_EVERY = 1 << 10;

  /** What a thread takes at once: whole words of bits. */
  private static final int PART_VERTICES = 1 << 14;

  private final DenseGraph graph;
  private final SearchGuard guard;
  private final boolean backward;

  /** The edges by where they are followed from. */
  private final EdgeLists ahead;

  /** Whether the edges are there by where they lead to. */
  private final boolean both;

  /** By vertex one more than its depth, 0 before it is reached: a new array needs no filling. */
  private final int[] depths;

  private int[] queue = new int[1 << 10];
  private int queueStart;
  private int queueEnd;
  private long edgesLeft;
  private long frontEdges;

  BreadthFirst(DenseGraph graph, int source) {
    this(graph, source, false);
  }

  /**
   * Prepares a search.
   *
   * @param backward whether edges are followed from where they lead to
   */
  BreadthFirst(DenseGraph graph, int source, boolean backward) {
    this.graph = graph;
    this.guard = graph.guard();
    this.backward = backward;
    this.ahead = backward ? graph.incoming() : graph.outgoing();
    this.both = graph.offersIncoming();
    this.depths = new int[graph.vertexCount()];
    this.edgesLeft = graph.edgeCount();
    depths[source] = 1;
    queue[queueEnd++] = source;
    frontEdges = ahead.degree(source);
  }

  /** The edges by where they are followed to; made on first use. */
  private EdgeLists behind() {
    return backward ? graph.outgoing() : graph.incoming();
  }

  /** Looks at a range of vertices and returns a count. */
  @FunctionalInterface
  private interface Step {
    int over(int from, int to);
  }

  /** Takes a step over all vertices, in parts by several threads; returns the sum. */
  private int forParts(Step step) {
    int[] counts = new int[(depths.length + PART_VERTICES - 1) / PART_VERTICES];
    guard.inParallel(
        counts.length,
        part -> {
          int from = part * PART_VERTICES;
          counts[part] = step.over(from, Math.min(from + PART_VERTICES, depths.length));
        });
    return Arrays.stream(counts).sum();
  }

  int[] run() {
    int depth = 0;
    while (queueStart < queueEnd) {
      guard.progress(graph.edgeCount() - edgesLeft, -1);
      edgesLeft -= frontEdges;
      if (both && frontEdges > edgesLeft / ALPHA && queueEnd - queueStart > 1) {
        depth = bottomUp(depth);
      } else {
        topDown(depth++);
      }
    }
    forParts((from, to) -> {
      for (int vertex = from; vertex < to; vertex++) {
        depths[vertex]--;
      }
      return 0;
    });
    return depths;
  }

  /** Follows the edges of the front, whose vertices have a depth, and makes the next front. */
  private void topDown(int depth) {
    int[] starts = ahead.starts();
    int[] neighbors = ahead.neighbors();
    int end = queueEnd;
    frontEdges = 0;
    for (int next = queueStart; next < end; next++) {
      if ((next & CHECK_EVERY - 1) == 0) {
        guard.check();
      }
      int vertex = queue[next];
      int edgeEnd = starts[vertex + 1];
      for (int edge = starts[vertex]; edge < edgeEnd; edge++) {
        int neighbor = neighbors[edge];
        if (depths[neighbor] == 0) {
          depths[neighbor] = depth + 2; // one more than the next depth
          enqueue(neighbor);
        }
      }
    }
    queueStart = end;
  }

  private void enqueue(int vertex) {
    if (queueEnd == queue.length) {
      queue = Arrays.copyOf(queue, Math.min(2 * queueEnd, depths.length));
    }
    queue[queueEnd++] = vertex;
    if (both) {
      frontEdges += ahead.degree(vertex);
    }
  }

  /** Continues bottom-up until the front is small, puts it into the queue, returns its depth. */
  private int bottomUp(int depth) {
    int words = (depths.length + 63) >>> 6;
    long[] front = new long[words];
    for (int i = queueStart; i < queueEnd; i++) {
      front[queue[i] >>> 6] |= 1L << queue[i];
    }
    long[] open = open(words);
    long[] next = new long[words];
    int before = queueEnd - queueStart;
    int found = before;
    do {
      before = found;
      found = bottomUpStep(front, next, open, ++depth);
      long[] swapped = front;
      front = next;
      next = swapped;
    } while (found > 0 && (found >= before || found > depths.length / BETA));
    queueStart = 0;
    queueEnd = 0;
    frontEdges = 0;
    for (int word = 0; word < words; word++) {
      for (long bits = front[word]; bits != 0; bits &= bits - 1) {
        int vertex = (word << 6) + Long.numberOfTrailingZeros(bits);
        enqueue(vertex);
      }
    }
    return depth;
  }

  /** The vertices that have not been reached and that edges lead to, as bits. */
  private long[] open(int words) {
    int[] starts = behind().starts();
    long[] open = new long[words];
    forParts((from, to) -> {
      for (int vertex = from; vertex < to; vertex++) {
        if (depths[vertex] == 0 && starts[vertex] < starts[vertex + 1]) {
          open[vertex >>> 6] |= 1L << vertex;
        }
      }
      return 0;
    });
    return open;
  }

  /**
   * Gives the depth to all vertices that the front reaches; they are the next front, and open no
   * more.
   */
  private int bottomUpStep(long[] front, long[] next, long[] open, int depth) {
    int[] starts = behind().starts();
    int[] neighbors = behind().neighbors();
    return forParts((from, to) -> {
      int found = 0;
      for (int word = from >>> 6; word < (to + 63) >>> 6; word++) {
        long reached = 0;
        for (long bits = open[word]; bits != 0; bits &= bits - 1) {
          int vertex = (word << 6) + Long.numberOfTrailingZeros(bits);
          if (meets(front, neighbors, starts[vertex], starts[vertex + 1])) {
            depths[vertex] = depth + 1;
            reached |= bits & -bits;
          }
        }
        next[word] = reached;
        open[word] &= ~reached;
        found += Long.bitCount(reached);
      }
      return found;
    });
  }

  private static boolean meets(long[] front, int[] neighbors, int start, int end) {
    for (int edge = start; edge < end; edge++) {
      if ((front[neighbors[edge] >>> 6] & 1L << neighbors[edge]) != 0) {
        return true;
      }
    }
    return false;
  }
}
