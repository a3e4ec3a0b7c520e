package io.phenixdb.storage.index.pgm.path;

import io.phenixdb.storage.index.pgm.EdgeFilter;
import io.phenixdb.storage.index.pgm.Expansion;
import io.phenixdb.storage.index.pgm.GraphTopology;
import io.phenixdb.storage.index.pgm.LongIds;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * A graph times the states of an automaton, which a pattern of several edges is: a vertex here is a
 * vertex of the graph met in a state, and an edge leads to the states that the pattern allows next.
 * Paths in it from a vertex in state 0 are the matches of the pattern, one for each way to match.
 *
 * <p>Where conditions compare elements of a path, a vertex is met in a state <em>and</em> with what
 * the path remembers of the elements behind it. What can follow therefore depends on the vertex
 * alone, and every search that is right for a graph is right here.
 *
 * <p>Vertices get their numbers here when they are met. Confined to one thread.
 */
public final class PatternTopology implements GraphTopology {
  /** So many edges found from single vertices are kept for the next time. */
  private static final int MOST_KEPT_EDGES = 1 << 16;

  /**
   * How a path gets from one state to another.
   *
   * @param leaving accepts the vertex that is left, or null for any
   * @param test accepts the edge by the elements around it, or null for any
   * @param remembered what a path remembers behind the edge: places of {@link VisitedEdges}
   */
  public record Transition(
      int from,
      int to,
      EdgeFilter edges,
      @Nullable IntPredicate leaving,
      @Nullable EdgeTest test,
      List<Integer> remembered) {
    public Transition {
      remembered = List.copyOf(remembered);
    }
  }

  private final GraphTopology graph;
  private final int stateCount;
  private final List<Transition> transitions;
  private final List<List<Integer>> leaving = new ArrayList<>();

  /** Whether a transition compares elements or remembers them. */
  private final boolean comparing;

  private final LongIds numbers = new LongIds();
  private final Expansion found = new Expansion();
  private final int[] one = new int[1];
  private int[] vertices = new int[64];
  private int[] situations = new int[64];
  private int size;

  private final PathMemories memories = new PathMemories();
  private final VisitedEdges met = new VisitedEdges(memories);

  /** The tests of the transitions, each once. */
  private final List<EdgeTest> tests = new ArrayList<>();

  private boolean[] refused = {};
  private int[] positions = {};

  /** A state and a memory, as a number behind those of the states. */
  private final LongIds situationIds = new LongIds();

  private final List<long[]> situationsWithMemory = new ArrayList<>();

  /** Where the edges of a vertex that was expanded alone begin among those kept. */
  private final LongIds keptStarts = new LongIds();

  private final Expansion kept = new Expansion();

  /** A graph under an automaton of this many states. */
  public PatternTopology(GraphTopology graph, int stateCount, List<Transition> transitions) {
    this.graph = graph;
    this.stateCount = stateCount;
    this.transitions = List.copyOf(transitions);
    for (int state = 0; state < stateCount; state++) {
      leaving.add(new ArrayList<>());
    }
    boolean compares = false;
    for (int i = 0; i < transitions.size(); i++) {
      Transition transition = transitions.get(i);
      leaving.get(transition.from()).add(i);
      compares |= transition.test() != null || !transition.remembered().isEmpty();
      if (transition.test() != null && !tests.contains(transition.test())) {
        tests.add(transition.test());
      }
    }
    this.comparing = compares;
  }

  /** The number of a vertex of the graph in the state where paths begin. */
  public int start(int vertex) {
    return number(0, vertex);
  }

  /** The state in which a vertex of this topology was met. */
  public int state(int number) {
    int situation = situations[number];
    return situation < stateCount
        ? situation
        : (int) situationsWithMemory.get(situation - stateCount)[0];
  }

  private int memory(int number) {
    int situation = situations[number];
    return situation < stateCount
        ? PathMemories.NOTHING
        : (int) situationsWithMemory.get(situation - stateCount)[1];
  }

  /** Whether a test accepts that a path ends at a vertex: the one on the left of no edge. */
  public boolean endsAt(int number, EdgeTest test) {
    met.clear();
    met.add(0, 0, vertices[number], vertices[number], 0, 0, memory(number));
    return test.accept(met, new int[] {0}, 1) == 1;
  }

  @Override
  public int base(int number) {
    return vertices[number];
  }

  @Override
  public int vertexLimit() {
    return size;
  }

  @Override
  public boolean isVisible(int number) {
    return graph.isVisible(vertices[number]);
  }

