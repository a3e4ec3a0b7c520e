package io.phenixdb.storage.index.pgm.path;

import io.phenixdb.storage.index.pgm.EdgeFilter;
import io.phenixdb.storage.index.pgm.Expansion;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds the edges of a {@link PatternTopology} in one direction. Each condition is evaluated for
 * all vertices of an expansion together. Confined to one thread.
 */
final class PatternEdges {
  /** In place of the start of paths: edges are followed forward. */
  static final int FORWARD = -1;

  private final List<PatternTransition> transitions;
  private final ProductVertices product;
  private final PathMemories memories;

  /** The vertex of the graph at which the paths start that are followed backward. */
  private final int start;

  /** The positions of the transitions that are followed from each state. */
  private final int[][] followed;

  private final EdgeFilter[] filters;
  private final List<EdgeTest> tests;

  /** What the paths from {@link #start} remember in each state. */
  private final int[] memoryOfState;

  private final VisitedEdges met;
  private final Expansion found = new Expansion();

  /** The state of each expanded vertex in the upper half, its position in the lower. */
  private long[] byState = {};

  private int[] vertices = {};
  private int[] origins = {};
  private int[] positions = {};
  private boolean[] refused = {};
  private long[] byOrigin = {};

  PatternEdges(
      List<PatternTransition> transitions,
      ProductVertices product,
      PathMemories memories,
      int start) {
    this.transitions = transitions;
    this.product = product;
    this.memories = memories;
    this.start = start;
    this.met = new VisitedEdges(memories);
    this.followed = new int[product.stateCount()][0];
    this.memoryOfState = new int[product.stateCount()];
    this.filters = new EdgeFilter[transitions.size()];
    for (int i = 0; i < filters.length; i++) {
      PatternTransition transition = transitions.get(i);
      int state = isForward() ? transition.from() : transition.to();
      followed[state] = Arrays.copyOf(followed[state], followed[state].length + 1);
      followed[state][followed[state].length - 1] = i;
      filters[i] = isForward() ? transition.edges() : transition.edges().reversed();
      if (!isForward()) {
        memoryOfState[state] = memories.ofVertex(start, transition.remembered().size());
      }
    }
    this.tests =
        transitions.stream().flatMap(each -> Stream.ofNullable(each.test())).distinct().toList();
  }

  private boolean isForward() {
    return start == FORWARD;
  }

  /** The number of a vertex that a backward search meets in a state. */
  int backwardNumber(int vertex, int state) {
    return product.number(vertex, state, memoryOfState[state]);
  }

  /** As {@link GraphTopology#expansionCost}. */
  long expansionCost(int number, long most) {
    long cost = 0;
    for (int i : followed[product.state(number)]) {
      cost += transitions.get(i).graph().expansionCost(product.vertex(number), filters[i], most);
    }
    return cost;
  }

  /** As {@link GraphTopology#expand}. */
  void expand(int[] numbers, int count, Expansion out) {
    if (byState.length < count) {
      byState = new long[count];
      vertices = new int[count];
      origins = new int[count];
    }
    for (int i = 0; i < count; i++) {
      byState[i] = (long) product.state(numbers[i]) << 32 | i;
    }
    Arrays.sort(byState, 0, count);
    met.clear();
    for (int from = 0, to = 0; from < count; from = to) {
      int state = (int) (byState[from] >>> 32);
      while (to < count && byState[to] >>> 32 == state) {
        to++;
      }
      for (int transition : followed[state]) {
        follow(transition, numbers, choose(transitions.get(transition), numbers, from, to));
      }
    }
    test();
    emit(out);
  }

  /** Collects the vertices in a range of {@link #byState} that a transition accepts. */
  private int choose(PatternTransition transition, int[] numbers, int from, int to) {
    int count = to - from;
    for (int i = 0; i < count; i++) {
      origins[i] = (int) byState[from + i];
      vertices[i] = product.vertex(numbers[origins[i]]);
    }
    for (VertexCondition condition : isForward() ? transition.leaving() : transition.entering()) {
      condition.meet(vertices, 0, count);
      int kept = 0;
      for (int i = 0; i < count; i++) {
        if (condition.accepts(vertices[i])) {
          origins[kept] = origins[i];
          vertices[kept++] = vertices[i];
        }
      }
      count = kept;
    }
    return count;
  }

  /** Adds the edges that a transition has at the chosen vertices to those met. */
  private void follow(int position, int[] numbers, int count) {
    PatternTransition transition = transitions.get(position);
    found.clear();
    transition.graph().expand(vertices, count, filters[position], found);
    if (!isForward() && transition.from() == 0) {
      found.retain(0, edge -> found.neighbors()[edge] == start);
    }
    for (VertexCondition condition : isForward() ? transition.entering() : transition.leaving()) {
      condition.retainNeighbors(found, 0);
    }
    for (int edge = 0; edge < found.count(); edge++) {
      int origin = origins[found.origins()[edge]];
      int near = vertices[found.origins()[edge]];
      int far = found.neighbors()[edge];
      met.add(
          origin,
          position,
          isForward() ? near : far,
          isForward() ? far : near,
          found.edgeTables()[edge],
          found.edgeRows()[edge],
          isForward() ? product.memory(numbers[origin]) : memoryOfState[transition.from()]);
    }
  }

  /** Refuses the met edges that the tests of their transitions do not accept. */
  private void test() {
    if (refused.length < met.count()) {
      refused = new boolean[2 * met.count()];
      positions = new int[refused.length];
      byOrigin = new long[refused.length];
    }
    Arrays.fill(refused, 0, met.count(), false);
    for (EdgeTest test : tests) {
      int count = 0;
      for (int edge = 0; edge < met.count(); edge++) {
        if (test.equals(transitions.get(met.transition(edge)).test())) {
          refused[edge] = true;
          positions[count++] = edge;
        }
      }
      int accepted = count == 0 ? 0 : test.accept(met, positions, count);
      for (int i = 0; i < accepted; i++) {
        refused[positions[i]] = false;
      }
    }
  }

  /** Appends the accepted edges, grouped by the vertex that was expanded. */
  private void emit(Expansion out) {
    int count = 0;
    for (int edge = 0; edge < met.count(); edge++) {
      if (!refused[edge]) {
        byOrigin[count++] = (long) met.origin(edge) << 32 | edge;
      }
    }
    Arrays.sort(byOrigin, 0, count);
    for (int i = 0; i < count; i++) {
      int edge = (int) byOrigin[i];
      PatternTransition transition = transitions.get(met.transition(edge));
      int number =
          isForward()
              ? product.number(met.right(edge), transition.to(), remember(transition, edge))
              : backwardNumber(met.left(edge), transition.from());
      out.add(met.origin(edge), number, met.edgeTable(edge), met.edgeRow(edge));
    }
  }

  private int remember(PatternTransition transition, int edge) {
    List<Integer> places = transition.remembered();
    if (places.isEmpty()) {
      return PathMemories.NOTHING;
    }
    long[] values = new long[2 * places.size()];
    for (int i = 0; i < places.size(); i++) {
      values[2 * i] = met.table(edge, places.get(i));
      values[2 * i + 1] = met.row(edge, places.get(i));
    }
    return memories.number(values);
  }
}
