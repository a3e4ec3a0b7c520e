package io.phenixdb.executor.session;

import static org.junit.jupiter.api.Assertions.assertFalse;

import org.junit.jupiter.api.Test;

class PastStatementTest {
  @Test
  void theHistoryKeepsNoMessageThatMayQuoteASecret() {
    PastStatement failed =
        new PastStatement(
            1,
            "me",
            "ALTER USER a PASSWORD hunter2",
            0,
            0,
            "42601",
            "\"hunter2\" does not fit here",
            "hunter2");
    assertFalse(failed.toString().contains("hunter2"), failed.toString());
  }
}
