package io.phenixdb.storage.index.pgm.analytics;

import io.phenixdb.storage.index.pgm.RadixOrder;
import io.phenixdb.storage.index.pgm.SearchGuard;
import io.phenixdb.storage.index.pgm.dense.DenseGraph;
import java.util.Arrays;

/**
 * Communities by the Leiden method (Traag, Waltman and van Eck, 2019), which maximizes modularity.
 * Unlike those of {@link Louvain}, they are always connected.
 *
 * <ol>
 *   <li>Vertices move to the neighbouring community that raises modularity most.
 *   <li>A community that has fallen apart is split into its connected components.
 *   <li>Each community is refined into well-connected parts.
 *   <li>The parts become the vertices of a smaller graph, in which they start in their communities.
 *   <li>This repeats until each community is one vertex, which ends an iteration. The next
 *       iteration starts from the result.
 * </ol>
 *
 * <p>The paper's refinement chooses at random among good merges. This one takes the best, so the
 * result is deterministic, whatever the number of threads.
 */
public final class Leiden {
  private static final int CHECK_MASK = (1 << 10) - 1;

  private final double resolution;
  private final SearchGuard guard;

  private Leiden(double resolution, SearchGuard guard) {
    this.resolution = resolution;
    this.guard = guard;
  }

  /**
   * For each vertex the first vertex of its community.
   *
   * @param weights for each edge; NaN counts as 0
   * @param resolution above 1 for more and smaller communities
   * @param maxIterations it ends earlier if an iteration changes nothing
   * @throws DatabaseException 22023 for a negative weight
   */
  public static int[] communities(
      DenseGraph graph, double[] weights, double resolution, int maxIterations) {
    WeightedGraph undirected = WeightedGraph.of(graph, Louvain.checked(weights));
    Leiden leiden = new Leiden(resolution, graph.guard());
    int[] communities = RadixOrder.identity(graph.vertexCount());
    for (int i = 0; i < maxIterations && undirected.total() > 0; i++) {
      int[] better = Louvain.firstVertices(leiden.improved(undirected, communities));
      if (Arrays.equals(better, communities)) {
        break;
      }
      communities = better;
    }
    return communities;
  }

  /** One iteration. */
  private int[] improved(WeightedGraph graph, int[] start) {
    WeightedGraph level = graph;
    int[] communities = start;
    int[] vertexInLevel = RadixOrder.identity(graph.vertexCount());
    while (true) {
      CommunityMoves moves = new CommunityMoves(level, communities, resolution, guard);
      moves.run();
      int[] moved = components(level, moves.communities());
      if (Louvain.renumber(moved) == level.vertexCount()) {
        return vertexInLevel;
      }
      int[] parts = new Refinement(level, moved).parts();
      if (Louvain.renumber(parts) == level.vertexCount()) {
        parts = moved;
      }
      communities = new int[Arrays.stream(parts).max().orElseThrow() + 1];
      for (int vertex = 0; vertex < parts.length; vertex++) {
        communities[parts[vertex]] = moved[vertex];
      }
      for (int vertex = 0; vertex < vertexInLevel.length; vertex++) {
        vertexInLevel[vertex] = parts[vertexInLevel[vertex]];
      }
      level = level.merged(parts, communities.length, guard);
    }
  }

  /** For each vertex the first one that it is connected to within its community. */
  private int[] components(WeightedGraph graph, int[] communities) {
    int[] components = new int[communities.length];
    Arrays.fill(components, -1);
    VertexList open = new VertexList();
    for (int first = 0; first < components.length; first++) {
      if ((first & CHECK_MASK) == 0) {
        guard.check();
      }
      if (components[first] < 0) {
        components[first] = first;
        open.add(first);
      }
      while (open.size() > 0) {
        int vertex = open.removeLast();
        for (int i = graph.start(vertex); i < graph.end(vertex); i++) {
          int other = graph.neighbor(i);
          if (graph.weight(i) > 0
              && components[other] < 0
              && communities[other] == communities[first]) {
            components[other] = first;
            open.add(other);
          }
        }
      }
    }
    return components;
  }

  /** Merges the vertices of each community into parts. A part has the number of a vertex in it. */
  private final class Refinement {
    private final WeightedGraph graph;
    private final int[] communities;
    private final int[] parts;
    private final boolean[] merged;
    private final double[] communityStrengths;
    private final double[] partStrengths;

    /** By part: the weight of its edges to the rest of its community. */
    private final double[] cuts;

    /** By part: the weight of its edges to the current vertex. */
    private final double[] links;

    private final VertexList linked = new VertexList();

    Refinement(WeightedGraph graph, int[] communities) {
      int count = graph.vertexCount();
      this.graph = graph;
      this.communities = communities;
      this.parts = RadixOrder.identity(count);
      this.merged = new boolean[count];
      this.communityStrengths = new double[count];
      this.partStrengths = new double[count];
      this.cuts = new double[count];
      this.links = new double[count];
    }

    int[] parts() {
      for (int vertex = 0; vertex < parts.length; vertex++) {
        communityStrengths[communities[vertex]] += graph.strength(vertex);
        partStrengths[vertex] = graph.strength(vertex);
        for (int i = graph.start(vertex); i < graph.end(vertex); i++) {
          cuts[vertex] += staysInside(vertex, i) ? graph.weight(i) : 0;
        }
      }
      for (int vertex = 0; vertex < parts.length; vertex++) {
        if ((vertex & CHECK_MASK) == 0) {
          guard.check();
        }
        if (!merged[vertex] && isWellConnected(vertex)) {
          joinBestPart(vertex);
        }
      }
      return parts;
    }

    private boolean staysInside(int vertex, int edge) {
      int other = graph.neighbor(edge);
      return other != vertex && graph.weight(edge) > 0 && communities[other] == communities[vertex];
    }

    private boolean isWellConnected(int part) {
      double rest = communityStrengths[communities[part]] - partStrengths[part];
      return cuts[part] >= resolution * partStrengths[part] * rest / graph.total();
    }

    private void joinBestPart(int vertex) {
      for (int i = graph.start(vertex); i < graph.end(vertex); i++) {
        if (staysInside(vertex, i)) {
          int part = parts[graph.neighbor(i)];
          if (links[part] == 0) {
            linked.add(part);
          }
          links[part] += graph.weight(i);
        }
      }
      int best = vertex;
      double bestGain = 0;
      double bestLink = 0;
      while (linked.size() > 0) {
        int part = linked.removeLast();
        double gain =
            links[part] - resolution * graph.strength(vertex) * partStrengths[part] / graph.total();
        boolean better = gain > bestGain || (gain == bestGain && (best == vertex || part < best));
        if (better && isWellConnected(part)) {
          best = part;
          bestGain = gain;
          bestLink = links[part];
        }
        links[part] = 0;
      }
      if (best != vertex) {
        parts[vertex] = best;
        merged[best] = true;
        partStrengths[best] += graph.strength(vertex);
        cuts[best] += cuts[vertex] - 2 * bestLink;
      }
    }
  }
}
