package io.phenixdb.executor.operator.graph;

import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.index.pgm.path.EdgeTest;
import io.phenixdb.storage.index.pgm.path.VisitedEdges;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Caches a predicate that depends only on an edge and its vertices, in two bits for each edge and
 * direction. Confined to one thread.
 */
final class KnownEdges implements EdgeTest {
  private final EdgeTest test;

  /** By edge table: for the edges met from the vertex of the lower id, and from the other. */
  private final Known[] forward;

  private final Known[] backward;
  private int[] unknown = new int[64];

  private static final class Known {
    final RowIdSet asked = new RowIdSet();
    final RowIdSet accepted = new RowIdSet();
  }

  KnownEdges(EdgeTest test, int edgeTables) {
    this.test = test;
    this.forward = IntStream.range(0, edgeTables).mapToObj(i -> new Known()).toArray(Known[]::new);
    this.backward = IntStream.range(0, edgeTables).mapToObj(i -> new Known()).toArray(Known[]::new);
  }

  @Override
  public int accept(VisitedEdges edges, int[] positions, int count) {
    ask(edges, positions, count);
    int left = 0;
    for (int i = 0; i < count; i++) {
      int edge = positions[i];
      if (known(edges, edge).accepted.accepts(edges.edgeRow(edge))) {
        positions[left++] = edge;
      }
    }
    return left;
  }

  private void ask(VisitedEdges edges, int[] positions, int count) {
    if (unknown.length < count) {
      unknown = new int[2 * count];
    }
    int size = 0;
    for (int i = 0; i < count; i++) {
      int edge = positions[i];
      if (!known(edges, edge).asked.accepts(edges.edgeRow(edge))) {
        unknown[size++] = edge;
      }
    }
    if (size == 0) {
      return;
    }
    int[] accepted = Arrays.copyOf(unknown, size);
    int left = test.accept(edges, accepted, size);
    for (int i = 0; i < size; i++) {
      known(edges, unknown[i]).asked.add(edges.edgeRow(unknown[i])); // if the test has not failed
    }
    for (int i = 0; i < left; i++) {
      known(edges, accepted[i]).accepted.add(edges.edgeRow(accepted[i]));
    }
  }

  private Known known(VisitedEdges edges, int edge) {
    Known[] tables = edges.left(edge) <= edges.right(edge) ? forward : backward;
    return tables[edges.edgeTable(edge)];
  }
}
