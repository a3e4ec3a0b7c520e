package io.phenixdb.storage.index.rpi;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class CalibrationTest {
  private final Calibration measured =
      new Calibration(
          1_000,
          new int[][] {{4, 16}, {8, 32}, {16, 64}, {64, 256}},
          new float[] {1.2f, 1.2f, 1.2f, 1.8f},
          new double[] {0.82, 0.92, 0.96, 0.992});

  @Test
  void measuredAccuraciesHaveTheirOwnEffort() {
    assertEquals(new SearchEffort(16, 64, 1.2f), measured.effort(95, 10, 1_000));
    assertEquals(new SearchEffort(64, 64, 1.8f), measured.effort(99, 10, 1_000));
    assertEquals(4, measured.effort(1, 10, 1_000).leaves());
    assertEquals(0.96, measured.recall(95));
    assertEquals(0.82, measured.recall(50));
  }

  @Test
  void othersLieInBetween() {
    SearchEffort before = measured.effort(80, 10, 1_000);
    for (int accuracy = 81; accuracy <= 99; accuracy++) {
      SearchEffort effort = measured.effort(accuracy, 10, 1_000);
      assertTrue(effort.leaves() >= before.leaves(), "leaves for " + accuracy);
      assertTrue(effort.slack() >= before.slack(), "slack for " + accuracy);
      assertTrue(measured.recall(accuracy) > measured.recall(accuracy - 1));
      before = effort;
    }
    // A third of the way from 5 to 1 percent missed, by their logarithms.
    assertEquals(25, measured.effort(97, 10, 1_000).leaves());
  }
}
