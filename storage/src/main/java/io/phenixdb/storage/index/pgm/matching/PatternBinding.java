package io.phenixdb.storage.index.pgm.matching;

/**
 * The vertices of a pattern bound so far, one after the other, each to the vertices that are
 * neighbours of all those bound before it: an intersection of sorted lists that looks at no more
 * than the shortest of them, so that the whole never takes longer than the pattern can have matches
 * (Ngo, Ré and Rudra, Skew Strikes Back: New Developments in the Theory of Join Algorithms, SIGMOD
 * Record 2013, generic join). Joins of two tables make all open triangles before they find the
 * closed ones. Confined to one thread.
 */
final class PatternBinding {
  private final BindingStep[] steps;
  private final int[] bound;

  /** By depth which list is gone through, and where it ends. */
  private final int[] shortest;

  private final int[] ends;

  /** By depth and list: where to look on; values are looked for in ascending order. */
  private final int[][] cursors;

  PatternBinding(BindingStep[] steps) {
    this.steps = steps;
    this.bound = new int[steps.length];
    this.shortest = new int[steps.length];
    this.ends = new int[steps.length];
    this.cursors = new int[steps.length][];
    for (int depth = 0; depth < steps.length; depth++) {
      cursors[depth] = new int[steps[depth].lists().length];
    }
  }

  /** The vertex of the graph that is bound at a depth. */
  int vertex(int depth) {
    return bound[depth];
  }

  /** Binds the first vertex of the pattern. */
  void start(int vertex) {
    bound[0] = vertex;
  }

  /** Begins with the candidates of a depth; all before are bound. */
  void open(int depth) {
    BindingStep.Neighbors[] lists = steps[depth].lists();
    int least = Integer.MAX_VALUE;
    for (int i = 0; i < lists.length; i++) {
      int from = bound[lists[i].depth()];
      int[] starts = lists[i].edges().starts();
      cursors[depth][i] = starts[from];
      if (starts[from + 1] - starts[from] < least) {
        least = starts[from + 1] - starts[from];
        shortest[depth] = i;
        ends[depth] = starts[from + 1];
      }
    }
  }

  /**
   * Binds a depth to its next candidate.
   *
   * @return in how many ways edges lead to it from the vertices bound before; 0 when there is none
   */
  long next(int depth) {
    int list = shortest[depth];
    int[] cursor = cursors[depth];
    int[] candidates = steps[depth].lists()[list].edges().neighbors();
    while (cursor[list] < ends[depth]) {
      int at = cursor[list];
      long ways = ways(depth, candidates[at]);
      cursor[list] = Math.max(cursor[list], at + 1);
      if (ways > 0) {
        bound[depth] = candidates[at];
        return ways;
      }
    }
    return 0;
  }

  /** In how many ways edges lead from all bound neighbours to a vertex. */
  private long ways(int depth, int vertex) {
    BindingStep.Neighbors[] lists = steps[depth].lists();
    int[] cursor = cursors[depth];
    long ways = 1;
    for (int i = 0; i < lists.length && ways > 0; i++) {
      int from = bound[lists[i].depth()];
      int end = lists[i].edges().starts()[from + 1];
      int[] neighbors = lists[i].edges().neighbors();
      int first = SortedLists.seek(neighbors, cursor[i], end, vertex);
      int at = first;
      while (at < end && neighbors[at] == vertex) {
        at++;
      }
      cursor[i] = at;
      boolean loop = vertex == from && !lists[i].withLoops();
      ways = loop ? 0 : Math.multiplyExact(ways, at - first);
    }
    return ways;
  }
}
