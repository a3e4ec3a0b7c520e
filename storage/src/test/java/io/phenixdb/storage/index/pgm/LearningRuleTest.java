package io.phenixdb.storage.index.pgm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.index.pgm.LearningRule.Shares;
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
        counts[i] = random.nextBoolean() ? 0 : 100 * random.nextDouble();
      }
      Shares shares = new Shares(Arrays.stream(counts).sum(), counts.length);
      double sum = 0;
      for (double count : counts) {
        double probability = shares.probability(count);
        assertTrue(probability > 0);
        assertTrue(count == 0 || probability > shares.probability(0));
        assertEquals(probability, shares.weight(count) + shares.probability(0), 1e-9);
        sum += probability;
      }
      assertEquals(1, sum, 1e-9);
    }
    assertEquals(0.25, new Shares(0, 4).probability(0));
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
