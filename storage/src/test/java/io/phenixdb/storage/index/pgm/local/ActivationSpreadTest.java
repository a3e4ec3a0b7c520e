package io.phenixdb.storage.index.pgm.local;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.pgm.EdgeFilter;
import io.phenixdb.storage.index.pgm.EdgeFilter.Direction;
import io.phenixdb.storage.index.pgm.EdgeSource;
import io.phenixdb.storage.index.pgm.GraphTopology;
import io.phenixdb.storage.index.pgm.ListGraph;
import io.phenixdb.storage.index.pgm.SearchGuard;
import io.phenixdb.storage.index.pgm.Seeds;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class ActivationSpreadTest {
  private static final EdgeFilter OUT = EdgeFilter.of(Direction.OUT, 0);
  private static final EdgeFilter ANY = EdgeFilter.of(Direction.ANY, 0);

  private static ActivationSpread.Result compute(
      GraphTopology graph,
      EdgeFilter filter,
      Seeds seeds,
      double decay,
      double threshold,
      int maxHops) {
    return ActivationSpread.compute(
        EdgeSource.of(graph, filter),
        seeds,
        new ActivationSpread.Options(decay, threshold, maxHops),
        SearchGuard.NONE);
  }

  @Test
  void aSeedBeginsWithItsGreatestStrength() {
    Seeds seeds = Seeds.of(new int[] {7, 2, 7}, new double[] {0.25, 3, 0.5});
    assertArrayEquals(new int[] {2, 7}, seeds.vertices());
    assertArrayEquals(new double[] {3, 0.5}, seeds.strengths());
  }

  @Test
  void resultsAreInOrderOfActivationAndThenOfIds() {
    for (long seed = 0; seed < 200; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      int vertices = 1 + random.nextInt(60);
      ListGraph graph = new ListGraph(vertices);
      for (int i = random.nextInt(vertices * 4); i > 0; i--) {
        graph.edge(random.nextInt(vertices), random.nextInt(vertices));
      }
      int[] chosen = random.ints(1 + random.nextInt(3), 0, vertices).toArray();
      Seeds seeds = Seeds.of(chosen, random.doubles(chosen.length, 0, 2).toArray());
      ActivationSpread.Result result =
          compute(
              graph, random.nextBoolean() ? OUT : ANY, seeds, 0.9, random.nextDouble() * 0.1, 6);
      for (int i = 1; i < result.vertices().length; i++) {
        boolean ordered =
            result.activations()[i - 1] > result.activations()[i]
                || (result.activations()[i - 1] == result.activations()[i]
                    && result.vertices()[i - 1] < result.vertices()[i]);
        assertTrue(ordered, "seed " + seed);
      }
    }
  }

  @Test
  void activationIsSharedAmongTheEdgesAndDecaysWithEachHop() {
    ListGraph graph = new ListGraph(5).edge(0, 1).edge(0, 2).edge(1, 3).edge(3, 4);
    ActivationSpread.Result result = compute(graph, OUT, Seeds.of(0), 0.5, 0.01, 10);
    assertResult(
        result,
        new int[] {0, 1, 2, 3, 4},
        new double[] {1, 0.25, 0.25, 0.125, 0.0625},
        new int[] {0, 1, 1, 2, 3});
  }

  @Test
  void vertexFiresOnceAndStillReceives() {
    ListGraph graph = new ListGraph(2).edge(0, 1);
    ActivationSpread.Result result = compute(graph, ANY, Seeds.of(0), 0.5, 0.01, 10);
    assertResult(result, new int[] {0, 1}, new double[] {1.25, 0.5}, new int[] {0, 1});
  }

  @Test
  void belowTheThresholdNothingFiresOrIsReported() {
    ListGraph graph = new ListGraph(4).edge(0, 1).edge(1, 2).edge(2, 3);
    ActivationSpread.Result result = compute(graph, OUT, Seeds.of(0), 0.5, 0.3, 10);
    assertResult(result, new int[] {0, 1}, new double[] {1, 0.5}, new int[] {0, 1});
  }

  @Test
  void activationThatArrivesInPartsAddsUp() {
    ListGraph graph = new ListGraph(5).edge(0, 1).edge(0, 2).edge(1, 3).edge(2, 3).edge(3, 4);
    ActivationSpread.Result result = compute(graph, OUT, Seeds.of(0), 1, 0.5, 3);
    assertResult(
        result,
        new int[] {0, 3, 4, 1, 2},
        new double[] {1, 1, 1, 0.5, 0.5},
        new int[] {0, 2, 3, 1, 1});
  }

  @Test
  void maxHopsEndsTheRun() {
    ListGraph graph = new ListGraph(3).edge(0, 1).edge(1, 2);
    assertEquals(2, compute(graph, OUT, Seeds.of(0), 0.5, 0, 1).vertices().length);
    assertEquals(1, compute(graph, OUT, Seeds.of(0, 0), 0.5, 0, 0).vertices().length);
  }

  @Test
  void aCancelledRunEnds() {
    boolean[] cancelled = {false};
    SearchGuard guard =
        new SearchGuard() {
          @Override
          public void check() {
            if (cancelled[0]) {
              throw new DatabaseException(SqlState.QUERY_CANCELED, "cancelled");
            }
          }

          @Override
          public void hold(long bytes) {}
        };
    EdgeSource edges = EdgeSource.of(new ListGraph(2).edge(0, 1), OUT);
    ActivationSpread.Options options = new ActivationSpread.Options(0.5, 0, 1);
    assertEquals(2, ActivationSpread.compute(edges, Seeds.of(0), options, guard).vertices().length);
    cancelled[0] = true;
    DatabaseException error =
        assertThrows(
            DatabaseException.class,
            () -> ActivationSpread.compute(edges, Seeds.of(0), options, guard));
    assertEquals(SqlState.QUERY_CANCELED, error.state());
  }

  @Test
  void badArgumentsAreRefused() {
    ListGraph graph = new ListGraph(1);
    for (double decay : new double[] {0, -1, 1.1, Double.NaN}) {
      DatabaseException error =
          assertThrows(
              DatabaseException.class, () -> compute(graph, OUT, Seeds.of(0), decay, 0.1, 1));
      assertEquals(SqlState.INVALID_ARGUMENT, error.state());
    }
  }

  private static void assertResult(
      ActivationSpread.Result result, int[] vertices, double[] activations, int[] hops) {
    assertArrayEquals(vertices, result.vertices());
    assertArrayEquals(activations, result.activations(), 1e-12);
    assertArrayEquals(hops, result.hops());
  }
}
