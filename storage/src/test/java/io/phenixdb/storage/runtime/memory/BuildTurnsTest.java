package io.phenixdb.storage.runtime.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;

class BuildTurnsTest {
  private static final long MANY = 1_000_000;
  private static final Runnable GIVES_UP =
      () -> {
        throw new IllegalStateException("it had to wait");
      };

  private final BuildTurns turns = new BuildTurns(1);

  @Test
  void aLargeBuildWaitsForAnotherAndASmallOneDoesNot() {
    int small =
        turns.call(
            MANY,
            GIVES_UP,
            () -> {
              assertThrows(IllegalStateException.class, () -> turns.call(MANY, GIVES_UP, () -> 0));
              return turns.call(10, GIVES_UP, () -> 1);
            });
    assertEquals(1, small);
    assertEquals(2, turns.call(MANY, GIVES_UP, () -> 2), "one that gave up has left the line");
  }

  @Test
  void aBuildThatFailsGivesItsTurnBack() {
    assertThrows(
        NumberFormatException.class, () -> turns.call(MANY, GIVES_UP, () -> Long.parseLong("x")));
    assertEquals(2, turns.call(MANY, GIVES_UP, () -> 2));
  }
}