  @Override
  public long memoryBytes() {
    return 8L * vertices.length
        + kept.memoryBytes()
        + numbers.memoryBytes()
        + memories.memoryBytes()
        + situationIds.memoryBytes()
        + 40L * situationsWithMemory.size();
  }

  @Override
  public void expand(int[] numbers, int count, EdgeFilter filter, Expansion out) {
    if (!comparing) {
      for (int i = 0; i < count; i++) {
        int vertex = vertices[numbers[i]];
        for (int transition : leaving.get(situations[numbers[i]])) {
          follow(transitions.get(transition), vertex, i, out);
        }
      }
    } else if (count == 1) {
      expandAgain(numbers[0], out);
    } else {
      compare(numbers, count, out);
    }
  }

  private void follow(Transition transition, int vertex, int position, Expansion out) {
    find(transition, vertex);
    for (int edge = 0; edge < found.count(); edge++) {
      int neighbor = found.neighbors()[edge];
      out.add(
          position,
          number(transition.to(), neighbor),
          found.edgeTables()[edge],
          found.edgeRows()[edge]);
    }
  }

  /** The edges of a vertex that a transition leads over. */
  private void find(Transition transition, int vertex) {
    found.clear();
    if (transition.leaving() == null || transition.leaving().test(vertex)) {
      one[0] = vertex;
      graph.expand(one, 1, transition.edges(), found);
    }
  }

  /** Searches that go from vertex to vertex come back to them: their edges are kept for a while. */
  private void expandAgain(int number, Expansion out) {
    int start = keptStarts.get(number);
    if (start < 0) {
      start = kept.count();
      compare(new int[] {number}, 1, kept);
      kept.add(-1, 0, 0, 0); // the end of the vertex's edges
      if (kept.count() <= MOST_KEPT_EDGES) {
        keptStarts.put(number, start);
      }
    }
    for (int edge = start; kept.origins()[edge] >= 0; edge++) {
      out.add(0, kept.neighbors()[edge], kept.edgeTables()[edge], kept.edgeRows()[edge]);
    }
    if (kept.count() > MOST_KEPT_EDGES) {
      kept.truncate(start);
    }
  }

  /** Finds all edges first, so that conditions see many at once. */
  private void compare(int[] numbers, int count, Expansion out) {
    met.clear();
    for (int i = 0; i < count; i++) {
      int vertex = vertices[numbers[i]];
      int memory = memory(numbers[i]);
      for (int transition : leaving.get(state(numbers[i]))) {
        find(transitions.get(transition), vertex);
        for (int edge = 0; edge < found.count(); edge++) {
          met.add(
              i,
              transition,
              vertex,
              found.neighbors()[edge],
              found.edgeTables()[edge],
              found.edgeRows()[edge],
              memory);
        }
      }
    }
    test();
    for (int edge = 0; edge < met.count(); edge++) {
      if (!refused[edge]) {
        Transition transition = transitions.get(met.transition(edge));
        int situation = situation(transition.to(), remember(transition.remembered(), edge));
        out.add(
            met.origin(edge),
            number(situation, met.right(edge)),
            met.edgeTable(edge),
            met.edgeRow(edge));
      }
    }
  }

  /** Refuses the met edges that the tests of their transitions do not accept. */
  private void test() {
    if (refused.length < met.count()) {
      refused = new boolean[2 * met.count()];
      positions = new int[refused.length];
    }
    Arrays.fill(refused, 0, met.count(), false);
    for (EdgeTest test : tests) {
      int count = 0;
      for (int edge = 0; edge < met.count(); edge++) {
        if (transitions.get(met.transition(edge)).test() == test) {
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

  private int remember(List<Integer> places, int edge) {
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

  private int situation(int state, int memory) {
    if (memory == PathMemories.NOTHING) {
      return state;
    }
    long key = (long) state << 32 | memory;
    int known = situationIds.get(key);
    if (known < 0) {
      known = stateCount + situationsWithMemory.size();
      situationsWithMemory.add(new long[] {state, memory});
      situationIds.put(key, known);
    }
    return known;
  }

  private int number(int situation, int vertex) {
    long key = (long) situation << 32 | vertex;
    int known = numbers.get(key);
    if (known >= 0) {
      return known;
    }
    if (size == vertices.length) {
      vertices = Arrays.copyOf(vertices, size * 2);
      situations = Arrays.copyOf(situations, size * 2);
    }
    vertices[size] = vertex;
    situations[size] = situation;
    numbers.put(key, size);
    return size++;
  }
}
