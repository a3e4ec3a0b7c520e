package io.phenixdb.storage.index.pgm.local;

import io.phenixdb.storage.index.pgm.EdgeSource;
import io.phenixdb.storage.index.pgm.SearchGuard;
import io.phenixdb.storage.index.pgm.analytics.VertexScores;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.stream.IntStream;

/**
 * The distances from a source to the vertices within a bound. It reads only the edges of those
 * vertices. The results are in ascending order of distance.
 */
public final class BoundedDistances {
  private static final int CHECK_MASK = (1 << 10) - 1;

  private final MetVertices met = new MetVertices();
  private final Neighborhood edges;
  private final SearchGuard guard;

  /** The vertices that were queued since edges were last read. */
  private final List<Integer> unread = new ArrayList<>();

  private final PriorityQueue<Reached> queue =
      new PriorityQueue<>(Comparator.comparingDouble(Reached::distance));
  private final BitSet queued = new BitSet();
  private double[] distances = {};

  private record Reached(int number, double distance) {}

  private BoundedDistances(EdgeSource source, SearchGuard guard) {
    this.edges = new Neighborhood(met, source, Math::min);
    this.guard = guard;
  }

  /** The number of edges on a shortest path, by breadth-first search. Weights are ignored. */
  public static VertexScores depths(EdgeSource edges, int source, int maxHops, SearchGuard guard) {
    return new BoundedDistances(edges, guard).breadthFirst(source, maxHops);
  }

  /** The least sum of weights along a path, by Dijkstra's algorithm. */
  public static VertexScores weighted(
      EdgeSource edges, int source, double maxDistance, SearchGuard guard) {
    return new BoundedDistances(edges, guard).dijkstra(source, maxDistance);
  }

  /** Vertices are numbered in the order in which they are met, so each level is a range. */
  private VertexScores breadthFirst(int source, int maxHops) {
    int from = met.number(source);
    distances = met.fitted(distances);
    for (int depth = 0; depth < maxHops && from < met.count(); depth++) {
      int[] level = IntStream.range(from, met.count()).toArray();
      from = met.count();
      edges.load(level, level.length, this::account);
      distances = met.fitted(distances);
      Arrays.fill(distances, from, met.count(), depth + 1);
    }
    return result(IntStream.range(0, met.count()).toArray());
  }

  private VertexScores dijkstra(int source, double maxDistance) {
    IntStream.Builder settled = IntStream.builder();
    reach(met.number(source), 0);
    for (long step = 0; !queue.isEmpty(); step++) {
      if ((step & CHECK_MASK) == 0) {
        account();
      }
      Reached nearest = queue.remove();
      if (nearest.distance() == distances[nearest.number()]) {
        settled.add(nearest.number());
        relax(nearest, maxDistance);
      }
    }
    return result(settled.build().toArray());
  }

  private void relax(Reached from, double maxDistance) {
    if (!edges.isLoaded(from.number())) {
      // Each queued vertex is within the bound, so its edges will be needed.
      int[] numbers = unread.stream().mapToInt(Integer::intValue).toArray();
      edges.load(numbers, numbers.length, this::account);
      unread.clear();
    }
    for (int edge = edges.start(from.number()); edge < edges.end(from.number()); edge++) {
      double distance = from.distance() + edges.weight(edge);
      if (distance <= maxDistance && Double.isFinite(distance)) {
        reach(edges.target(edge), distance);
      }
    }
  }

  private void reach(int number, double distance) {
    distances = met.fitted(distances);
    if (!queued.get(number)) {
      queued.set(number);
      unread.add(number);
    } else if (distance >= distances[number]) {
      return;
    }
    distances[number] = distance;
    queue.add(new Reached(number, distance));
  }

  private void account() {
    guard.check();
    guard.hold(edges.memoryBytes() + 32L * queue.size());
  }

  private VertexScores result(int[] numbers) {
    return new VertexScores(
        Arrays.stream(numbers).map(met::vertex).toArray(),
        Arrays.stream(numbers).mapToDouble(i -> distances[i]).toArray(),
        numbers.length);
  }
}
