package io.phenixdb.storage.index.pgm.analytics;

import io.phenixdb.storage.index.pgm.dense.DenseGraph;
import io.phenixdb.storage.index.pgm.dense.EdgeLists;
import io.phenixdb.storage.index.pgm.dense.VertexParts;

/**
 * Counts triangles round each vertex, each once, from its corner of the fewest neighbours.
 * O(|E|^1.5).
 *
 * <p>Vertices are renumbered by descending degree, so that most lookups hit a small part of the
 * marks. The neighbours of those first vertices are bitmaps, which are intersected 64 bits at a
 * time. Used once; several threads look at different vertices.
 */
final class Triangles {
  /** Vertices whose neighbours may be kept as bits: 16 MB at most. */
  private static final int MOST_SETS = 1 << 14;

  private final DenseGraph graph;
  private final int count;

  /** By rank: the vertex. */
  private final int[] order;

  /** By rank: the ranks of the neighbours that come before. */
  private final EdgeLists lower;

  /** The same as bits, for the first ranks that have many. */
  private final long[][] sets;

  Triangles(DenseGraph graph) {
    this.graph = graph;
    this.count = graph.vertexCount();
    NeighborSets around = NeighborSets.either(graph);
    this.order = around.edges().byDegree();
    this.lower = lower(around, order);
    this.sets = new long[Math.min(count, MOST_SETS)][];
    for (int rank = 0; rank < sets.length; rank++) {
      if (lower.degree(rank) > 2 * (rank >>> 6)) {
        sets[rank] = new long[(rank >>> 6) + 1];
        mark(rank, sets[rank]);
      }
    }
  }

  private static EdgeLists lower(NeighborSets around, int[] order) {
    int[] ranks = new int[order.length];
    for (int rank = 0; rank < order.length; rank++) {
      ranks[order[rank]] = rank;
    }
    int[] starts = new int[order.length + 1];
    int[] neighbors = new int[around.edges().edgeCount() / 2]; // each edge lies at both ends
    int size = 0;
    for (int rank = 0; rank < order.length; rank++) {
      int vertex = order[rank];
      for (int i = around.start(vertex); i < around.end(vertex); i++) {
        int other = ranks[around.neighbor(i)];
        if (other < rank) {
          neighbors[size++] = other;
        }
      }
      starts[rank + 1] = size;
    }
    return new EdgeLists(starts, neighbors);
  }

  private void mark(int rank, long[] set) {
    for (int i = lower.starts()[rank]; i < lower.starts()[rank + 1]; i++) {
      int member = lower.neighbors()[i];
      set[member >>> 6] |= 1L << member;
    }
  }

  /** By vertex how many triangles it is a corner of. */
  long[] count() {
    Scratch<Counter> scratch = new Scratch<>(Counter::new);
    VertexParts.of(lower, graph.guard(), 1)
        .forAll((part, from, to) ->
            scratch.lend(counter -> {
              for (int rank = from; rank < to; rank++) {
                graph.guard().check();
                counter.count(rank);
              }
            }));
    long[] triangles = new long[count];
    for (Counter counter : scratch.all()) {
      for (int rank = 0; rank < count; rank++) {
        triangles[order[rank]] += counter.found[rank];
      }
    }
    return triangles;
  }

  /** Counts by rank. Confined to one thread at a time. */
  private final class Counter {
    private final long[] found = new long[count];
    private final long[] marks = new long[(count + 63) >>> 6];

    void count(int rank) {
      mark(rank, marks);
      for (int i = lower.starts()[rank]; i < lower.starts()[rank + 1]; i++) {
        int neighbor = lower.neighbors()[i];
        long[] set = neighbor < sets.length ? sets[neighbor] : null;
        long closed = set == null ? inList(neighbor) : inSet(set);
        found[neighbor] += closed;
        found[rank] += closed;
      }
      for (int i = lower.starts()[rank]; i < lower.starts()[rank + 1]; i++) {
        marks[lower.neighbors()[i] >>> 6] = 0;
      }
    }

    private long inSet(long[] set) {
      long closed = 0;
      for (int word = 0; word < set.length; word++) {
        for (long both = set[word] & marks[word]; both != 0; both &= both - 1) {
          found[(word << 6) + Long.numberOfTrailingZeros(both)]++;
          closed++;
        }
      }
      return closed;
    }

    private long inList(int neighbor) {
      long closed = 0;
      int end = lower.starts()[neighbor + 1];
      for (int i = lower.starts()[neighbor]; i < end; i++) {
        int third = lower.neighbors()[i];
        long hit = marks[third >>> 6] >>> third & 1;
        found[third] += hit;
        closed += hit;
      }
      return closed;
    }
  }
}
