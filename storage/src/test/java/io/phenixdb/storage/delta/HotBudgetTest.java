package io.phenixdb.storage.delta;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class HotBudgetTest {
  private static final long MEGABYTE = 1 << 20;

  private final HotBudget budget = new HotBudget(16 * MEGABYTE);
  private final List<String> calls = new ArrayList<>();

  /** Whoever waited while another thread froze the delta need not do it again. */
  @Test
  void aCommitOfManyRowsFreezesInTheBackgroundUntilTheDeltaIsTooLarge() {
    budget.onOverflow(
        due -> {
          calls.add("due " + due.getAsBoolean());
          budget.addDelta(-9 * MEGABYTE);
          calls.add("due " + due.getAsBoolean());
        },
        () -> calls.add("soon"));
    budget.addDelta(3 * MEGABYTE);
    budget.makeRoom(0);
    assertEquals(List.of(), calls);
    budget.addDelta(2 * MEGABYTE);
    budget.makeRoom(0);
    assertEquals(List.of("soon"), calls);
    budget.addDelta(4 * MEGABYTE);
    budget.makeRoom(0);
    assertEquals(List.of("soon", "due true", "due false"), calls);
    assertEquals(0, budget.usedBytes());
  }

  @Test
  void theShardsOfADatabaseShareOneLimitForKeys() {
    HotShare share = new HotShare();
    HotBudget first = new HotBudget(4_000, share);
    HotBudget second = new HotBudget(4_000, share.sibling());
    new HotBudget(4_000, share.ofAnotherDatabase()).addKeys(900);
    assertEquals(1_000, first.keyLimitBytes());
    second.addKeys(300);
    assertEquals(700, first.keyLimitBytes());
    second.addKeys(600);
    assertEquals(500, first.keyLimitBytes());
    first.addKeys(500);
    assertEquals(500, second.keyLimitBytes());
  }
}
