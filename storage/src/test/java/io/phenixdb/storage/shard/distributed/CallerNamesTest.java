package io.phenixdb.storage.shard.distributed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class CallerNamesTest {
  private final AtomicInteger counter = new AtomicInteger();
  private final CallerNames names = new CallerNames(() -> "n" + counter.incrementAndGet());

  @Test
  void aCallerKeepsItsAgeUntilItCommits() {
    names.release(names.acquire("committing"), true);
    names.release(names.acquire("retrying"), false);

    String committing = names.acquire("committing").text;
    String retrying = names.acquire("retrying").text;
    Map<String, Set<String>> cycle =
        Map.of(committing, Set.of(retrying), retrying, Set.of(committing));
    assertTrue(DeadlockDetector.isVictim(committing, cycle));
    assertFalse(DeadlockDetector.isVictim(retrying, cycle));
  }

  @Test
  void overlappingTransactionsOfACallerHaveOneName() {
    CallerNames.Name open = names.acquire("caller");
    names.release(names.acquire("caller"), true);
    assertEquals(open.text, names.acquire("caller").text);
  }
}
