package io.phenixdb.storage.index.pgm.path;

import io.phenixdb.storage.index.pgm.EdgeFilter;
import io.phenixdb.storage.index.pgm.Expansion;
import io.phenixdb.storage.index.pgm.GraphTopology;
import io.phenixdb.storage.index.pgm.LongIds;

/**
 * The edges that a {@link BidirectionalSearch} has met, as a graph. It holds all best walks between
 * the two ends and little else, so a search from the source alone finds them at about the cost of
 * the bidirectional one. Confined to one thread.
 */
final class ExploredGraph implements GraphTopology {
  private final GraphTopology graph;

  /**
   * The edges by the vertex that they leave, as the forward side and the backward side met them.
   */
  private final Recorder forward;

  private final Recorder backward;
  private final BidirectionalSearch sides;

  private ExploredGraph(GraphTopology graph, Reversal reversal, PathSearch search, int source) {
    this.graph = graph;
    this.forward = new Recorder(graph, true);
    this.backward = new Recorder(reversal.graph(), false);
    this.sides = new BidirectionalSearch(forward, reversal.over(backward), search, source);
  }

  /** The walks that a search selects between its two ends. */
  static PathIterator walks(GraphTopology graph, Reversal reversal, PathSearch search, int source) {
    ExploredGraph explored = new ExploredGraph(graph, reversal, search, source);
    if (!explored.sides.meetBestWalks()) {
      return PathIterator.NONE;
    }
    while (search.selector() != PathSearch.Selector.ALL_SHORTEST
        && !explored.sides.isExhausted()
        && (search.selector() == PathSearch.Selector.ALL
            || !explored.holdsSelectedWalks(search, source))) {
      explored.sides.doubleWork();
    }
    return PathFinder.walksFromSource(explored, search, source);
  }

  /**
   * Whether no edge is missing for the k best walks, or for those up to one that breaks the mode.
   */
  private boolean holdsSelectedWalks(PathSearch search, int source) {
    PathIterator walks = PathFinder.walksFromSource(this, search, source);
    for (int found = 0; found < search.wanted(); found++) {
      GraphPath walk = walks.next();
      if (walk == null || search.cost(walk) > sides.radius()) {
        return false;
      }
      if (!UsedElements.allows(graph, search.mode(), walk)) {
        break;
      }
    }
    return true;
  }

  @Override
  public int vertexLimit() {
    return graph.vertexLimit();
  }

  @Override
  public boolean isVisible(int vertex) {
    return graph.isVisible(vertex);
  }

  @Override
  public int base(int vertex) {
    return graph.base(vertex);
  }

  @Override
  public void expand(int[] vertices, int count, EdgeFilter filter, Expansion out) {
    for (int i = 0; i < count; i++) {
      (forward.expanded.get(vertices[i]) >= 0 ? forward : backward).replay(vertices[i], i, out);
    }
  }

  @Override
  public long memoryBytes() {
    return graph.memoryBytes() + forward.ownBytes() + backward.ownBytes();
  }

  /** Passes the expansions of one side through, and records the edges of each vertex once. */
  private final class Recorder implements GraphTopology {
    private final GraphTopology side;
    private final boolean isForward;
    private final LongIds expanded = new LongIds();
    private final LongIds firstLeaving = new LongIds();
    private final LongIds lastLeaving = new LongIds();

    /** The origin of an edge is the next edge that leaves the same vertex, or -1. */
    private final Expansion edges = new Expansion();

    Recorder(GraphTopology side, boolean isForward) {
      this.side = side;
      this.isForward = isForward;
    }

    @Override
    public int vertexLimit() {
      return side.vertexLimit();
    }

    @Override
    public boolean isVisible(int vertex) {
      return side.isVisible(vertex);
    }

    @Override
    public long expansionCost(int vertex, EdgeFilter filter, long most) {
      return side.expansionCost(vertex, filter, most);
    }

    @Override
    public long memoryBytes() {
      return ExploredGraph.this.memoryBytes();
    }

    @Override
    public void expand(int[] vertices, int count, EdgeFilter filter, Expansion out) {
      int edge = out.count();
      side.expand(vertices, count, filter, out);
      for (int i = 0; i < count; i++) {
        boolean isNew = expanded.putIfAbsent(vertices[i], 0) < 0;
        for (; edge < out.count() && out.origins()[edge] == i; edge++) {
          if (isNew) {
            add(vertices[i], out, edge);
          }
        }
      }
    }

    private void add(int vertex, Expansion found, int edge) {
      int left = isForward ? vertex : found.neighbors()[edge];
      int right = isForward ? found.neighbors()[edge] : vertex;
      int last = lastLeaving.get(left);
      if (last < 0) {
        firstLeaving.put(left, edges.count());
      } else {
        edges.origins()[last] = edges.count();
      }
      lastLeaving.put(left, edges.count());
      edges.add(-1, right, found.edgeTables()[edge], found.edgeRows()[edge]);
    }

    void replay(int vertex, int position, Expansion out) {
      for (int edge = firstLeaving.get(vertex); edge >= 0; edge = edges.origins()[edge]) {
        out.add(
            position, edges.neighbors()[edge], edges.edgeTables()[edge], edges.edgeRows()[edge]);
      }
    }

    long ownBytes() {
      return expanded.memoryBytes() + 2 * firstLeaving.memoryBytes() + edges.memoryBytes();
    }
  }
}
