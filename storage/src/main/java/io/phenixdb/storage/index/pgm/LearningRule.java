package io.phenixdb.storage.index.pgm;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/**
 * The rule that updates an edge's weight from its uses. Stateless.
 *
 * <ol>
 *   <li>Uses are counted with exponential decay. There are three counts, with half-lives of a day,
 *       a month and a year, since the best one is known only afterwards.
 *   <li>Each count predicts a use before it is added. The one with the best recent predictions is
 *       read ({@link HalfLives}).
 *   <li>The probability of an edge among those of its vertex is proportional to its count plus one
 *       half (Krichevsky and Trofimov, 1981), so an unused edge keeps a chance. Negative feedback
 *       can take a count below 0, which divides that half.
 *   <li>An edge is forgotten when its count with the half-life of a year decays below 0.01.
 * </ol>
 *
 * <p>The distribution starts uniform, and decays towards uniform without uses.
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
    return count == 0 || idleMillis <= 0
        ? count
        : count * Math.pow(0.5, idleMillis / HALF_LIFE_MILLIS[halfLife]);
  }

  /** Whether an edge is forgotten, by what is left of the year's count. */
  public static boolean isForgotten(double yearCount) {
    return Math.abs(yearCount) < LEAST_COUNT;
  }

  /** The positive number to which the probability of an edge with a count is proportional. */
  public static double strength(double count) {
    return count >= 0 ? count + PRIOR : PRIOR / (1 - count);
  }

  /** The probabilities of the edges of one vertex, from their counts. */
  public static double[] probabilities(double[] counts) {
    double total = Arrays.stream(counts).map(LearningRule::strength).sum();
    return Arrays.stream(counts).map(count -> strength(count) / total).toArray();
  }
}
