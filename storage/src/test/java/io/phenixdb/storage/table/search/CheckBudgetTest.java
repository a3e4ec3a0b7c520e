package io.phenixdb.storage.table.search;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class CheckBudgetTest {
  private static final long SECOND = 1_000_000_000;

  private long now = -5 * SECOND;

  @Test
  void checksTakeHalfAPercentAfterTheSavedTime() {
    CheckBudget budget = new CheckBudget(() -> now);
    now += 1000 * SECOND;
    long start = now;
    int tenths = 0;
    while (now < start + 1000 * SECOND) {
      tenths += budget.run(() -> now += SECOND / 10) ? 1 : 0;
      now += SECOND / 10;
    }
    assertEquals(3 + 5, tenths / 10.0, 0.2);
  }
}
