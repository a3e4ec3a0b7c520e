package io.phenixdb.sqltests.judge;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.phenixdb.integrations.testing.TestPostgres;
import java.time.Duration;
import java.time.Instant;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Generated statements have the answers of the reference evaluator and of PostgreSQL.
 *
 * <p>{@code -Dphenix.test.seed} selects the first schema of the long test, and {@code
 * -Dphenix.test.minutes} goes on with the following ones for so long.
 */
class GeneratedStatementsTest {
  private static final int SCHEMAS = 10;

  @Test
  void theEngineAgreesWithTheReference() {
    Report report = new Report();
    new Search(report, Search.USUAL_REPLAYS).run(Setup.of(2, null), 2);
    check(report);
  }

  @Test
  @Tag("long")
  @Tag("required")
  void theEngineAndPostgresAgreeWithTheReference() throws Exception {
    search(SCHEMAS, UnaryOperator.identity());
  }

  @Test
  @Tag("long")
  void automaticIndexesChangeNoAnswer() throws Exception {
    Report report = search(SCHEMAS / 2, Setup::withTuner);
    assertTrue(report.count(Report.DECISIONS, "trying") > 0, "the tuner has built indexes");
  }

  private static Report search(int schemas, UnaryOperator<Setup> setup) throws Exception {
    assumeTrue(TestPostgres.version18().isPresent(), "needs PostgreSQL 18 with pgvector");
    long first = Long.getLong("phenix.test.seed", 1);
    Instant end = Instant.now().plus(Duration.ofMinutes(Long.getLong("phenix.test.minutes", 0)));
    Report report = new Report();
    try (TestPostgres server = TestPostgres.start(TestPostgres.version18().orElseThrow())) {
      String url = server.createDatabase("generated");
      Search search = new Search(report, Search.USUAL_REPLAYS);
      for (long seed = first;
          report.findings().isEmpty()
              && (seed < first + schemasFor(report, schemas) || Instant.now().isBefore(end));
          seed++) {
        search.run(setup.apply(Setup.of(seed, url)), seed);
      }
    }
    check(report);
    assertTrue(
        report.count(Report.VERDICTS, Report.CONFIRMED)
            > 0.7 * report.count(Report.STATEMENTS, Report.QUERIES),
        "PostgreSQL judges most statements");
    return report;
  }

  /** A few schemas can have nearly empty tables by chance, so such a search continues. */
  private static int schemasFor(Report report, int usual) {
    long queries = report.count(Report.STATEMENTS, Report.QUERIES);
    return report.count(Report.STATEMENTS, Report.WITH_ROWS) > queries / 2 ? usual : 3 * usual;
  }

  private static void check(Report report) {
    System.out.println(report);
    assertEquals("", String.join("\n", report.findings()));
    long queries = report.count(Report.STATEMENTS, Report.QUERIES);
    assertTrue(
        report.count(Report.STATEMENTS, Report.WITH_ROWS) > queries / 2,
        "most queries return rows");
    // Each query runs in two ways.
    assertTrue(
        report.count(Report.VERDICTS, Report.RIGHT) > 1.8 * queries,
        "the reference judges most runs");
  }
}
