package io.phenixdb.benchmarks.dataset;

/** A directed graph as a list of its edges; vertices are numbered from zero. */
public abstract class EdgeList {
  private final int vertices;
  final int[] sources;
  final int[] destinations;

  EdgeList(int vertices, int edges) {
    this.vertices = vertices;
    this.sources = new int[edges];
    this.destinations = new int[edges];
  }

  public int vertices() {
    return vertices;
  }

  public int edges() {
    return sources.length;
  }

  /** Where an edge comes from. */
  public int source(int edge) {
    return sources[edge];
  }

  /** Where an edge goes to. */
  public int destination(int edge) {
    return destinations[edge];
  }
}
