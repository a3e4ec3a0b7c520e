package io.phenixdb.benchmarks.forecast;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class NabScoreTest {
  private static NabScore score(Integer... alarms) {
    return NabScore.of(4032, List.of(new NabScore.Rows(2000, 2402)), List.of(alarms));
  }

  @Test
  void noAlarmIsWorthNothingAndOneAtTheStartEverything() {
    assertEquals(0, score().normalized());
    assertEquals(100, score(2000, 2100).normalized());
  }

  /** NAB's results for Numenta's and Twitter's detectors on ec2_network_in_257a54. */
  @Test
  void anAlarmInTheMiddleOfAWindowScoresWhatNabHasPublished() {
    assertEquals(0.8606718242697022, score(2201).raw(), 1e-12);
    assertEquals(0.75067182427, score(1000, 2201).raw(), 1e-10);
  }

  @Test
  void falseAlarmsAreFreeAtTheBeginningAndCheapBehindAWindow() {
    assertEquals(new NabScore(-1, 1, 0, 0), score(603));
    assertEquals(new NabScore(-1.11, 1, 0, 1), score(604));
    assertEquals(-1 - 0.11 * 0.98661, score(2804).raw(), 1e-6);
  }
}
