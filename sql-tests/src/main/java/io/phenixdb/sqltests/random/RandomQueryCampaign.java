package io.phenixdb.sqltests.random;

import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Runs random queries against PhenixDB and against its oracles: H2, ternary-logic partitioning, a
 * copy of the tables without indexes, a copy on four shards, plans that are not rewritten, and
 * parameters in place of literals. Needs H2 on the class path.
 *
 * <p>Queries come in rounds, which the processors share; each has databases of its own, in memory.
 * The same seed gives the same queries and rows.
 */
public final class RandomQueryCampaign {
  private static final int TEXTS_A_ROUND = 40;

  /** Each text is asked over this many sets of rows: planning it takes most of the time. */
  private static final int SETS_A_ROUND = 50;

  /** Rounds begun before the first is waited for, so that a slow one keeps nobody waiting. */
  private static final int ROUNDS_A_THREAD = 8;

  private static final int MOST_FINDINGS = 100;

  private final long seed;

  /** A campaign; the seed makes it repeatable. */
  public RandomQueryCampaign(long seed) {
    this.seed = seed;
  }

  /**
   * What a campaign found.
   *
   * @param queries how many were asked, over one set of rows each
   * @param compared answers that were compared with that of an oracle
   * @param refused queries that H2 does not run, or that gave too many rows
   */
  public record Outcome(long queries, long compared, long refused, List<Finding> findings) {
    public Outcome {
      findings = List.copyOf(findings);
    }

    private Outcome plus(Outcome next) {
      List<Finding> all = new ArrayList<>(findings);
      all.addAll(next.findings);
      return new Outcome(
          queries + next.queries, compared + next.compared, refused + next.refused, all);
    }
  }

  /**
   * A query with a wrong answer or an error.
   *
   * @param roundSeed the seed of its round
   * @param reduced a shorter query with the same difference
   * @param rows statements that fill the tables of {@link RandomSchema} as they were
   */
  public record Finding(
      long roundSeed, String oracle, String sql, String description, String reduced, String rows) {
    @Override
    public String toString() {
      return "%s (round seed %d): %s%n  %s%n  %s%n%s"
          .formatted(oracle, roundSeed, description, sql, reduced, rows);
    }
  }

  /** Runs at least that many queries, or fewer when there is much to report. */
  public Outcome run(long queries) throws SQLException {
    Random seeds = new Random(seed);
    int threads = Runtime.getRuntime().availableProcessors();
    Outcome total = new Outcome(0, 0, 0, List.of());
    try (ExecutorService workers = Executors.newFixedThreadPool(threads)) {
      Deque<Future<Outcome>> running = new ArrayDeque<>();
      long left = queries;
      while (total.findings.size() < MOST_FINDINGS && (left > 0 || !running.isEmpty())) {
        while (left > 0 && running.size() < ROUNDS_A_THREAD * threads) {
          int texts = (int) Math.min(TEXTS_A_ROUND, Math.ceilDiv(left, SETS_A_ROUND));
          RandomRound round = new RandomRound(seeds.nextLong());
          running.add(workers.submit(() -> round.run(texts, SETS_A_ROUND)));
          left -= (long) texts * SETS_A_ROUND;
        }
        total = total.plus(result(running.remove()));
      }
      workers.shutdownNow();
    }
    return total;
  }

  private static Outcome result(Future<Outcome> round) throws SQLException {
    try {
      return round.get();
    } catch (ExecutionException e) {
      throw new SQLException("a round of random queries broke off", e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new SQLException("the random queries were interrupted", e);
    }
  }
}
