package io.phenixdb.storage.index.pgm.matching;

import io.phenixdb.storage.index.pgm.SearchGuard;
import io.phenixdb.storage.index.pgm.dense.EdgeLists;
import org.jspecify.annotations.Nullable;

/**
 * Lazily enumerates the matches of a pattern with {@link PatternBinding}. Confined to one thread.
 */
public final class PatternMatches {
  private static final int CHECK_MASK = (1 << 12) - 1;

  private final SearchGuard guard;
  private final BindingStep[] steps;
  private final PatternBinding binding;
  private final long[] @Nullable [] weights;
  private final EdgeLists first;

  /** The graph's ids of the vertices. */
  private final int[] ids;

  /** By depth in how many ways edges lead there from the vertices bound before. */
  private final long[] ways;

  private int depth;
  private int start = -1;

  /** The remaining repetitions of the current match. */
  private long repeats;

  private int calls;

  /** A search for the matches of a pattern. */
  public PatternMatches(MatchedPattern pattern, SearchGuard guard) {
    this.guard = guard;
    this.weights = pattern.weights();
    this.steps = BindingStep.of(pattern.edges(), weights);
    this.binding = new PatternBinding(steps);
    this.first = steps[1].lists()[0].edges();
    this.ids = pattern.edges().getFirst().edges().vertices();
    this.ways = new long[steps.length];
  }

  /**
   * Finds the next matches.
   *
   * @param vertices by vertex of the pattern: receives the graph's id of its vertex in each match;
   *     null for vertices that are not asked for
   * @param most how many are wanted
   * @return how many there are; 0 at the end
   */
  public int next(int[] @Nullable [] vertices, int most) {
    int count = 0;
    while (count < most && (repeats > 0 || advance())) {
      repeats--;
      for (int i = 0; i < steps.length; i++) {
        int[] column = vertices[steps[i].vertex()];
        if (column != null) {
          column[count] = ids[binding.vertex(i)];
        }
      }
      count++;
    }
    return count;
  }

  /** Advances to the next match; false when there is none. */
  private boolean advance() {
    while (true) {
      if ((++calls & CHECK_MASK) == 0) {
        guard.check();
      }
      if (depth == 0 && !restart()) {
        return false;
      }
      ways[depth] = binding.next(depth);
      if (ways[depth] == 0) {
        depth--;
      } else if (accepts(depth)) {
        if (depth + 1 == steps.length) {
          repeats = 1;
          for (int i = 1; i < steps.length; i++) {
            repeats = Math.multiplyExact(repeats, ways[i]);
          }
          return true;
        }
        binding.open(++depth);
      }
    }
  }

  /** Binds the first vertex of the pattern to the next one that has edges. */
  private boolean restart() {
    do {
      if (++start >= first.vertexCount()) {
        start = first.vertexCount();
        return false;
      }
      binding.start(start);
    } while (first.degree(start) == 0 || !accepts(0));
    depth = 1;
    binding.open(1);
    return true;
  }

  private boolean accepts(int at) {
    long[] own = weights[steps[at].vertex()];
    return own == null || own[binding.vertex(at)] != 0;
  }
}
