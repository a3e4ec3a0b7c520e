package io.phenixdb.storage.table.search;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.storage.index.vector.MeasuredRecall;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RecallWindowTest {
  private static final RecallWindow.Kind PLAIN = new RecallWindow.Kind(95, false);

  private final RecallWindow window = new RecallWindow();

  /** Searches whose recall is a given one below a level, and 1 from there on. */
  private void add(int count, int k, double recall, int level) {
    for (int i = 0; i < count; i++) {
      window.add(
          PLAIN,
          k,
          IntStream.range(0, RecallWindow.LEVELS)
              .mapToObj(each -> each < level ? recall : 1.0)
              .toList());
    }
  }

  @Test
  void aFewMissesChangeNothing() {
    add(10, 10, 0.5, 3);
    assertEquals(Map.of(), window.widenings());
    assertEquals(new MeasuredRecall(0.5, 10), window.recall(95, _ -> 1));
    assertEquals(MeasuredRecall.NONE, window.recall(99, _ -> 1));
  }

  @Test
  void onlyManySearchesLowerTheFirstWidening() {
    add(100, 10, 1, 0);
    assertEquals(Map.of(PLAIN, RecallWindow.FIRST_WIDENING), window.widenings());
    add(100, 10, 1, 0);
    assertEquals(Map.of(PLAIN, 1), window.widenings());
  }

  @Test
  void theLimitThatNeedsMostDecidesAlthoughItIsRare() {
    add(900, 10, 0.5, 1);
    add(30, 100, 0.5, 3);
    assertEquals(Map.of(PLAIN, 8), window.widenings());
    assertEquals(new MeasuredRecall(1, 930), window.recall(95, _ -> 8));
  }

  @Test
  void theWideningFallsWhenSearchesBecomeEasy() {
    add(30, 10, 0.5, 3);
    assertEquals(Map.of(PLAIN, 8), window.widenings());
    add(RecallWindow.CAPACITY, 10, 0.99, 3);
    assertEquals(Map.of(PLAIN, 1), window.widenings());
  }

  @Test
  void aTargetThatNoLevelReachesCostsNothing() {
    add(300, 10, 0.5, RecallWindow.LEVELS);
    assertEquals(Map.of(PLAIN, 1), window.widenings());
  }
}
