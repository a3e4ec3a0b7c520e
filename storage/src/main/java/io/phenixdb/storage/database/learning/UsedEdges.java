package io.phenixdb.storage.database.learning;

import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.engine.read.GraphReader;
import io.phenixdb.storage.index.pgm.EdgeFilter;
import io.phenixdb.storage.index.pgm.EdgeFilter.Direction;
import io.phenixdb.storage.index.pgm.Expansion;
import io.phenixdb.storage.index.pgm.GraphTopology;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The edges of one graph that were used since that was asked last: those of edge tables whose
 * probabilities are learned.
 *
 * <ul>
 *   <li>A statement uses every edge between the vertices that it reads.
 *   <li>When a session reads a vertex, it is assumed to come from the latest of its last eight
 *       vertices that is adjacent, preferably by a forward edge. The time between does not matter.
 * </ul>
 *
 * <p>The edges that a step keeps and examines are bounded, and the excess is skipped. Confined to
 * one thread.
 */
final class UsedEdges {
  static final int MAX_EDGES = 1 << 16;

  /** Edges that are looked at in a turn. */
  private static final int MAX_LOOKS = 1 << 20;

  private final PropertyGraphDefinition definition;
  private final Object vertexIdSpace;
  private final EdgeFilter outgoing;
  private final EdgeFilter incoming;
  private final SessionReads sessions = new SessionReads();
  private final Expansion found = new Expansion();

  /** Those that the statement uses which is being added: each once, however many rows it has. */
  private final Set<Edge> current = new LinkedHashSet<>();

  private Map<Edge, Use> uses = new LinkedHashMap<>();
  private int looks;

  /**
   * An edge from vertex to vertex, of whatever row.
   *
   * @param table the position of its edge table
   */
  record Edge(int table, int source, int destination) {}

  /** How often an edge was used, and when last, in milliseconds since 1970. */
  record Use(int times, long lastMillis) {
    private Use and(Use other) {
      return new Use(times + other.times, Math.max(lastMillis, other.lastMillis));
    }
  }

  /** No uses yet, of vertices with the ids of a {@link GraphReader#vertexIdSpace}. */
  UsedEdges(PropertyGraphDefinition definition, Object vertexIdSpace) {
    this.vertexIdSpace = vertexIdSpace;
    this.definition = definition;
    Integer[] tables =
        IntStream.range(0, definition.edgeTables().size())
            .filter(table -> definition.edgeTables().get(table).isLearned())
            .boxed()
            .toArray(Integer[]::new);
    this.outgoing = EdgeFilter.of(Direction.OUT, tables);
    this.incoming = EdgeFilter.of(Direction.IN, tables);
  }

  /** Whether its vertices have the same ids in a reader; not after the adjacency was rebuilt. */
  boolean fits(GraphReader reader) {
    return vertexIdSpace.equals(reader.vertexIdSpace());
  }

  /** Selects the learned edges that leave a vertex. */
  EdgeFilter outgoing() {
    return outgoing;
  }

  /** The graph as it was when the first vertex was read: its vertices have these ids. */
  PropertyGraphDefinition definition() {
    return definition;
  }

  /**
   * Adds what a statement has read; those of a session come in order.
   *
   * @param session 0 when unknown: then it continues no other statement
   * @param vertices in the order in which they were read
   */
  void read(GraphTopology graph, long session, long atMillis, int[] vertices) {
    int[] own = Arrays.stream(vertices).distinct().toArray();
    if (own.length > 1) {
      useAllBetween(graph, own);
    }
    if (session != 0 && own.length > 0) {
      int[] before = sessions.before(session);
      for (int vertex : own) {
        useLatest(graph, before, vertex);
      }
      sessions.add(session, own);
    }
    Use once = new Use(1, atMillis);
    for (Edge edge : current) {
      if (uses.size() < MAX_EDGES || uses.containsKey(edge)) {
        uses.merge(edge, once, Use::and);
      }
    }
    current.clear();
  }

  private void useAllBetween(GraphTopology graph, int[] vertices) {
    int[] sorted = Arrays.stream(vertices).sorted().toArray();
    for (int vertex : vertices) {
      if (expand(graph, vertex, outgoing)) {
        for (int i = 0; i < found.count(); i++) {
          int neighbor = found.neighbors()[i];
          if (neighbor != vertex && Arrays.binarySearch(sorted, neighbor) >= 0) {
            current.add(new Edge(found.edgeTables()[i], vertex, neighbor));
          }
        }
      }
    }
  }

  private void useLatest(GraphTopology graph, int[] before, int vertex) {
    for (int earlier : before) {
      if (earlier != vertex
          && (useBetween(graph, earlier, vertex) || useBetween(graph, vertex, earlier))) {
        return;
      }
    }
  }

  /** Uses the edges from vertex to vertex, looked for at the end that has fewer. */
  private boolean useBetween(GraphTopology graph, int source, int destination) {
    boolean atSource = graph.edgesAt(source, outgoing) <= graph.edgesAt(destination, incoming);
    int other = atSource ? destination : source;
    boolean any = false;
    if (expand(graph, atSource ? source : destination, atSource ? outgoing : incoming)) {
      for (int i = 0; i < found.count(); i++) {
        if (found.neighbors()[i] == other) {
          current.add(new Edge(found.edgeTables()[i], source, destination));
          any = true;
        }
      }
    }
    return any;
  }

  private boolean expand(GraphTopology graph, int vertex, EdgeFilter filter) {
    int edges = graph.edgesAt(vertex, filter);
    if (looks > MAX_LOOKS - edges) {
      return false;
    }
    looks += edges;
    found.clear();
    graph.expand(new int[] {vertex}, 1, filter, found);
    return true;
  }

  /** Takes the edges, in the order in which they were used first, and begins the next turn. */
  Map<Edge, Use> take() {
    Map<Edge, Use> taken = uses;
    uses = new LinkedHashMap<>();
    looks = 0;
    return taken;
  }
}
