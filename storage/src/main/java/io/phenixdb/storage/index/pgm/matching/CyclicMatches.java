package io.phenixdb.storage.index.pgm.matching;

import io.phenixdb.storage.index.pgm.SearchGuard;
import io.phenixdb.storage.index.pgm.dense.EdgeLists;
import io.phenixdb.storage.index.pgm.dense.VertexParts;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Counts the matches of a pattern with cycles, by {@link PatternBinding}. Used once; several
 * threads bind the first vertex to different ones.
 *
 * <p>This is a worst-case optimal join (Ngo, Ré and Rudra, 2013). Binary joins would build all
 * paths of two edges, which near hubs far outnumber the matches.
 */
final class CyclicMatches {
  private static final int CHECK_MASK = (1 << 12) - 1;

  private final SearchGuard guard;
  private final long[] @Nullable [] weights;
  private final BindingStep[] steps;

  /**
   * A count to be made.
   *
   * @param edges of the pattern, all of them connected
   * @param weights by vertex of the pattern and of the graph how many matches hang below it; null
   *     for one each
   */
  CyclicMatches(List<MatchedPattern.Edge> edges, long[] @Nullable [] weights, SearchGuard guard) {
    this.guard = guard;
    this.weights = weights;
    this.steps = BindingStep.of(edges, weights);
  }

  /**
   * The number of matches.
   *
   * @throws ArithmeticException when it is 2^63 or more
   */
  long count() {
    AtomicLong sum = new AtomicLong();
    EdgeLists first = steps[1].lists()[0].edges();
    VertexParts.of(first, guard, 1)
        .forAll((part, from, to) -> {
          Counter counter = new Counter();
          long own = 0;
          for (int vertex = from; vertex < to; vertex++) {
            if (first.degree(vertex) > 0) {
              own = Math.addExact(own, counter.from(vertex));
            }
          }
          long added = own;
          sum.updateAndGet(before -> Math.addExact(before, added));
        });
    return sum.get();
  }

  private final class Counter {
    private final PatternBinding binding = new PatternBinding(steps);
    private int calls;

    long from(int vertex) {
      binding.start(vertex);
      long weight = weight(0);
      return weight == 0 ? 0 : Math.multiplyExact(weight, below(1));
    }

    private long weight(int depth) {
      long[] own = weights[steps[depth].vertex()];
      return own == null ? 1 : own[binding.vertex(depth)];
    }

    /** The matches of the vertices from a depth on, given those before. */
    private long below(int depth) {
      if ((++calls & CHECK_MASK) == 0) {
        guard.check();
      }
      boolean last = depth + 1 == steps.length;
      long sum = 0;
      binding.open(depth);
      for (long ways = binding.next(depth); ways > 0; ways = binding.next(depth)) {
        long weight = Math.multiplyExact(ways, weight(depth));
        if (weight != 0) {
          sum = Math.addExact(sum, last ? weight : Math.multiplyExact(weight, below(depth + 1)));
        }
      }
      return sum;
    }
  }
}
