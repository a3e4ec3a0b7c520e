package io.phenixdb.storage.index.vector;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

class RecallEstimateTest {

  @Test
  void noSearchesMissNothing() {
    RecallEstimate estimate = RecallEstimate.of(new double[0]);
    assertEquals(1, estimate.mean());
    assertTrue(estimate.promises(1));
  }

  @Test
  void oneHalfMissedIsKnownToTheErrorOfItsMean() {
    double[] recalls = new double[101];
    Arrays.fill(recalls, 0, 50, 1);
    recalls[50] = 0.5;
    RecallEstimate estimate = RecallEstimate.of(recalls);
    assertEquals(0.5, estimate.mean(), 1e-12);
    assertEquals(0.05, estimate.standardError(), 0.001);
    assertTrue(estimate.promises(0.38));
    assertFalse(estimate.promises(0.39));
  }

  @Test
  void promisesHoldInNineOfTenSamplesEvenOfSearchesThatFindAllOrNothing() {
    Random random = new Random(11);
    int broken = 0;
    int trials = 4_000;
    for (int trial = 0; trial < trials; trial++) {
      RecallEstimate first = RecallEstimate.of(draw(random, 256));
      double promised = first.mean() - 1.645 * Math.sqrt(2) * first.standardError();
      assertTrue(first.promises(promised - 1e-9));
      broken += RecallEstimate.of(draw(random, 256)).mean() < promised ? 1 : 0;
    }
    assertTrue(broken < trials / 10, broken + " of " + trials + " promises broken");
  }

  /** Recalls of searches that find everything or, one of twenty, nothing. */
  private static double[] draw(Random random, int count) {
    double[] recalls = new double[count];
    for (int i = 0; i < count; i++) {
      recalls[i] = random.nextInt(20) == 0 ? 0 : 1;
    }
    return recalls;
  }
}
