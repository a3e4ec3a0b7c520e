package io.phenixdb.storage.index.pgm.analytics;

import io.phenixdb.storage.index.pgm.dense.DenseGraph;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Arrays;

/**
 * Shortest distances by several threads (Meyer and Sanders, Delta-stepping: a parallelizable
 * shortest path algorithm, 2003). The nearest of the vertices that wait are a bucket: its threads
 * follow their edges at the same time, again for those that get nearer meanwhile, until the bucket
 * is empty; then comes the next.
 *
 * <p>Departures: a bucket is as wide as it takes for a share of those that wait, whatever the
 * weights, and light and heavy edges are followed alike. If that relaxes the same vertices too
 * often, it stops and leaves the rest to its caller.
 */
final class DeltaStepping {
  private static final VarHandle DISTANCES = MethodHandles.arrayElementVarHandle(double[].class);
  private static final VarHandle PLACES = MethodHandles.arrayElementVarHandle(byte[].class);

  /** Where a vertex waits: nowhere, farther than the bucket, or in the bucket. */
  private static final byte NOWHERE = 0;

  private static final byte FAR = 1;
  private static final byte NEAR = 2;

  /** A bucket takes about one in this many of the vertices that wait. */
  private static final int SHARE = 4;

  private static final int SAMPLES = 256;

  /** What a thread takes at once: vertices to follow the edges of, and to put into buckets. */
  private static final int MOST_FOLLOWED = 1 << 8;

  private static final int SORTED = 1 << 12;

  private final DenseGraph graph;
  private final double[] weights;
  private final double[] distances;
  private final byte[] places;
  private final Scratch<Found> scratch = new Scratch<>(Found::new);
  private final int few;
  private final int followed;
  private final long mostLooks;
  private long looks;

  /** The greatest distance in the bucket; changes between the tasks alone. */
  private double bound;

  private VertexList far = new VertexList();

  /** What a thread has found. */
  private static final class Found {
    final VertexList near = new VertexList();
    final VertexList far = new VertexList();
    long looks;
  }

  /** What is done with a vertex. */
  @FunctionalInterface
  private interface Step {
    void look(int vertex, Found found);
  }

  /**
   * Prepares a search.
   *
   * @param distances found so far; written
   * @param many vertices that wait when several threads begin: they end at an eighth of that
   * @param mostLooks at vertices and edges in all runs
   */
  DeltaStepping(DenseGraph graph, double[] weights, double[] distances, int many, long mostLooks) {
    this.graph = graph;
    this.weights = weights;
    this.distances = distances;
    this.places = new byte[distances.length];
    this.few = many / 8;
    this.followed = Math.clamp(few / 4, 1, MOST_FOLLOWED);
    this.mostLooks = mostLooks;
  }

  /** Whether another run may help. */
  boolean isWorthwhile() {
    return looks < mostLooks;
  }

  /** How many vertices and edges were looked at. */
  long looks() {
    return looks;
  }

  /**
   * Continues from vertices whose edges have not been followed at their present distance; returns
   * such vertices, few unless it has given up.
   */
  VertexList run(VertexList waiting) {
    far = waiting;
    for (int i = 0; i < far.size(); i++) {
      places[far.get(i)] = FAR;
    }
    bound = Double.NEGATIVE_INFINITY;
    VertexList near = new VertexList();
    while (isWorthwhile() && (near.size() > 0 || far.size() > few)) {
      if (near.size() > 0) {
        near = forAll(near, followed, this::follow);
      } else {
        VertexList all = far;
        far = new VertexList();
        bound = Math.max(bound, nextBound(all));
        near = forAll(all, SORTED, this::sort);
      }
      graph.guard().progress(looks, -1);
    }
    VertexList left = new VertexList();
    leave(near, left);
    leave(far, left);
    return left;
  }

  private void leave(VertexList vertices, VertexList left) {
    for (int i = 0; i < vertices.size(); i++) {
      int vertex = vertices.get(i);
      if (places[vertex] != NOWHERE) {
        places[vertex] = NOWHERE;
        left.add(vertex);
      }
    }
  }

  /** A distance that about a share of the vertices do not exceed. */
  private double nextBound(VertexList vertices) {
    double[] samples = new double[Math.min(SAMPLES, vertices.size())];
    for (int i = 0; i < samples.length; i++) {
      samples[i] = distances[vertices.get((int) ((long) i * vertices.size() / samples.length))];
    }
    Arrays.sort(samples);
    return samples[samples.length / SHARE];
  }

  /** Takes a step for all vertices; returns those found near, and adds those found far. */
  private VertexList forAll(VertexList vertices, int chunk, Step step) {
    graph
        .guard()
        .inParallel(
            (vertices.size() + chunk - 1) / chunk,
            part ->
                scratch.lend(found -> {
                  int end = Math.min(vertices.size(), (part + 1) * chunk);
                  for (int i = part * chunk; i < end; i++) {
                    step.look(vertices.get(i), found);
                  }
                }));
    VertexList near = new VertexList();
    for (Found found : scratch.all()) {
      near.take(found.near);
      far.take(found.far);
      looks += found.looks;
      found.looks = 0;
    }
    return near;
  }

  /** Puts a vertex that was far into the bucket if its distance is in the bounds by now. */
  private void sort(int vertex, Found found) {
    if (places[vertex] != FAR) {
      return; // it has been in a bucket meanwhile
    }
    if (distances[vertex] <= bound) {
      places[vertex] = NEAR;
      found.near.add(vertex);
    } else {
      found.far.add(vertex);
    }
  }

  /**
   * Follows the edges of a vertex. It leaves its place before its distance is read: who makes it
   * nearer afterwards finds it gone and puts it back.
   */
  private void follow(int vertex, Found found) {
    PLACES.setVolatile(places, vertex, NOWHERE);
    double own = (double) DISTANCES.getVolatile(distances, vertex);
    int end = graph.outStart(vertex + 1);
    found.looks += 1 + end - graph.outStart(vertex);
    for (int edge = graph.outStart(vertex); edge < end; edge++) {
      double distance = own + weights[edge];
      int neighbor = graph.outNeighbor(edge);
      if (distance < distances[neighbor] && improve(neighbor, distance)) {
        place(neighbor, distance, found);
      }
    }
  }

  /** Sets a distance unless another thread has found one that is not greater. */
  private boolean improve(int vertex, double distance) {
    double known = (double) DISTANCES.getVolatile(distances, vertex);
    while (distance < known) {
      if (DISTANCES.compareAndSet(distances, vertex, known, distance)) {
        return true;
      }
      known = (double) DISTANCES.getVolatile(distances, vertex);
    }
    return false;
  }

  private void place(int vertex, double distance, Found found) {
    if (distance <= bound) {
      if ((byte) PLACES.getAndSet(places, vertex, NEAR) != NEAR) {
        found.near.add(vertex);
      }
    } else if (PLACES.compareAndSet(places, vertex, NOWHERE, FAR)) {
      found.far.add(vertex);
    }
  }
}
