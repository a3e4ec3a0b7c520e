package io.phenixdb.storage.index.pgm.analytics;

import io.phenixdb.storage.index.pgm.SearchGuard;
import java.util.Arrays;

/**
 * Moves the vertices of a graph to the neighbouring community that raises modularity most, until
 * none moves.
 *
 * <p>Several threads choose for a batch of vertices at a time, all from the communities before it.
 * Then the vertices move one after the other, in their order; where an earlier one of the batch has
 * joined or left one of the two communities, the choice is made again. So every move raises
 * modularity, and what comes out does not depend on the number of threads. Takes O(edges) a round.
 */
final class CommunityMoves {
  /** Vertices and edges of a batch; below two of them vertices choose and move one by one. */
  static final int BATCH_WORK = 1 << 19;

  /** Parts of a batch that are given to threads. */
  private static final int PARTS = 32;

  /** Gains below this, relative to the total weight, are taken for rounding. */
  private static final double LEAST_GAIN = 1e-12;

  private static final int MOST_ROUNDS = 100;
  private static final int CHECK_MASK = (1 << 10) - 1;

  private final WeightedGraph graph;
  private final double resolution;
  private final SearchGuard guard;
  private final int[] communities;

  /** By community: the sum of its vertices' strengths. */
  private final double[] totals;

  /** By community: the last batch in which a vertex came or left. */
  private final int[] changed;

  private final Scratch<Room> rooms;
  private final int batches;
  private int batch;
  private long done;

  /** The weights from one vertex to the communities around it. */
  private static final class Room {
    final double[] links;
    final int[] seen;

    Room(int communities) {
      links = new double[communities];
      seen = new int[communities];
    }
  }

  /**
   * Starts with each vertex in a community of its own.
   *
   * @param resolution above 1 for more and smaller communities
   * @param batchWork {@link #BATCH_WORK}, less in tests
   */
  CommunityMoves(WeightedGraph graph, double resolution, SearchGuard guard, int batchWork) {
    int count = graph.vertexCount();
    this.graph = graph;
    this.resolution = resolution;
    this.guard = guard;
    this.communities = new int[count];
    this.totals = new double[count];
    this.changed = new int[count];
    this.rooms = new Scratch<>(() -> new Room(count));
    this.batches = (int) Math.clamp(((long) graph.end(count - 1) + count) / batchWork, 1, count);
    Arrays.setAll(communities, vertex -> vertex);
    Arrays.setAll(totals, graph::strength);
  }

  /** Starts from given communities, whose numbers are below the number of vertices. */
  CommunityMoves(WeightedGraph graph, int[] start, double resolution, SearchGuard guard) {
    this(graph, resolution, guard, BATCH_WORK);
    Arrays.fill(totals, 0);
    for (int vertex = 0; vertex < start.length; vertex++) {
      communities[vertex] = start[vertex];
      totals[start[vertex]] += graph.strength(vertex);
    }
  }

  /** The community of each vertex: the number of a vertex that has been in it. */
  int[] communities() {
    return communities;
  }

  /** Moves vertices until none gains; false when none has moved. */
  boolean run() {
    boolean anyMoved = false;
    boolean moved = graph.total() > 0;
    for (int round = 0; moved && round < MOST_ROUNDS; round++) {
      moved = batches == 1 ? moveOneByOne() : moveInBatches();
      anyMoved |= moved;
    }
    return anyMoved;
  }

  private boolean moveOneByOne() {
    boolean[] moved = new boolean[1];
    rooms.lend(room -> {
      for (int vertex = 0; vertex < communities.length; vertex++) {
        if ((vertex & CHECK_MASK) == 0) {
          guard.check();
        }
        moved[0] |= move(vertex, best(vertex, room));
      }
    });
    guard.progress(done += communities.length, -1);
    return moved[0];
  }

  private boolean moveInBatches() {
    boolean moved = false;
    for (int i = 0; i < batches; i++) {
      int from = border(i, batches, 0, communities.length);
      int to = border(i + 1, batches, 0, communities.length);
      int[] chosen = new int[to - from];
      guard.inParallel(
          PARTS,
          part ->
              rooms.lend(room -> {
                int end = border(part + 1, PARTS, from, to);
                for (int vertex = border(part, PARTS, from, to); vertex < end; vertex++) {
                  chosen[vertex - from] = best(vertex, room);
                }
              }));
      moved |= make(from, chosen);
      guard.progress(done += to - from, -1);
    }
    return moved;
  }

  private static int border(int part, int parts, int from, int to) {
    return from + (int) ((long) (to - from) * part / parts);
  }

  /** Makes the moves that a batch has chosen. */
  private boolean make(int from, int[] chosen) {
    boolean[] moved = new boolean[1];
    batch++;
    rooms.lend(room -> {
      for (int i = 0; i < chosen.length; i++) {
        int own = communities[from + i];
        if (chosen[i] != own) {
          boolean valid = changed[own] != batch && changed[chosen[i]] != batch;
          moved[0] |= move(from + i, valid ? chosen[i] : best(from + i, room));
        }
      }
    });
    return moved[0];
  }

  private boolean move(int vertex, int community) {
    int own = communities[vertex];
    if (community == own) {
      return false;
    }
    totals[own] -= graph.strength(vertex);
    totals[community] += graph.strength(vertex);
    changed[own] = batch;
    changed[community] = batch;
    communities[vertex] = community;
    return true;
  }

  /** The community in which a vertex raises modularity most; among equal ones the first. */
  private int best(int vertex, Room room) {
    double[] links = room.links;
    int[] seen = room.seen;
    int own = communities[vertex];
    int found = 0;
    seen[found++] = own;
    for (int i = graph.start(vertex); i < graph.end(vertex); i++) {
      int neighbor = graph.neighbor(i);
      if (neighbor != vertex && graph.weight(i) > 0) {
        int community = communities[neighbor];
        if (links[community] == 0 && community != own) {
          seen[found++] = community;
        }
        links[community] += graph.weight(i);
      }
    }
    double strength = graph.strength(vertex);
    double expected = resolution * strength / graph.total();
    int best = own;
    double bestGain = links[own] - (totals[own] - strength) * expected + LEAST_GAIN * graph.total();
    for (int i = 1; i < found; i++) {
      double gain = links[seen[i]] - totals[seen[i]] * expected;
      if (gain > bestGain || (gain == bestGain && best != own && seen[i] < best)) {
        best = seen[i];
        bestGain = gain;
      }
    }
    for (int i = 0; i < found; i++) {
      links[seen[i]] = 0;
    }
    return best;
  }
}
