package io.phenixdb.storage.index.pgm.matching;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.pgm.SearchGuard;
import io.phenixdb.storage.index.pgm.dense.EdgeLists;
import io.phenixdb.storage.index.pgm.dense.VertexParts;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How many matches a pattern has, without enumerating those of its parts without cycles.
 *
 * <p>Steps: (1) a vertex of the pattern with a single edge is taken away: each vertex at the edge's
 * other end is given the number of matches of what hung below it, until no such vertex is left
 * (Yannakakis, Algorithms for Acyclic Database Schemes, VLDB 1981, with counts for rows); (2) what
 * is left then, if it is more than one vertex, has cycles and is matched by {@link CyclicMatches}.
 *
 * <p>O(|V|) for an edge of the pattern to a leaf that any vertex matches, O(|V| + |E|) for another
 * one that is on no cycle. All graphs have the same vertices in the same order. Used once.
 */
public final class PatternCount {
  private final SearchGuard guard;
  private final int vertexCount;
  private final List<MatchedPattern.Edge> open;

  /** By vertex of the pattern and of the graph the matches below it; null for one each. */
  private final long[] @Nullable [] matches;

  private PatternCount(MatchedPattern pattern, SearchGuard guard) {
    this.guard = guard;
    this.vertexCount = pattern.edges().getFirst().edges().vertexCount();
    this.open = new ArrayList<>(pattern.edges());
    this.matches = pattern.weights();
  }

  /**
   * The number of matches of some patterns together. Of those that are alike one is counted.
   *
   * @throws DatabaseException 22003 when there are 2^63 or more
   */
  public static long of(List<MatchedPattern> patterns, SearchGuard guard) {
    long[] counts = new long[patterns.size()];
    int[] signatures = patterns.stream().mapToInt(MatchedPattern::signature).toArray();
    long sum = 0;
    try {
      for (int i = 0; i < counts.length; i++) {
        MatchedPattern pattern = patterns.get(i);
        int like = 0;
        while (like < i
            && (signatures[like] != signatures[i] || !pattern.isLike(patterns.get(like)))) {
          like++;
        }
        counts[i] = like < i ? counts[like] : new PatternCount(pattern, guard).count();
        sum = Math.addExact(sum, counts[i]);
      }
      return sum;
    } catch (ArithmeticException e) {
      throw new DatabaseException(
          SqlState.NUMERIC_VALUE_OUT_OF_RANGE, "there are more matches than a BIGINT counts", e);
    }
  }

  private long count() {
    int last = 0;
    for (int leaf = leaf(); leaf >= 0; leaf = leaf()) {
      MatchedPattern.Edge edge = onlyEdge(leaf);
      last = edge.opposite(leaf);
      open.remove(edge);
      multiply(last, below(edge, leaf));
    }
    return open.isEmpty() ? sum(matches[last]) : new CyclicMatches(open, matches, guard).count();
  }

  /** A vertex with a single edge, rather one that every vertex matches; -1 when there is none. */
  private int leaf() {
    int best = -1;
    for (int vertex = 0; vertex < matches.length; vertex++) {
      int at = vertex;
      boolean single = open.stream().filter(edge -> edge.touches(at)).count() == 1;
      if (single && (best < 0 || (matches[best] != null && matches[vertex] == null))) {
        best = vertex;
      }
    }
    return best;
  }

  private MatchedPattern.Edge onlyEdge(int vertex) {
    return open.stream().filter(edge -> edge.touches(vertex)).findFirst().orElseThrow();
  }

  private void multiply(int vertex, long[] factors) {
    long[] own = matches[vertex];
    for (int i = 0; own != null && i < factors.length; i++) {
      factors[i] = Math.multiplyExact(factors[i], own[i]);
    }
    matches[vertex] = factors;
  }

  /** The matches of an edge and of what hangs below a leaf, by the vertex at the other end. */
  private long[] below(MatchedPattern.Edge edge, int leaf) {
    EdgeLists lists = edge.from(edge.opposite(leaf));
    long[] sums = new long[vertexCount];
    long[] ends = matches[leaf];
    if (ends == null && edge.withLoops()) {
      Arrays.setAll(sums, lists::degree);
      return sums;
    }
    int[] starts = lists.starts();
    int[] neighbors = lists.neighbors();
    VertexParts.of(lists, guard, 1)
        .forAll((part, from, to) -> {
          for (int vertex = from; vertex < to; vertex++) {
            long sum = 0;
            for (int at = starts[vertex]; at < starts[vertex + 1]; at++) {
              if (neighbors[at] != vertex || edge.withLoops()) {
                sum = Math.addExact(sum, ends == null ? 1 : ends[neighbors[at]]);
              }
            }
            sums[vertex] = sum;
          }
        });
    return sums;
  }

  private long sum(long @Nullable [] counts) {
    long sum = counts == null ? vertexCount : 0;
    for (int i = 0; counts != null && i < counts.length; i++) {
      sum = Math.addExact(sum, counts[i]);
    }
    return sum;
  }
}
