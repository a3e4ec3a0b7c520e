package io.phenixdb.storage.index.pgm.path;

import io.phenixdb.storage.index.pgm.EdgeFilter;
import io.phenixdb.storage.index.pgm.Expansion;
import io.phenixdb.storage.index.pgm.GraphTopology;
import io.phenixdb.storage.index.pgm.LongIds;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The product of a graph and the automaton of a pattern. A vertex here is a vertex of the graph in
 * a state, and an edge leads to the states that the pattern allows next. The paths from a vertex in
 * state 0 are the matches of the pattern, one for each way to match.
 *
 * <p>If conditions compare elements of a path, a vertex here also holds the earlier elements that
 * they need. What can follow therefore depends on the vertex alone, so every search that is correct
 * for a graph is correct here.
 *
 * <p>Vertices are numbered when they are met. The transitions choose the edges, so the filter of an
 * expansion is ignored. Confined to one thread.
 */
public final class PatternTopology implements GraphTopology {
  /** The most edges that are cached for vertices that were expanded alone. */
  private static final int MOST_KEPT_EDGES = 1 << 16;

  private final GraphTopology graph;
  private final List<PatternTransition> transitions;
  private final ProductVertices product;
  private final PathMemories memories = new PathMemories();
  private final PatternEdges forward;
  private final VisitedEdges ending = new VisitedEdges(memories);

  /** Where the edges of a vertex begin among those cached. */
  private final LongIds keptStarts = new LongIds();

  private final Expansion kept = new Expansion();

  /** A graph under an automaton of this many states. No transition may enter state 0. */
  public PatternTopology(GraphTopology graph, int stateCount, List<PatternTransition> transitions) {
    this.graph = graph;
    this.transitions = List.copyOf(transitions);
    this.product = new ProductVertices(stateCount);
    this.forward = new PatternEdges(this.transitions, product, memories, PatternEdges.FORWARD);
  }

  /** The number of a vertex of the graph in the state where paths begin. */
  public int start(int vertex) {
    return product.number(vertex, 0, PathMemories.NOTHING);
  }

  /** The state in which a vertex of this topology was met. */
  public int state(int number) {
    return product.state(number);
  }

  /** Whether a test accepts that a path ends at a vertex, which it sees as left of no edge. */
  public boolean endsAt(int number, EdgeTest test) {
    ending.clear();
    ending.add(0, 0, base(number), base(number), 0, 0, product.memory(number));
    return test.accept(ending, new int[] {0}, 1) == 1;
  }

  @Override
  public int base(int number) {
    return product.vertex(number);
  }

  @Override
  public int vertexLimit() {
    return product.size();
  }

  @Override
  public boolean isVisible(int number) {
    return graph.isVisible(base(number));
  }

  @Override
  public long memoryBytes() {
    return product.memoryBytes() + kept.memoryBytes() + memories.memoryBytes();
  }

  @Override
  public long expansionCost(int number, EdgeFilter filter, long most) {
    return forward.expansionCost(number, most);
  }

  @Override
  public void expand(int[] numbers, int count, EdgeFilter filter, Expansion out) {
    if (count == 1) {
      expandAgain(numbers, out);
    } else {
      forward.expand(numbers, count, out);
    }
  }

  /** Searches that expand one vertex at a time come back to it, so its edges are cached. */
  private void expandAgain(int[] number, Expansion out) {
    int start = keptStarts.get(number[0]);
    if (start < 0) {
      start = kept.count();
      forward.expand(number, 1, kept);
      kept.add(-1, 0, 0, 0); // the end of the vertex's edges
      if (kept.count() <= MOST_KEPT_EDGES) {
        keptStarts.put(number[0], start);
      }
    }
    for (int edge = start; kept.origins()[edge] >= 0; edge++) {
      out.add(0, kept.neighbors()[edge], kept.edgeTables()[edge], kept.edgeRows()[edge]);
    }
    if (kept.count() > MOST_KEPT_EDGES) {
      kept.truncate(start);
    }
  }

  /**
   * The topology as a search from the target sees it. Null if paths remember more than their first
   * vertex, which a search from the other end cannot know.
   */
  @Nullable Reversal reversal(PathSearch search, int source) {
    if (!transitions.stream().allMatch(PatternTransition::remembersOnlyStart)) {
      return null;
    }
    PatternEdges edges = new PatternEdges(transitions, product, memories, base(source));
    int target = search.target();
    List<Integer> ends =
        IntStream.range(target == base(source) ? 0 : 1, product.stateCount())
            .filter(_ -> graph.isVisible(target))
            .map(state -> edges.backwardNumber(target, state))
            .filter(search::endsAt)
            .boxed()
            .toList();
    return new Reversal(new Backward(this, edges), search.edges(), ends);
  }

  private record Backward(PatternTopology forward, PatternEdges edges) implements GraphTopology {
    @Override
    public int vertexLimit() {
      return forward.vertexLimit();
    }

    @Override
    public boolean isVisible(int number) {
      return forward.isVisible(number);
    }

    @Override
    public void expand(int[] numbers, int count, EdgeFilter filter, Expansion out) {
      edges.expand(numbers, count, out);
    }

    @Override
    public long expansionCost(int number, EdgeFilter filter, long most) {
      return edges.expansionCost(number, most);
    }
  }
}
