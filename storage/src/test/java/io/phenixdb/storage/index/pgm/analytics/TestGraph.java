package io.phenixdb.storage.index.pgm.analytics;

import io.phenixdb.storage.index.pgm.EdgeFilter;
import io.phenixdb.storage.index.pgm.EdgeFilter.Direction;
import io.phenixdb.storage.index.pgm.Expansion;
import io.phenixdb.storage.index.pgm.GraphTopology;
import io.phenixdb.storage.index.pgm.SearchGuard;
import io.phenixdb.storage.index.pgm.dense.DenseGraph;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** Edges of one table as adjacency lists, all visible. */
final class TestGraph implements GraphTopology {
  private final List<List<long[]>> out = new ArrayList<>();
  private final List<List<long[]>> in = new ArrayList<>();
  private int edges;

  TestGraph(int vertices) {
    for (int i = 0; i < vertices; i++) {
      out.add(new ArrayList<>());
      in.add(new ArrayList<>());
    }
  }

  static TestGraph random(int vertices, int edges, SplittableRandom random) {
    TestGraph graph = new TestGraph(vertices);
    for (int i = 0; i < edges; i++) {
      graph.edge(random.nextInt(vertices), random.nextInt(vertices));
    }
    return graph;
  }

  /** Adds an edge and returns its row. */
  long edge(int source, int destination) {
    long row = ++edges;
    out.get(source).add(new long[] {destination, row});
    in.get(destination).add(new long[] {source, row});
    return row;
  }

  DenseGraph directed() {
    return directed(SearchGuard.NONE);
  }

  DenseGraph directed(SearchGuard guard) {
    return dense(Direction.OUT, guard);
  }

  DenseGraph undirected() {
    return dense(Direction.ANY, SearchGuard.NONE);
  }

  private DenseGraph dense(Direction direction, SearchGuard guard) {
    int[] all = IntStream.range(0, out.size()).toArray();
    return DenseGraph.of(this, EdgeFilter.of(direction, 0), all, true, guard);
  }

  @Override
  public int vertexLimit() {
    return out.size();
  }

  @Override
  public boolean isVisible(int vertex) {
    return true;
  }

  @Override
  public void expand(int[] vertices, int count, EdgeFilter filter, Expansion result) {
    for (int i = 0; i < count; i++) {
      if (filter.direction() != Direction.IN) {
        for (long[] edge : out.get(vertices[i])) {
          result.add(i, (int) edge[0], 0, edge[1]);
        }
      }
      if (filter.direction() != Direction.OUT) {
        for (long[] edge : in.get(vertices[i])) {
          boolean met = filter.direction() == Direction.ANY && edge[0] == vertices[i];
          if (!met) {
            result.add(i, (int) edge[0], 0, edge[1]);
          }
        }
      }
    }
  }
}
