package io.phenixdb.storage.index.pgm.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.index.pgm.EdgeSource;
import io.phenixdb.storage.index.pgm.SearchGuard;
import io.phenixdb.storage.index.pgm.Seeds;
import io.phenixdb.storage.index.pgm.analytics.VertexScores;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The work of the algorithms that start from seeds, on a ring that is too large to read. */
class LocalAlgorithmsTest {
  private static final int VERTICES = 2_000_000_000;
  private static final int SEED = 1_000;

  /** The vertices whose edges were read. */
  private final List<Integer> expanded = new ArrayList<>();

  /** Edges of weight 1 to the next three vertices in a direction. */
  private EdgeSource ring(int step) {
    return (vertices, out) -> {
      for (int i = 0; i < vertices.length; i++) {
        expanded.add(vertices[i]);
        for (int distance = 1; distance <= 3; distance++) {
          out.add(i, Math.floorMod(vertices[i] + step * distance, VERTICES), 0, 0);
        }
      }
      return null;
    };
  }

  @Test
  void boundedDistancesReadOnlyTheVerticesWithinTheBound() {
    assertEquals(7, BoundedDistances.depths(ring(1), SEED, 2, SearchGuard.NONE).count());
    assertEquals(4, expanded.size());
    expanded.clear();
    assertEquals(7, BoundedDistances.weighted(ring(1), SEED, 2.5, SearchGuard.NONE).count());
    assertEquals(7, expanded.size());
  }

  @Test
  void pageRankReadsEachVertexOnceAndEndsAtTheTolerance() {
    VertexScores scores =
        PersonalizedPageRank.compute(ring(1), Seeds.of(SEED), 0.85, 1e-4, SearchGuard.NONE);
    assertEquals(expanded.size(), Set.copyOf(expanded).size());
    // After 57 hops less than the tolerance remains in total.
    assertTrue(expanded.size() <= 3 * 57, expanded.size() + " vertices");
    double missing = 1 - Arrays.stream(scores.scores()).sum();
    assertTrue(missing > 0 && missing < 1e-4 * scores.count(), "missing " + missing);
  }

  @Test
  void similarityReadsTheSeedItsNeighboursAndTheirOtherNeighbours() {
    NodeSimilarity.Options options =
        new NodeSimilarity.Options(
            NodeSimilarity.Metric.JACCARD, false, 10, Comparator.naturalOrder());
    NodeSimilarity.Result result =
        new NodeSimilarity(ring(1), ring(-1), options, SearchGuard.NONE).of(new int[] {SEED});
    assertEquals(List.of(999, 1001, 998, 1002), Arrays.stream(result.vertices()).boxed().toList());
    assertEquals(1 + 3 + 4, expanded.size());
  }

  @Test
  void aSearchWithoutEndStopsAtTheMemoryBudget() {
    SearchGuard budget =
        new SearchGuard() {
          @Override
          public void check() {}

          @Override
          public void hold(long bytes) {
            if (bytes > 100_000) {
              throw new IllegalStateException("over budget");
            }
          }
        };
    ActivationSpread.Options endless = new ActivationSpread.Options(1, 0, Integer.MAX_VALUE);
    assertThrows(
        IllegalStateException.class,
        () -> BoundedDistances.depths(ring(1), SEED, Integer.MAX_VALUE, budget));
    assertThrows(
        IllegalStateException.class, () -> BoundedDistances.weighted(ring(1), SEED, 1e9, budget));
    assertThrows(
        IllegalStateException.class,
        () -> PersonalizedPageRank.compute(ring(1), Seeds.of(SEED), 0.9999, 1e-300, budget));
    assertThrows(
        IllegalStateException.class,
        () -> ActivationSpread.compute(ring(1), Seeds.of(SEED), endless, budget));
  }
}
