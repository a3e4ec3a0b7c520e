package io.phenixdb.storage.engine.read;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class TimeSpansTest {
  private static final int TIMES = 60;

  private static TimeSpans random(Random random, BitSet model) {
    List<long[]> spans = new ArrayList<>();
    for (int i = random.nextInt(8); i > 0; i--) {
      int first = random.nextInt(TIMES);
      int last = first + random.nextInt(9);
      spans.add(new long[] {first, last});
      model.set(first, last + 1);
    }
    return TimeSpans.union(spans);
  }

  @Test
  void unionsAndDifferencesHaveTheTimesThatSetsOfBitsHave() {
    for (int seed = 0; seed < 2_000; seed++) {
      Random random = new Random(seed);
      BitSet model = new BitSet();
      BitSet others = new BitSet();
      TimeSpans spans = random(random, model).without(random(random, others));
      model.andNot(others);
      assertEquals(model.isEmpty(), spans.isEmpty(), "seed " + seed);
      for (int first = 0; first < TIMES + 10; first++) {
        int last = first + random.nextInt(3);
        assertEquals(
            !model.get(first, last + 1).isEmpty(), spans.overlaps(first, last), "seed " + seed);
      }
    }
  }

  @Test
  void nothingOverflowsAtTheEndsOfTime() {
    long[] all = {Long.MIN_VALUE, Long.MAX_VALUE};
    long[] nothing = {TimeSpans.NULL, TimeSpans.NULL};
    assertArrayEquals(all, TimeSpans.union(List.of(nothing, all, nothing)).bounds());
    assertArrayEquals(
        new long[0], TimeSpans.ofBounds(all).without(TimeSpans.ofBounds(all)).bounds());
    assertArrayEquals(
        new long[] {TimeSpans.NULL, TimeSpans.NULL, 6, Long.MAX_VALUE},
        TimeSpans.ofBounds(all)
            .without(TimeSpans.ofBounds(new long[] {TimeSpans.NULL + 1, 5}))
            .bounds());
  }
}
