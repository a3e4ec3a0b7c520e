package io.phenixdb.storage.index.pgm.analytics;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.pgm.SearchGuard;
import io.phenixdb.storage.index.pgm.dense.DenseGraph;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Every algorithm ends when it is told to, says how far it is, and does not depend on threads. */
@Tag("long")
class LongRunTest {
  private static final int VERTICES = 2_100;

  private enum Algorithm {
    BFS(graph -> asDoubles(Distances.depths(graph, 0))),
    SSSP(graph -> Distances.weighted(graph, weights(graph), 0)),
    WCC(graph -> asDoubles(Components.weak(graph))),
    SCC(graph -> asDoubles(Components.strong(graph))),
    CDLP(graph -> asDoubles(LabelPropagation.labels(graph, 4))),
    LCC(Clustering::coefficients),
    TRIANGLES(graph -> Arrays.stream(Clustering.triangles(graph)).asDoubleStream().toArray()),
    BETWEENNESS(Centrality::betweenness),
    CLOSENESS(Centrality::closeness),
    KCORE(graph -> asDoubles(Cores.numbers(graph))),
    LOUVAIN(graph -> asDoubles(Louvain.communities(graph, weights(graph), 1))),
    PAGERANK(graph -> PageRank.compute(graph, 0.85, 100, 1e-10).scores()),
    NODE2VEC(graph -> {
      float[] vectors = Node2Vec.vectors(graph, new Node2Vec.Options(2, 1, 5, 2, 1, 1, 42));
      double[] doubles = new double[vectors.length];
      Arrays.setAll(doubles, i -> vectors[i]);
      return doubles;
    });

    final Function<DenseGraph, double[]> run;

    Algorithm(Function<DenseGraph, double[]> run) {
      this.run = run;
    }

    private static double[] asDoubles(int[] values) {
      return Arrays.stream(values).asDoubleStream().toArray();
    }

    private static double[] weights(DenseGraph graph) {
      double[] weights = new double[graph.edgeCount()];
      Arrays.setAll(weights, edge -> 1 + edge % 7);
      return weights;
    }
  }

  private static DenseGraph graph() {
    TestGraph graph = TestGraph.random(VERTICES, VERTICES * 64, new SplittableRandom(1));
    return graph.directed();
  }

  @ParameterizedTest
  @EnumSource
  void severalThreadsFindWhatOneFinds(Algorithm algorithm) {
    DenseGraph graph = graph().sharedWith(SearchGuard.NONE);
    Watch watch = new Watch(Long.MAX_VALUE);
    assertArrayEquals(
        algorithm.run.apply(graph), algorithm.run.apply(graph.sharedWith(watch)), algorithm.name());
    assertTrue(watch.told.get() > 0, "progress");
  }

  @ParameterizedTest
  @EnumSource
  void everyOneStopsWhenItIsAsked(Algorithm algorithm) {
    Watch counting = new Watch(Long.MAX_VALUE);
    var unused = algorithm.run.apply(graph().sharedWith(counting));
    long checks = counting.checks.get();
    assertTrue(checks >= 3, algorithm + " asks " + checks + " times");
    for (long most : new long[] {0, checks / 2, checks - 1}) {
      DatabaseException failure =
          assertThrows(
              DatabaseException.class,
              () -> algorithm.run.apply(graph().sharedWith(new Watch(most))));
      assertEquals(SqlState.QUERY_CANCELED, failure.state());
    }
  }
}
