package io.phenixdb.storage.index.pgm.path;

import io.phenixdb.storage.index.pgm.Expansion;
import java.util.Arrays;

/**
 * Partial paths with their costs and lengths, and a binary heap of those that are not extended yet.
 * Paths of equal cost leave it in the order in which they were added. Confined to one thread.
 */
final class PathQueue {
  private final PathTree tree;
  private double[] costs = new double[64];
  private int[] hops = new int[64];
  private int[] heap = new int[64];
  private int heapSize;

  PathQueue(PathTree tree) {
    this.tree = tree;
  }

  /** Adds a path without edges; returns its node. */
  int start(int vertex) {
    return push(tree.add(-1, vertex, 0, 0), 0, 0);
  }

  /** Adds a path that extends another by an edge of an expansion; returns its node. */
  int extend(int parent, Expansion edges, int edge, double totalCost) {
    int node =
        tree.add(parent, edges.neighbors()[edge], edges.edgeTables()[edge], edges.edgeRows()[edge]);
    return push(node, totalCost, hops[parent] + 1);
  }

  double cost(int node) {
    return costs[node];
  }

  int hops(int node) {
    return hops[node];
  }

  boolean isEmpty() {
    return heapSize == 0;
  }

  /** The cheapest path in the heap, which must not be empty. */
  int first() {
    return heap[0];
  }

  /** Removes the cheapest path from the heap. */
  int pop() {
    int first = heap[0];
    int last = heap[--heapSize];
    int at = 0;
    for (int child = 1; child < heapSize; child = 2 * at + 1) {
      if (child + 1 < heapSize && before(heap[child + 1], heap[child])) {
        child++;
      }
      if (!before(heap[child], last)) {
        break;
      }
      heap[at] = heap[child];
      at = child;
    }
    heap[at] = last;
    return first;
  }

  /** Bytes of memory, with those of the tree. */
  long memoryBytes() {
    return tree.memoryBytes() + 12L * costs.length + 4L * heap.length;
  }

  private int push(int node, double cost, int length) {
    if (node == costs.length) {
      costs = Arrays.copyOf(costs, node * 2);
      hops = Arrays.copyOf(hops, node * 2);
    }
    costs[node] = cost;
    hops[node] = length;
    if (heapSize == heap.length) {
      heap = Arrays.copyOf(heap, heapSize * 2);
    }
    int at = heapSize++;
    while (at > 0 && before(node, heap[(at - 1) / 2])) {
      heap[at] = heap[(at - 1) / 2];
      at = (at - 1) / 2;
    }
    heap[at] = node;
    return node;
  }

  private boolean before(int one, int other) {
    return costs[one] < costs[other] || (costs[one] == costs[other] && one < other);
  }
}
