package io.phenixdb.torture.soak;

import static org.junit.jupiter.api.Assertions.assertEquals;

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
    for (int second = 0; second < 90; second++) {
      steady.add(1_000, 5, 50, 300 + second % 5 * 100, 40, 90, 150);
      degrading.add(
          1_000 - 2 * second,
          5,
          20 * second,
          300 + 2 * second,
          40 + second,
          90 + second,
          150 + second);
    }
    assertEquals(Collections.nCopies(6, true), met(steady));
    assertEquals(Collections.nCopies(6, false), met(degrading));
  }

  private static List<Boolean> met(Timeline timeline) {
    return timeline.goals(100 << 20, true).stream().map(Timeline.Goal::met).toList();
  }
}
