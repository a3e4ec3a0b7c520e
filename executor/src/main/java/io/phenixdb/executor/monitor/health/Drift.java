package io.phenixdb.executor.monitor.health;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How the new vectors of a column, or of one tenant in it, differ from the older ones.
 *
 * @param score how well the new rows can be told from the rest, 0 to 1
 * @param mixture why the vectors seem to come from two models, or null
 */
public record Drift(double score, @Nullable String mixture) {
  /** The result where no tenant has enough vectors. */
  static final Drift NONE = new Drift(0, null);

  /** About three standard errors of the smallest samples. */
  private static final double DRIFTED = 0.3;

  private static final double DISJOINT = 0.99;

  static Drift of(VectorColumnSample sample) {
    double score = VectorSamples.drift(sample.older(), sample.newer());
    List<float[]> both = Stream.concat(sample.older().stream(), sample.newer().stream()).toList();
    if (VectorSamples.hasTwoScales(both)) {
      return new Drift(score, "the norms of its vectors form two groups");
    }
    if (VectorSamples.hasTwoCones(both)) {
      return new Drift(score, "its vectors form two groups that are orthogonal to each other");
    }
    return new Drift(
        score, score >= DISJOINT ? "new vectors are nowhere near the older ones" : null);
  }

  /** The higher score of the two, and the first reason for a mixture. */
  Drift worse(Drift other) {
    return new Drift(Math.max(score, other.score), mixture == null ? other.mixture : mixture);
  }

  /** Whether new vectors are distributed differently from older ones. */
  public boolean drifted() {
    return score >= DRIFTED;
  }

  /** What is wrong, or null. */
  public @Nullable String warning() {
    if (mixture != null) {
      return "the column seems to mix two models: " + mixture;
    }
    return drifted() ? "new vectors are distributed differently from older ones" : null;
  }
}
