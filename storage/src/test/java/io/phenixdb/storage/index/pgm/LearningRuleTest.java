package io.phenixdb.storage.index.pgm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LearningRuleTest {
  private static final long DAY = TimeUnit.DAYS.toMillis(1);

  @Test
  void eachCountLosesHalfInItsOwnTime() {
    EdgeUse use = EdgeUse.NONE.used(8, 1000);
    assertEquals(4, use.count(0, 1000 + DAY), 1e-9);
    assertEquals(4, use.count(1, 1000 + 30 * DAY), 1e-9);
    assertEquals(4, use.count(2, 1000 + 365 * DAY), 1e-9);
    assertEquals(8, use.count(0, 0), "a clock that was set back");
  }

  @Test
  void usesAddUpHoweverTheyAreGrouped() {
    EdgeUse atOnce = EdgeUse.NONE.used(3, DAY).used(2, 3 * DAY);
    EdgeUse oneByOne =
        EdgeUse.NONE.used(1, DAY).used(1, DAY).used(1, DAY).used(1, 3 * DAY).used(1, 3 * DAY);
    assertTrue(Arrays.equals(atOnce.counts(), oneByOne.counts()));
    assertEquals(2 + 3.0 / 4, atOnce.counts()[0], 1e-9);
    assertEquals(5, atOnce.times());
    assertEquals(3 * DAY, atOnce.used(1, 0).lastMillis());
  }

  @Test
  void whatWasUsedOnceIsForgottenAfterYears() {
    EdgeUse once = EdgeUse.NONE.used(1, 0);
    assertFalse(once.isForgotten(6 * 365 * DAY));
    assertTrue(once.isForgotten(7 * 365 * DAY));
    assertFalse(EdgeUse.NONE.used(100, 0).isForgotten(13 * 365 * DAY));
    assertTrue(EdgeUse.NONE.isForgotten(0));
  }

  @Test
  void theEdgesOfAVertexShareOneAndNoneGetsNothing() {
    Random random = new Random(11);
    for (int round = 0; round < 1000; round++) {
      double[] counts = new double[1 + random.nextInt(50)];
      for (int i = 0; i < counts.length; i++) {
        counts[i] = random.nextBoolean() ? 0 : random.nextDouble(-100, 100);
      }
      double[] probabilities = LearningRule.probabilities(counts);
      for (int i = 0; i < counts.length; i++) {
        assertTrue(probabilities[i] > 0);
        assertEquals(counts[i] > counts[0], probabilities[i] > probabilities[0]);
      }
      assertEquals(1, Arrays.stream(probabilities).sum(), 1e-9);
    }
    assertEquals(0.25, LearningRule.probabilities(new double[4])[0]);
  }

  @Test
  void theHalfLifeThatWasSurprisedLeastOfLateIsRead() {
    HalfLives halfLives = HalfLives.NONE;
    assertEquals(2, halfLives.best(), "nothing is known yet");
    for (int i = 0; i < 3000; i++) {
      halfLives = halfLives.told(new double[] {0.2, 0.3, 0.4});
    }
    assertEquals(2, halfLives.best());
    for (int i = 0; i < 3000; i++) {
      halfLives = halfLives.told(new double[] {0.4, 0.3, 0.2});
    }
    assertEquals(0, halfLives.best(), "habits have changed");
  }
}
