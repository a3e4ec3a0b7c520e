package io.phenixdb.storage.table.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.log.effects.CommitTimestamp;
import org.junit.jupiter.api.Test;

class NamedCommitsTest {
  private static long id(long millis) {
    return millis << CommitTimestamp.COUNTER_BITS | NamedCommits.NAMED;
  }

  @Test
  void theLastOnesAreKnownAndWhatIsForgottenIsNotDenied() {
    NamedCommits commits = new NamedCommits();
    commits.startAfter(id(10_000));
    int all = 100_000;
    for (int i = 1; i <= all; i++) {
      commits.add(id(10_000 + i), id(10_000 + i));
      commits.add(id(10_000 + i) + 1, id(10_000 + i)); // Nobody has asked for this one.
    }
    int known = 0;
    for (int i = 1; i <= all; i += 100) {
      if (commits.contains(id(10_000 + i))) {
        known++;
      } else {
        assertFalse(commits.covers(id(10_000 + i)), "forgotten: " + i);
      }
    }
    assertEquals(65_500, 100 * known, 100);
    assertFalse(commits.contains(id(10_000 + all) + 1));
    assertFalse(commits.covers(id(10_000 + all) + 1), "it may have been committed");
    assertTrue(commits.covers(id(10_000 + all + 1)), "it was never committed");
  }
}
