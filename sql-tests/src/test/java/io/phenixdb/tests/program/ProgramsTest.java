package io.phenixdb.tests.program;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.phenixdb.integrations.testing.TestPostgres;
import io.phenixdb.tests.script.Databases;
import io.phenixdb.tests.script.RealPostgres;
import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Generated programs have the results and effects that they have in PostgreSQL.
 *
 * <p>{@code -Dphenix.test.seed} selects the first program, {@code -Dphenix.test.minutes} goes on
 * with the following ones for so long, and {@code -Dphenix.test.findings} after so many findings.
 */
@Tag("long")
@Tag("required")
public class ProgramsTest {
  private static final int PROGRAMS = 10;

  /** Each way to reach the database gets other programs. */
  private static final long WAYS_APART = 1_000_000_000;

  @Test
  void embedded() throws Exception {
    check(Databases.Way.EMBEDDED);
  }

  @Test
  void throughTheThinDriver() throws Exception {
    check(Databases.Way.REMOTE);
  }

  @Test
  void withShards() throws Exception {
    check(Databases.Way.SHARDED);
  }

  /** Runs one program, and returns the statements that succeeded as in PostgreSQL. */
  public static List<String> judged(long seed, Connection postgres) throws Exception {
    Campaign campaign = new Campaign(postgres);
    campaign.run(seed, Databases.Way.EMBEDDED);
    assertEquals(List.of(), campaign.findings);
    return campaign.judged;
  }

  private static void check(Databases.Way way) throws Exception {
    assumeTrue(TestPostgres.version18().isPresent(), "needs PostgreSQL 18");
    long first = Long.getLong("phenix.test.seed", 1) + WAYS_APART * way.ordinal();
    Instant end = Instant.now().plus(Duration.ofMinutes(Long.getLong("phenix.test.minutes", 0)));
    try (RealPostgres postgres = RealPostgres.start(TestPostgres.version18().orElseThrow());
        Connection peer = postgres.connectToNewDatabase()) {
      Campaign campaign = new Campaign(peer);
      for (long seed = first;
          campaign.findings.size() < Integer.getInteger("phenix.test.findings", 1)
              && (seed < first + PROGRAMS || Instant.now().isBefore(end));
          seed++) {
        campaign.run(seed, way);
      }
      Map<String, Integer> counts = campaign.counts;
      System.out.println(way + " from seed " + first + ": " + counts);
      assertEquals(0, campaign.findings.size(), () -> campaign.findings.getFirst());
      assertTrue(
          counts.getOrDefault("succeeded", 0) > 30 * counts.getOrDefault("programs", 0),
          "most statements succeed and are judged");
    }
  }
}
