package io.phenixdb.storage.index.pgm.analytics;

import io.phenixdb.storage.index.pgm.dense.DenseGraph;
import io.phenixdb.storage.index.pgm.dense.VertexParts;
import java.util.Arrays;

/** The connected components of a graph; each is known by its first vertex. */
public final class Components {
  private static final int CHECK_MASK = (1 << 10) - 1;

  /** The component of a vertex that has not been found yet. */
  static final int OPEN = -1;

  /** Vertices and edges from which on several threads pay for strong components. */
  private static final int MUCH_WORK = 1 << 20;

  private Components() {}

  /**
   * For each vertex the first one that edges connect it with, whatever their direction. O(|V| +
   * |E|), nearly.
   */
  public static int[] weak(DenseGraph graph) {
    return new WeakComponents(graph, VertexParts.PART_WORK).run();
  }

  /** For each vertex the first one that it reaches and is reached by. O(|V| + |E|). */
  public static int[] strong(DenseGraph graph) {
    if (graph.isEitherWay()) {
      return weak(graph);
    }
    int[] components = new int[graph.vertexCount()];
    Arrays.fill(components, OPEN);
    boolean together =
        graph.guard().parallelism() > 1
            && graph.offersIncoming()
            && (long) graph.vertexCount() + graph.edgeCount() >= MUCH_WORK;
    if (together) {
      new GiantComponent(graph, components, VertexParts.PART_WORK).close();
    }
    return new Strong(graph, components).run();
  }

  /** Strong components on one thread (Tarjan, 1972, without recursion). */
  static final class Strong {
    private final DenseGraph graph;
    private final int[] components;
    private final int[] numbers;
    private final int[] lowest;
    private final int[] nextEdges;
    private final int[] path;
    private final int[] stack;
    private int pathSize;
    private int stackSize;
    private int numbered;

    /** Prepares a run; the components that are not open are complete. */
    Strong(DenseGraph graph, int[] components) {
      int count = graph.vertexCount();
      this.graph = graph;
      this.components = components;
      this.numbers = new int[count];
      this.lowest = new int[count];
      this.nextEdges = new int[count];
      this.path = new int[count];
      this.stack = new int[count];
    }

    int[] run() {
      for (int vertex = 0; vertex < components.length; vertex++) {
        if (components[vertex] == OPEN) {
          visit(vertex);
        }
      }
      return components;
    }

    private void visit(int start) {
      enter(start);
      while (pathSize > 0) {
        int vertex = path[pathSize - 1];
        if (nextEdges[vertex] < graph.outStart(vertex + 1)) {
          int neighbor = graph.outNeighbor(nextEdges[vertex]++);
          if (components[neighbor] != OPEN) {
            continue;
          }
          if (numbers[neighbor] == 0) {
            enter(neighbor);
          } else {
            lowest[vertex] = Math.min(lowest[vertex], numbers[neighbor]);
          }
          continue;
        }
        pathSize--;
        if (pathSize > 0) {
          int parent = path[pathSize - 1];
          lowest[parent] = Math.min(lowest[parent], lowest[vertex]);
        }
        if (lowest[vertex] == numbers[vertex]) {
          close(vertex);
        }
      }
    }

    private void enter(int vertex) {
      if ((numbered & CHECK_MASK) == 0) {
        graph.guard().check();
        graph.guard().progress(numbered, numbers.length);
      }
      numbers[vertex] = ++numbered;
      lowest[vertex] = numbered;
      nextEdges[vertex] = graph.outStart(vertex);
      path[pathSize++] = vertex;
      stack[stackSize++] = vertex;
    }

    private void close(int vertex) {
      int from = stackSize;
      int first = vertex;
      do {
        first = Math.min(first, stack[--from]);
      } while (stack[from] != vertex);
      while (stackSize > from) {
        components[stack[--stackSize]] = first;
      }
    }
  }
}
