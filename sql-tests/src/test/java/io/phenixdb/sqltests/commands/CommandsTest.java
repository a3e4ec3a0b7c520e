package io.phenixdb.sqltests.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.phenixdb.integrations.testing.TestPostgres;
import io.phenixdb.tests.script.RealPostgres;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Generated definitions and utility statements have the results and effects that they have in
 * PostgreSQL. {@code ReachTest} runs the seeds from 0, so this test begins with others.
 *
 * <p>{@code -Dphenix.test.seed} selects the first sequence, {@code -Dphenix.test.minutes} goes on
 * with the following ones for so long, and {@code -Dphenix.test.findings} after so many findings.
 * {@code -Dphenix.test.errors=true} prints the statements that fail on both sides.
 */
@Tag("long")
class CommandsTest {
  private static final int SEQUENCES = 2;

  @Test
  void commandsAgreeWithPostgres() throws Exception {
    assumeTrue(TestPostgres.version18().isPresent(), "needs PostgreSQL 18");
    long first = Long.getLong("phenix.test.seed", 100);
    long last = first + Integer.getInteger("phenix.test.scale", 1) * SEQUENCES;
    Instant end = Instant.now().plus(Duration.ofMinutes(Long.getLong("phenix.test.minutes", 0)));
    try (RealPostgres postgres = RealPostgres.start(TestPostgres.version18().orElseThrow())) {
      Campaign campaign = new Campaign(postgres);
      long seed = first;
      while (campaign.findings().size() < Integer.getInteger("phenix.test.findings", 1)
          && (seed < last || Instant.now().isBefore(end))) {
        campaign.run(seed++);
      }
      System.out.println("Seeds " + first + " to " + (seed - 1) + ": " + campaign.counts());
      assertEquals(0, campaign.findings().size(), () -> campaign.findings().getFirst());
      int all = campaign.counts().values().stream().mapToInt(Integer::intValue).sum();
      assertTrue(campaign.judged().size() > all / 2, "most statements succeed");
    }
  }
}
