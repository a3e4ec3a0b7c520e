package io.phenixdb.storage.database.learning;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.EdgeTable;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.VertexTable;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.database.learning.UsedEdges.Edge;
import io.phenixdb.storage.database.learning.UsedEdges.Use;
import io.phenixdb.storage.index.pgm.EdgeFilter;
import io.phenixdb.storage.index.pgm.EdgeFilter.Direction;
import io.phenixdb.storage.index.pgm.Expansion;
import io.phenixdb.storage.index.pgm.GraphTopology;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class UsedEdgesTest {
  private final UsedEdges edges =
      new UsedEdges(
          new PropertyGraphDefinition(
              1,
              new QualifiedName("main", "g"),
              List.of(new VertexTable("v", 1, List.of(0), List.of())),
              List.of(
                  new EdgeTable(
                      "e", 2, List.of(), List.of(0), 0, List.of(1), 0, List.of(), 3, null, null)),
              "",
              false,
              null),
          new Object());

  /** Edges from vertex to vertex of one edge table. */
  private record Pairs(int[]... pairs) implements GraphTopology {
    @Override
    public int vertexLimit() {
      return 1 << 20;
    }

    @Override
    public boolean isVisible(int vertex) {
      return true;
    }

    @Override
    public void expand(int[] vertices, int count, EdgeFilter filter, Expansion out) {
      int near = filter.direction() == Direction.OUT ? 0 : 1;
      for (int i = 0; i < count; i++) {
        for (int row = 0; row < pairs.length; row++) {
          if (pairs[row][near] == vertices[i]) {
            out.add(i, pairs[row][1 - near], 0, row);
          }
        }
      }
    }
  }

  private static final Pairs GRAPH =
      new Pairs(
          new int[] {1, 2}, new int[] {2, 3}, new int[] {1, 3}, new int[] {1, 3}, new int[] {5, 1});

  private void read(long session, long atMillis, int... vertices) {
    edges.read(GRAPH, session, atMillis, vertices);
  }

  @Test
  void aStatementUsesEveryEdgeBetweenWhatItReadsOnce() {
    read(0, 9000, 3, 1, 3, 2);
    assertEquals(
        Map.of(
            new Edge(0, 1, 2), new Use(1, 9000),
            new Edge(0, 2, 3), new Use(1, 9000),
            new Edge(0, 1, 3), new Use(1, 9000)),
        edges.take());
    assertEquals(Map.of(), edges.take());
  }

  @Test
  void aSessionFollowsAnEdgeHoweverLongItTakes() {
    read(7, 1000, 1);
    read(8, 2000, 2);
    read(0, 3000, 2);
    read(7, 1_000_000_000, 2);
    read(7, 1_000_000_001, 1);
    assertEquals(Map.of(new Edge(0, 1, 2), new Use(2, 1_000_000_001)), edges.take(), "and back");
  }

  @Test
  void itCameFromTheLatestThatHasAnEdge() {
    read(7, 1, 1);
    read(7, 2, 9);
    read(7, 3, 2);
    read(7, 4, 9);
    read(7, 5, 3);
    assertEquals(
        Map.of(new Edge(0, 1, 2), new Use(1, 3), new Edge(0, 2, 3), new Use(1, 5)), edges.take());
    read(7, 6, IntStream.range(10, 10 + SessionReads.MAX_VERTICES).toArray());
    read(7, 7, 1);
    assertEquals(Map.of(), edges.take(), "too much was read since");
  }

  @Test
  void edgesAreBoundedAndTheNextTurnBeginsAfresh() {
    Pairs chain =
        new Pairs(
            IntStream.range(0, 200).mapToObj(i -> new int[] {i, i + 1}).toArray(int[][]::new));
    int[] all = IntStream.rangeClosed(0, 200).toArray();
    for (int i = 0; i < 10_000; i++) {
      edges.read(chain, 0, i, all);
    }
    int times = edges.take().get(new Edge(0, 7, 8)).times();
    assertTrue(times < 10_000, () -> "" + times);
    edges.read(chain, 0, 0, new int[] {1, 2});
    assertEquals(1, edges.take().size());
  }
}
