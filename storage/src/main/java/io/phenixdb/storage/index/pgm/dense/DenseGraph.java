package io.phenixdb.storage.index.pgm.dense;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.pgm.EdgeFilter;
import io.phenixdb.storage.index.pgm.Expansion;
import io.phenixdb.storage.index.pgm.GraphTopology;
import io.phenixdb.storage.index.pgm.SearchGuard;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Vertices of a graph and the edges between them as plain arrays, the vertices renumbered from 0 in
 * the order given: what whole-graph algorithms run on, so that visibility is asked once an edge.
 *
 * <p>Loops over many edges take the arrays of {@link #outgoing} or {@link #incoming}. What {@link
 * #sharedWith} gives may be used by another thread at the same time; otherwise confined to one
 * thread.
 */
public final class DenseGraph {
  private static final int CHUNK = 1024;

  private final int[] vertices;
  private final EdgeLists outgoing;
  private final int[] edgeTables;
  private final long[] edgeRows;
  private final boolean eitherWay;
  private final SearchGuard guard;
  private final boolean reused;
  private final Incoming incoming;

  /** The edges by target, computed on demand. */
  private static final class Incoming {
    private volatile @Nullable EdgeLists edges;
    private volatile @Nullable HubOrder hubs;
  }

  private DenseGraph(Collector edges, int[] vertices, boolean eitherWay, SearchGuard guard) {
    this.vertices = vertices;
    this.outgoing = new EdgeLists(edges.starts, Arrays.copyOf(edges.targets, edges.count));
    this.edgeTables = edges.tables;
    this.edgeRows = edges.rows;
    this.eitherWay = eitherWay;
    this.guard = guard;
    this.reused = false;
    this.incoming = new Incoming();
  }

  private DenseGraph(DenseGraph shared, SearchGuard guard) {
    this.vertices = shared.vertices;
    this.outgoing = shared.outgoing;
    this.edgeTables = shared.edgeTables;
    this.edgeRows = shared.edgeRows;
    this.eitherWay = shared.eitherWay;
    this.guard = guard;
    this.reused = true;
    this.incoming = shared.incoming;
  }

  /**
   * A graph whose edges are followed both ways with its vertices in the order of hubs: vertex
   * {@code i} is that at {@code hubOrder().order()[i]} here. Edges have no rows. O(1) but for the
   * first time.
   */
  public DenseGraph inHubOrder() {
    if (!eitherWay) {
      throw new IllegalStateException("the order of hubs has the edges of one direction only");
    }
    return new DenseGraph(this, hubOrder());
  }

  private DenseGraph(DenseGraph graph, HubOrder hubs) {
    this.vertices = hubs.order();
    this.outgoing = hubs.incoming();
    this.edgeTables = new int[0];
    this.edgeRows = new long[0];
    this.eitherWay = true;
    this.guard = graph.guard;
    this.reused = graph.reused;
    this.incoming = new Incoming();
  }

  /** Whether the graph was made for an earlier computation, and what is made of it serves more. */
  public boolean isReused() {
    return reused;
  }

  /** The same graph for another computation. O(1): the arrays are shared. */
  public DenseGraph sharedWith(SearchGuard other) {
    return new DenseGraph(this, other);
  }

  /**
   * Whether it pays to look at edges by where they lead to: they are there, or the graph is used
   * again.
   */
  public boolean offersIncoming() {
    return reused || eitherWay || incoming.edges != null;
  }

  /** Bytes of memory. */
  public long memoryBytes() {
    EdgeLists in = incoming.edges;
    HubOrder hubs = incoming.hubs;
    return 4L * (vertices.length + edgeTables.length)
        + 8L * edgeRows.length
        + outgoing.memoryBytes()
        + (in == null || in == outgoing ? 0 : in.memoryBytes())
        + (hubs == null ? 0 : hubs.memoryBytes());
  }

  /** The visible vertices in order of their ids, and the edges that the filter follows. */
  public static DenseGraph of(GraphTopology graph, EdgeFilter filter, SearchGuard guard) {
    int[] vertices = new int[graph.vertexLimit()];
    int count = 0;
    for (int vertex = 0; vertex < vertices.length; vertex++) {
      if (graph.isVisible(vertex)) {
        vertices[count++] = vertex;
      }
    }
    return of(graph, filter, Arrays.copyOf(vertices, count), false, guard);
  }

  /**
   * Some vertices in an order and the edges between them that the filter follows. O(|V| + |E|).
   *
   * @param vertices visible and different; not copied
   * @param withRows whether the edges' rows are kept
   */
  public static DenseGraph of(
      GraphTopology graph, EdgeFilter filter, int[] vertices, boolean withRows, SearchGuard guard) {
    int[] dense = new int[graph.vertexLimit()];
    Arrays.fill(dense, -1);
    for (int i = 0; i < vertices.length; i++) {
      dense[vertices[i]] = i;
    }
    Collector edges = new Collector(vertices.length, withRows);
    Expansion expansion = new Expansion();
    int[] chunk = new int[CHUNK];
    for (int start = 0; start < vertices.length; start += CHUNK) {
      guard.check();
      int size = Math.min(CHUNK, vertices.length - start);
      System.arraycopy(vertices, start, chunk, 0, size);
      expansion.clear();
      graph.expand(chunk, size, filter, expansion);
      for (int i = 0; i < expansion.count(); i++) {
        int target = dense[expansion.neighbors()[i]];
        if (target >= 0) {
          edges.add(start + expansion.origins()[i], target, expansion, i);
        }
      }
      guard.hold(edges.bytes() + 8L * dense.length);
    }
    for (int vertex = 0; vertex < vertices.length; vertex++) {
      edges.starts[vertex + 1] += edges.starts[vertex];
      if (!withRows) {
        Arrays.sort(edges.targets, edges.starts[vertex], edges.starts[vertex + 1]);
      }
    }
    boolean eitherWay = filter.direction() == EdgeFilter.Direction.ANY;
    return new DenseGraph(edges, vertices, eitherWay, guard);
  }

  /** Edges as they arrive: grouped by source, sources ascending. */
  private static final class Collector {
    final int[] starts;
    final boolean withRows;
    int[] targets = new int[CHUNK];
    int[] tables = {};
    long[] rows = {};
    int count;

    Collector(int vertices, boolean withRows) {
      this.starts = new int[vertices + 1];
      this.withRows = withRows;
    }

    void add(int source, int target, Expansion expansion, int edge) {
      if (count == targets.length) {
        grow();
      }
      if (withRows) {
        if (count >= rows.length) {
          tables = Arrays.copyOf(tables, targets.length);
          rows = Arrays.copyOf(rows, targets.length);
        }
        tables[count] = expansion.edgeTables()[edge];
        rows[count] = expansion.edgeRows()[edge];
      }
      starts[source + 1]++;
      targets[count++] = target;
    }

    private void grow() {
      if (count >= Integer.MAX_VALUE - 8) {
        throw new DatabaseException(
            SqlState.PROGRAM_LIMIT_EXCEEDED,
            "a graph algorithm cannot follow more than " + count + " edges");
      }
      targets = Arrays.copyOf(targets, (int) Math.min(Integer.MAX_VALUE - 8L, count * 2L));
    }

    long bytes() {
      return 8L * targets.length + 12L * rows.length + 4L * starts.length;
    }
  }

  /** How many vertices there are. */
  public int vertexCount() {
    return vertices.length;
  }

  /** How many edges there are; one that is followed both ways counts twice, a self loop once. */
  public int edgeCount() {
    return outgoing.edgeCount();
  }

  /** The graph's ids of the vertices, in their order; not to be written. */
  public int[] vertices() {
    return vertices;
  }

  /** Whether edges are followed both ways: each is there from either end. */
  public boolean isEitherWay() {
    return eitherWay;
  }

  /** The guard that the algorithm checks for cancellation. */
  public SearchGuard guard() {
    return guard;
  }

  /** The edges by the vertex that they leave, ascending unless their rows are kept. */
  public EdgeLists outgoing() {
    return outgoing;
  }

  /** The edges by the vertex that they lead to, ascending; made on first use, O(|V| + |E|). */
  public EdgeLists incoming() {
    EdgeLists edges = incoming.edges;
    if (edges == null) {
      synchronized (incoming) {
        edges = incoming.edges;
        if (edges == null) {
          edges = eitherWay ? outgoing : outgoing.reversed(guard);
          incoming.edges = edges;
        }
      }
    }
    return edges;
  }

  /** The edges in the order of hubs; made on first use, O(|V| + |E|). */
  public HubOrder hubOrder() {
    HubOrder hubs = incoming.hubs;
    if (hubs == null) {
      synchronized (incoming) {
        hubs = incoming.hubs;
        if (hubs == null) {
          hubs = HubOrder.of(outgoing, guard);
          incoming.hubs = hubs;
        }
      }
    }
    return hubs;
  }

  /** How many edges leave a vertex. */
  public int outDegree(int vertex) {
    return outgoing.degree(vertex);
  }

  /** Where the edges that leave a vertex start; for {@code vertexCount()} their end. */
  public int outStart(int vertex) {
    return outgoing.starts()[vertex];
  }

  /** The vertex that an edge leads to. */
  public int outNeighbor(int edge) {
    return outgoing.neighbors()[edge];
  }

  /** The positions of the edges' tables, when rows are kept; not to be written. */
  public int[] edgeTables() {
    return edgeTables;
  }

  /** The rows of the edges, when rows are kept; not to be written. */
  public long[] edgeRows() {
    return edgeRows;
  }
}
