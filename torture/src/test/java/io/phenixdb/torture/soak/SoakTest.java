package io.phenixdb.torture.soak;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.torture.campaign.Tally;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A short soak has no wrong answer or error, and the goals are judged on given samples. */
class SoakTest {
  @Test
  @Tag("long")
  void allTasksRunTogether(@TempDir Path folder) throws Exception {
    Tally tally =
        new Soak(
                new Soak.Options(Duration.ofSeconds(3), 400, 0, false, 1),
                folder,
                new PrintWriter(Writer.nullWriter()))
            .run();
    assertEquals(List.of(), tally.failures());
    assertEquals(11, tally.counts().size(), tally.counts().toString());
  }

  @Test
  void aSteadyRunMeetsAllGoalsAndADegradingOneNone() {
    Timeline steady = new Timeline();
    Timeline degrading = new Timeline();
    for (int minute = 0; minute < 90; minute++) {
      steady.add(60, 1_000, 5, 50, 300 + minute % 5 * 100, 40, 90, 150);
      degrading.add(
          60,
          1_000 - 2 * minute,
          5,
          20 * minute,
          300 + 2 * minute,
          40 + minute,
          90 + minute,
          150 + minute);
    }
    assertEquals(Collections.nCopies(6, true), met(steady));
    assertEquals(Collections.nCopies(6, false), met(degrading));
  }

  @Test
  void neitherTheWarmUpNorRareSamplesHideASlowdown() {
    Timeline run = new Timeline();
    for (int minute = 0; minute < 28; minute++) {
      run.add(60, minute < 10 ? 100 : 1_000, 5, 50, 300, 40, 90, 150);
    }
    run.add(120, 250, 5, 50, 300, 40, 90, 150);
    assertEquals(
        new Timeline.Goal(false, "the final rate is 85 % of the early one"),
        run.goals(100 << 20, true).getFirst());
  }

  @Test
  void plotsOfALongRunKeepASingleStall() {
    Timeline run = new Timeline();
    for (int second = 0; second < 5_400; second++) {
      run.add(1, 1_000, 5, second == 2_000 ? 987 : 50, 300, 40, 90, 150);
    }
    assertTrue(run.svg().contains(">987<"));
    assertTrue(run.svg().contains(">90 min<"));
  }

  private static List<Boolean> met(Timeline timeline) {
    return timeline.goals(100 << 20, true).stream().map(Timeline.Goal::met).toList();
  }
}
