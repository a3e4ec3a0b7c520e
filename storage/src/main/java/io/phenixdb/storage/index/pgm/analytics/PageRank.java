package io.phenixdb.storage.index.pgm.analytics;

import io.phenixdb.storage.index.pgm.dense.DenseGraph;
import io.phenixdb.storage.index.pgm.dense.HubOrder;
import io.phenixdb.storage.index.pgm.dense.VertexParts;
import java.util.Arrays;

/**
 * PageRank as LDBC Graphalytics defines it: every vertex starts with 1 / |V|; in each iteration it
 * keeps (1 - d) / |V|, receives d times the rank of each in-neighbour divided by that one's
 * out-degree, and an equal share of d times the rank of all vertices without out-edges.
 *
 * <p>Without a tolerance, it runs plain power iterations. With one, it uses block Gauss-Seidel
 * iterations, which converge faster because each block sees the new ranks of the earlier ones. The
 * ranks are then normalized after each iteration.
 *
 * <p>Parallel edges count each. Deterministic, whatever the number of threads. O(|V| + |E|) an
 * iteration and in memory.
 */
public final class PageRank {
  private static final int BLOCKS = 16;

  private PageRank() {}

  /**
   * Ranks the vertices of a graph, in their order there.
   *
   * @param damping d, 0 to 1
   * @param maxIterations at least 0
   * @param tolerance ends when the ranks change by less in total; 0 for just the iterations
   */
  public static VertexScores compute(
      DenseGraph dense, double damping, int maxIterations, double tolerance) {
    Iterations iterations = new Iterations(dense, damping, tolerance == 0 ? 1 : BLOCKS);
    for (int i = 0; i < maxIterations && iterations.next() >= tolerance; i++) {}
    return new VertexScores(dense.vertices(), iterations.ranks(), dense.vertexCount());
  }

  /**
   * One iteration after the other, over vertices in the order of hubs. Sums are made part by part,
   * and so do not depend on the number of threads.
   */
  private static final class Iterations {
    private final HubOrder graph;
    private final double damping;
    private final int blocks;
    private final VertexParts parts;

    /** By part: by how much its ranks have changed, their sum, and that of those without edges. */
    private final double[] changes;

    private final double[] sums;
    private final double[] dangling;

    private final double[] ranks;

    /** What a vertex gives to each of the vertices that its edges lead to. */
    private final double[] shares;

    /** The same for the current block, which does not see it yet. */
    private final double[] nextShares;

    Iterations(DenseGraph dense, double damping, int blocks) {
      int count = dense.vertexCount();
      this.graph = dense.hubOrder();
      this.damping = damping;
      this.parts = VertexParts.of(graph.incoming(), dense.guard(), 0);
      this.blocks = Math.min(blocks, parts.count());
      this.changes = new double[parts.count()];
      this.sums = new double[parts.count()];
      this.dangling = new double[parts.count()];
      this.ranks = new double[count];
      this.shares = new double[count];
      this.nextShares = new double[count];
      parts.forAll((part, from, to) -> {
        for (int vertex = from; vertex < to; vertex++) {
          ranks[vertex] = 1.0 / count;
          give(part, vertex, shares);
        }
      });
    }

    /** Notes what a vertex gives on: to its neighbours, or to all when no edge leaves it. */
    private void give(int part, int vertex, double[] target) {
      int degree = graph.outDegrees()[vertex];
      if (degree == 0) {
        dangling[part] += ranks[vertex];
      } else {
        target[vertex] = ranks[vertex] / degree;
      }
    }

    /** Returns by how much the ranks have changed. */
    double next() {
      for (int block = 0; block < blocks; block++) {
        int first = (int) ((long) parts.count() * block / blocks);
        int end = (int) ((long) parts.count() * (block + 1) / blocks);
        double base = (1 - damping + damping * Arrays.stream(dangling).sum()) / ranks.length;
        parts.forRange(first, end, (part, from, to) -> receive(part, from, to, base));
        int start = parts.start(first);
        System.arraycopy(nextShares, start, shares, start, parts.start(end) - start);
      }
      if (blocks > 1) {
        scale(1 / Arrays.stream(sums).sum());
      }
      return Arrays.stream(changes).sum();
    }

    private void receive(int part, int first, int end, double base) {
      int[] starts = graph.incoming().starts();
      int[] neighbors = graph.incoming().neighbors();
      double[] given = shares;
      double change = 0;
      double sum = 0;
      dangling[part] = 0;
      for (int vertex = first; vertex < end; vertex++) {
        double received = 0;
        int edgeEnd = starts[vertex + 1];
        for (int edge = starts[vertex]; edge < edgeEnd; edge++) {
          received += given[neighbors[edge]];
        }
        double rank = base + damping * received;
        change += Math.abs(rank - ranks[vertex]);
        sum += rank;
        ranks[vertex] = rank;
        give(part, vertex, nextShares);
      }
      changes[part] = change;
      sums[part] = sum;
    }

    private void scale(double factor) {
      parts.forAll((part, from, to) -> {
        dangling[part] *= factor;
        for (int vertex = from; vertex < to; vertex++) {
          ranks[vertex] *= factor;
          shares[vertex] *= factor;
        }
      });
    }

    /** The ranks in the order of the dense graph. */
    double[] ranks() {
      double[] ordered = new double[ranks.length];
      for (int vertex = 0; vertex < ranks.length; vertex++) {
        ordered[graph.order()[vertex]] = ranks[vertex];
      }
      return ordered;
    }
  }
}
