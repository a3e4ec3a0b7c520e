package io.phenixdb.storage.index.pgm;

import java.util.concurrent.TimeUnit;

/**
 * The rule that updates an edge's weight from its uses. Stateless.
 *
 * <ol>
 *   <li>Uses are counted. A count loses half of itself in a day, in a month, and in a year: three
 *       are kept side by side, since how fast habits change is known only afterwards.
 *   <li>Before a use is counted, each of the three says how likely it was. The one that was
 *       surprised least of late is read ({@link HalfLives}).
 *   <li>The edges of a vertex share a probability of 1: each by its count and half a use more
 *       (Krichevsky and Trofimov, 1981), so that an edge which was never used keeps a chance.
 *   <li>An edge of which the year's count has left less than a hundredth is forgotten.
 * </ol>
 *
 * <p>So a vertex that has learned nothing has equally likely edges, each use moves them, less and
 * less as there are more, and forgetting leads back.
 */
public final class LearningRule {
  /** How many counts are kept side by side. */
  public static final int HALF_LIVES = 3;

  /** The position of the slowest, by which edges are forgotten. */
  public static final int YEAR = 2;

  private static final double[] HALF_LIFE_MILLIS = {
    TimeUnit.DAYS.toMillis(1), TimeUnit.DAYS.toMillis(30), TimeUnit.DAYS.toMillis(365)
  };

  /** What every edge counts before it is used. */
  private static final double PRIOR = 0.5;

  private static final double LEAST_COUNT = 0.01;

  private LearningRule() {}

  /**
   * What is left of a count.
   *
   * @param halfLife which of the three
   * @param idleMillis since the last use; less than 0 counts as 0
   */
  public static double left(double count, int halfLife, long idleMillis) {
    return count * Math.pow(0.5, Math.max(0, idleMillis) / HALF_LIFE_MILLIS[halfLife]);
  }

  /** Whether an edge is forgotten, by what is left of the year's count. */
  public static boolean isForgotten(double yearCount) {
    return yearCount < LEAST_COUNT;
  }

  /**
   * How the edges of one vertex share its probability.
   *
   * @param counts the sum of their counts
   * @param edges how many there are, at least one
   */
  public record Shares(double counts, int edges) {
    /** The probability of an edge. */
    public double probability(double count) {
      return (count + PRIOR) / (counts + PRIOR * edges);
    }

    /** The part of the probability that use has made. */
    public double weight(double count) {
      return count / (counts + PRIOR * edges);
    }
  }
}
