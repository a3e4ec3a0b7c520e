package io.phenixdb.benchmarks.regress;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ComparisonTest {
  private static final Map<String, Double> KEPT = Map.of("lookup", 2.0, "insert", 4.0);

  private static BestTimes times(long calibration, long lookup, long insert) {
    return new BestTimes(
        Map.of(BestTimes.CALIBRATION, calibration, "lookup", lookup, "insert", insert));
  }

  private static Comparison compare(BestTimes... trials) throws IOException {
    Iterator<BestTimes> next = List.of(trials).iterator();
    return Comparison.of(KEPT, next::next, line -> {});
  }

  @Test
  void aMachineThatIsSlowerInAllHasLostNothing() throws IOException {
    Comparison comparison = compare(times(200, 416, 700));
    assertEquals(List.of(), comparison.losses());
    assertEquals(1, comparison.trials());
  }

  @Test
  void aSuspectThatIsFastInTheNextTrialIsNotNamed() throws IOException {
    Comparison comparison = compare(times(100, 260, 400), times(100, 201, 480));
    assertEquals(List.of(), comparison.losses());
    assertEquals(2, comparison.trials());
  }

  @Test
  void aLossInEveryTrialIsNamed() throws IOException {
    Comparison comparison =
        compare(times(100, 212, 400), times(100, 230, 400), times(100, 215, 400));
    assertEquals(List.of("lookup"), comparison.losses());
    assertTrue(String.join("\n", comparison.lines()).contains("+6.0 %  LOST"));
  }

  @Test
  void aDisturbedCalibrationInALaterTrialHidesNoLoss() throws IOException {
    assertEquals(
        List.of("lookup"),
        compare(times(100, 220, 400), times(130, 220, 400), times(100, 220, 400)).losses());
  }
}
