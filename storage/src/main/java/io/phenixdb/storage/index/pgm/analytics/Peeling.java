package io.phenixdb.storage.index.pgm.analytics;

import io.phenixdb.storage.index.pgm.SearchGuard;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/**
 * Parallel core decomposition (Kabir and Madduri, Parallel k-core Decomposition on Multicore
 * Platforms, 2017). At each level, all threads remove the vertices of the least degree, and those
 * that fall to that degree as a result. The remaining vertices are scanned once or twice a level.
 * O(|V| + |E|).
 */
final class Peeling {
  private static final VarHandle DEGREES = MethodHandles.arrayElementVarHandle(int[].class);

  /** Vertices that a thread sorts at once for each that it peels. */
  private static final int SORTED = 16;

  /**
   * Vertices that a thread may take away, for each that it was given, before it shares the rest.
   */
  private static final int MOST_FALLEN = 64;

  private final NeighborSets around;
  private final SearchGuard guard;
  private final int chunk;
  private final Scratch<Found> scratch = new Scratch<>(Found::new);

  /** Neighbours that are left; once a vertex is taken away, its core number. */
  private final int[] degrees;

  /** The degree that is taken away; changes between the tasks alone. */
  private int level;

  private VertexList left = new VertexList();

  /** What a thread has found: vertices of the level, those above it and their least degree. */
  private static final class Found {
    final VertexList peeled = new VertexList();
    final VertexList left = new VertexList();
    int least = Integer.MAX_VALUE;
  }

  /** What is done with some of the vertices. */
  @FunctionalInterface
  private interface Step {
    void over(VertexList vertices, int from, int to, Found found);
  }

  /**
   * Prepares a run.
   *
   * @param chunk vertices that a thread is given at once
   */
  Peeling(NeighborSets around, SearchGuard guard, int chunk) {
    this.around = around;
    this.guard = guard;
    this.chunk = chunk;
    this.degrees = new int[around.vertexCount()];
  }

  /** For each vertex its core number. */
  int[] run() {
    for (int vertex = 0; vertex < degrees.length; vertex++) {
      degrees[vertex] = around.degree(vertex);
      left.add(vertex);
    }
    while (left.size() > 0) {
      guard.progress(degrees.length - left.size(), degrees.length);
      VertexList peeled = nextLevel();
      while (peeled.size() > 0) {
        peeled = peel(peeled);
      }
      level++;
    }
    return degrees;
  }

  /** Advances to the least degree that is left, and returns the vertices that have it. */
  private VertexList nextLevel() {
    VertexList peeled = new VertexList();
    while (peeled.size() == 0 && left.size() > 0) {
      VertexList all = left;
      left = new VertexList();
      inChunks(all, SORTED * chunk, this::sort);
      int least = Integer.MAX_VALUE;
      for (Found found : scratch.all()) {
        peeled.take(found.peeled);
        left.take(found.left);
        least = Math.min(least, found.least);
        found.least = Integer.MAX_VALUE;
      }
      level = peeled.size() == 0 ? least : level;
    }
    return peeled;
  }

  private void sort(VertexList vertices, int from, int to, Found found) {
    for (int i = from; i < to; i++) {
      int vertex = vertices.get(i);
      int degree = degrees[vertex];
      if (degree == level) {
        found.peeled.add(vertex);
      } else if (degree > level) {
        found.left.add(vertex);
        found.least = Math.min(found.least, degree);
      }
    }
  }

  /**
   * Takes vertices of the level away; returns others that have fallen to it and are still there.
   */
  private VertexList peel(VertexList vertices) {
    inChunks(vertices, chunk, this::peel);
    VertexList fallen = new VertexList();
    for (Found found : scratch.all()) {
      fallen.take(found.peeled);
    }
    return fallen;
  }

  private void peel(VertexList vertices, int from, int to, Found found) {
    int before = found.peeled.size(); // what an earlier task has left
    for (int i = from; i < to; i++) {
      takeAway(vertices.get(i), found.peeled);
    }
    for (int i = MOST_FALLEN * chunk; i > 0 && found.peeled.size() > before; i--) {
      takeAway(found.peeled.removeLast(), found.peeled);
    }
  }

  private void takeAway(int vertex, VertexList fallen) {
    for (int at = around.start(vertex); at < around.end(vertex); at++) {
      if (falls(around.neighbor(at))) {
        fallen.add(around.neighbor(at));
      }
    }
  }

  /** Takes one from the degree of a vertex above the level; whether that brings it to the level. */
  private boolean falls(int vertex) {
    int degree = degrees[vertex];
    while (degree > level) {
      int found = (int) DEGREES.compareAndExchange(degrees, vertex, degree, degree - 1);
      if (found == degree) {
        return degree - 1 == level;
      }
      degree = found;
    }
    return false;
  }

  private void inChunks(VertexList vertices, int size, Step step) {
    guard.inParallel(
        (vertices.size() + size - 1) / size,
        part ->
            scratch.lend(found -> {
              int from = part * size;
              step.over(vertices, from, Math.min(vertices.size(), from + size), found);
            }));
  }
}
