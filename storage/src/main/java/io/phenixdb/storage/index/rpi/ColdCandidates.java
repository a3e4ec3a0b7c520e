package io.phenixdb.storage.index.rpi;

import io.phenixdb.storage.index.proximity.ColdCodes;
import io.phenixdb.storage.index.vector.NearestRows;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The candidates of one search that are in the COLD tier, where ranking a row costs a whole block.
 * They wait until the leaves are scanned, and are then ranked block by block. Confined to one
 * thread.
 *
 * <ol>
 *   <li>The tree's estimate of a row is refined by its {@link ColdCodes code}, if it has one.
 *   <li>An estimate and its standard error give the probability that a row is within the bound.
 *   <li>The sum over the rows that the slack does not rule out is what a block is expected to hold.
 *   <li>A round reads the best blocks, and ranks all their candidates, also the unlikely ones.
 *   <li>The sums are too high, because far rows outnumber near ones. They are corrected by the
 *       <em>yield</em>: the share of the expected rows that the latest rounds have found.
 *   <li>The search ends when the other blocks are expected to hold few enough rows.
 * </ol>
 *
 * <p>The choice does not depend on what is cached, so a repeated search finds the same rows.
 */
final class ColdCandidates {
  /**
   * The share of the result that may be expected in unread blocks, relative to the probability with
   * which the slack rules out a single row.
   */
  private static final double MISSED_SHARE = 0.3;

  /** Rows of a block that is read anyway are ranked up to this many more standard errors. */
  static final float EXTRA_SLACK = 1;

  /** The share of the expected rows that one round reads; its blocks are fetched together. */
  private static final double ROUND_SHARE = 0.25;

  /** The rows that a table reads at once. A block of two reads may be fetched twice. */
  private static final int ROUND_ROWS = Long.SIZE;

  /** The yield starts from this many rows that were both expected and found. */
  private static final double PRIOR_ROWS = 0.5;

  private final Map<Object, Block> byIdentity = new IdentityHashMap<>();
  private final List<Block> blocks = new ArrayList<>();

  /** The rows that look nearest, by their estimates plus one standard error. */
  private final NearestRows guessed;

  private final float slack;
  private final ColdCodes.@Nullable Estimates finer;

  /** What the rounds have expected and found; each round halves the earlier figures. */
  private double expectedLately;

  private double foundLately;

  /**
   * A vector of a leaf.
   *
   * @param place of its leaf in the order of leaves
   * @param estimate of its squared distance
   * @param error the standard error of the estimate
   */
  record Candidate(long rowId, int slot, int place, float estimate, float error) {
    /** By how many standard errors it looks nearer than a bound; infinite if nothing is known. */
    private double margin(double bound) {
      double margin = (bound - estimate) / error;
      return Double.isNaN(margin) ? Double.POSITIVE_INFINITY : margin;
    }

    /** Weighs two independent estimates by the inverses of their variances. */
    private Candidate refinedBy(ColdCodes.Estimates finer) {
      float other = finer.squaredDistance(rowId);
      double otherError = finer.error(Math.max(other, error));
      double weight = (double) error * error / ((double) error * error + otherError * otherError);
      float combined = (float) (estimate + weight * (other - estimate));
      return Float.isFinite(combined) && weight > 0 && weight < 1
          ? new Candidate(rowId, slot, place, combined, (float) (otherError * Math.sqrt(weight)))
          : this;
    }
  }

  private static final class Block {
    final List<Candidate> candidates = new ArrayList<>();
    double expectedRows;
  }

  /** For a search of k rows with a {@link SearchEffort#slack}. */
  ColdCandidates(int k, float slack, ColdCodes.@Nullable Estimates finer) {
    this.finer = finer;
    this.slack = slack;
    this.guessed = new NearestRows(k);
  }

  /** Adds a row of a block, and returns whether it is among the k that look nearest. */
  boolean add(Object block, Candidate coarse) {
    Candidate candidate = finer == null ? coarse : coarse.refinedBy(finer);
    byIdentity
        .computeIfAbsent(
            block,
            _ -> {
              blocks.add(new Block());
              return blocks.getLast();
            })
        .candidates
        .add(candidate);
    double guess = (double) candidate.estimate + candidate.error;
    boolean near = Double.isFinite(guess) && guess < guessed.bound();
    if (near) {
      guessed.offer(guess, candidate.rowId);
    }
    return near;
  }

  boolean isEmpty() {
    return blocks.isEmpty();
  }

  /** Notes how many rows of the latest round are among the nearest so far. */
  void found(int rows) {
    foundLately += rows;
  }

  /** A squared distance within which k of the waiting rows probably are; infinite for fewer. */
  double guessedBound() {
    return guessed.bound();
  }

  /**
   * Moves the candidates of the next blocks to the rows that are ranked.
   *
   * @param exactBound the squared distance of the k-th row so far; infinite for fewer
   * @return false if no further block is worth reading
   */
  boolean takeRound(double exactBound, PendingRows ranked) {
    double bound = Math.min(exactBound, guessed.bound());
    double expected = expectedRows(bound);
    double yield = Math.min(1, (foundLately + PRIOR_ROWS) / (expectedLately + PRIOR_ROWS));
    double allowed =
        Double.isFinite(exactBound) ? MISSED_SHARE * normal(-slack) * guessed.limit() / yield : 0;
    if (expected <= allowed) {
      // The guess may have been too low, or its rows may be gone.
      guessed.clear();
      return bound < exactBound && takeRound(exactBound, ranked);
    }
    blocks.sort(Comparator.comparingDouble(block -> -block.expectedRows));
    double wanted = Math.min(ROUND_SHARE * expected, expected - allowed);
    double taken = 0;
    for (int i = 0; i < blocks.size() && taken < wanted; i++) {
      List<Candidate> waiting = blocks.get(i).candidates;
      waiting.removeIf(candidate -> candidate.margin(exactBound) < -slack - EXTRA_SLACK);
      if (i > 0 && ranked.count() + waiting.size() > ROUND_ROWS) {
        break;
      }
      waiting.sort(Comparator.comparingDouble(candidate -> -candidate.margin(bound)));
      List<Candidate> best = waiting.subList(0, Math.min(ROUND_ROWS, waiting.size()));
      for (Candidate candidate : best) {
        ranked.add(candidate.rowId, candidate.slot, candidate.place);
        taken += probability(candidate, bound);
      }
      best.clear();
    }
    expectedLately = expectedLately / 2 + taken;
    foundLately /= 2;
    return true;
  }

  private double expectedRows(double bound) {
    double all = 0;
    for (Block block : blocks) {
      block.expectedRows = 0;
      for (Candidate candidate : block.candidates) {
        block.expectedRows += probability(candidate, bound);
      }
      all += block.expectedRows;
    }
    return all;
  }

  private double probability(Candidate candidate, double bound) {
    double margin = candidate.margin(bound);
    return margin < -slack ? 0 : normal(margin);
  }

  /** The standard normal distribution function, to within 0.0002 (Page, 1977). */
  private static double normal(double z) {
    return 1 / (1 + Math.exp(-z * (1.5976 + 0.070566 * z * z)));
  }
}
