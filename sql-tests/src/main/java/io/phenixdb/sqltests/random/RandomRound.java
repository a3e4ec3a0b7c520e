package io.phenixdb.sqltests.random;

import io.phenixdb.sqltests.random.RandomQueryCampaign.Finding;
import io.phenixdb.sqltests.random.RandomQueryCampaign.Outcome;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

/**
 * Random texts asked over one set of random rows after the other, so that plans are also used
 * again. Confined to one thread.
 */
final class RandomRound {
  private final long seed;
  private final List<String> distributions;
  private final Set<RandomQuery> failed = new HashSet<>();
  private final List<Finding> findings = new ArrayList<>();
  private long queries;
  private long compared;
  private long refused;

  /** A round; its seed decides queries and rows. */
  RandomRound(long seed) {
    this.seed = seed;
    this.distributions = RandomSchema.distributions(new Random(~seed));
  }

  /**
   * Runs the round.
   *
   * @param texts how many different queries
   * @param sets how many sets of rows each is asked over
   */
  Outcome run(int texts, int sets) throws SQLException {
    Random random = new Random(seed);
    try (RandomDatabases databases =
        RandomDatabases.open("random-" + Long.toHexString(seed), distributions)) {
      boolean large = random.nextInt(6) == 0;
      databases.fill(RandomRows.of(random, large)); // plans are chosen by what tables hold
      RandomQueries source = new RandomQueries(random);
      List<RandomTest> tests = new ArrayList<>(texts);
      for (int i = 0; i < texts; i++) {
        tests.add(new RandomTest(source.next(), databases, random.nextInt(4) == 0));
      }
      for (int set = 0; set < sets; set++) {
        RandomRows rows = RandomRows.of(random, large);
        databases.fill(rows);
        for (RandomTest test : tests) {
          queries++;
          if (!failed.contains(test.query())) { // once is enough
            count(test, databases, rows);
          }
        }
      }
    }
    return new Outcome(queries, compared, refused, findings);
  }

  private void count(RandomTest test, RandomDatabases databases, RandomRows rows) {
    RandomTest.Result result = test.run();
    compared += result.compared();
    refused += result.refused() ? 1 : 0;
    if (!result.differences().isEmpty()) {
      failed.add(test.query());
      RandomTest.Difference difference = result.differences().getFirst();
      RandomQuery query = test.query();
      String reduced =
          query.sql().equals(query.other())
              ? QueryReduction.reduce(query.sql(), sql -> failsToo(sql, difference, databases))
              : query.other();
      findings.add(
          new Finding(
              seed,
              difference.oracle(),
              query.sql(),
              difference.description(),
              reduced,
              String.join(";\n", distributions) + ";\n" + rows.script()));
    }
  }

  /** Whether a shorter query differs from the same oracle in the same way. */
  private static boolean failsToo(
      String sql, RandomTest.Difference difference, RandomDatabases databases) {
    try (PreparedQuestion question = new PreparedQuestion(databases.other(), sql, List.of())) {
      if (question.answer().error() != null) {
        return false;
      }
    }
    try (RandomTest test = new RandomTest(RandomQuery.of(sql), databases, false)) {
      return test.run().differences().stream().anyMatch(difference::isLike);
    }
  }
}
