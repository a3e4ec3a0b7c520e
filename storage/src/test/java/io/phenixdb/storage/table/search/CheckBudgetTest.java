package io.phenixdb.storage.table.search;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CheckBudgetTest {
  private static final long SECOND = 1_000_000_000;

  private long now = -5 * SECOND;

  @ParameterizedTest
  @CsvSource({"FIRST_SAMPLE, 0.05", "ROUTINE, 0.005"})
  void checksTakeTheirShareAndThatOfFiveIdleMinutes(CheckBudget.Share share, double fraction) {
    CheckBudget budget = new CheckBudget(() -> now, () -> now);
    now += 1000 * SECOND;
    long start = now;
    int tenths = 0;
    while (now < start + 1000 * SECOND) {
      tenths += budget.run(share, () -> now += SECOND / 10) ? 1 : 0;
      now += SECOND / 10;
    }
    assertEquals((300 + 1000) * fraction, tenths / 10.0, 0.2);
  }
}
