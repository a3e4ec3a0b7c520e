package io.phenixdb.storage.index.pgm.local;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.pgm.EdgeSource;
import io.phenixdb.storage.index.pgm.RadixOrder;
import io.phenixdb.storage.index.pgm.SearchGuard;
import io.phenixdb.storage.index.pgm.Seeds;
import io.phenixdb.storage.index.pgm.analytics.VertexScores;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Personalized PageRank by local push (Andersen, Chung and Lang, 2006). A random walk follows an
 * edge with probability d, chosen by weight, and otherwise restarts at a seed, chosen by strength.
 * It also restarts at a vertex without edges. A score is the share of time spent at a vertex.
 *
 * <ol>
 *   <li>The seeds share a residual of 1.
 *   <li>In each round, every vertex whose residual has reached the tolerance adds 1 - d of it to
 *       its score, and pushes the rest to the residuals of its neighbours. The seeds push in the
 *       first round in any case.
 *   <li>At the end each vertex adds 1 - d of its remaining residual to its score.
 * </ol>
 *
 * <p>Scores are lower bounds. Together they lack 1 minus their sum, which is less than the
 * tolerance for each result. At most 1 / ((1 - d) * tolerance) vertices besides the seeds push,
 * whatever the size of the graph. Unlike in the paper, the tolerance is not scaled by the degree,
 * which is unknown until the edges are read.
 */
public final class PersonalizedPageRank {
  private final MetVertices met = new MetVertices();
  private final Neighborhood edges;
  private final double damping;
  private final double tolerance;
  private final SearchGuard guard;
  private double[] scores = {};
  private double[] residuals = {};

  private PersonalizedPageRank(
      EdgeSource source, double damping, double tolerance, SearchGuard guard) {
    this.edges = new Neighborhood(met, source, Double::sum);
    this.damping = damping;
    this.tolerance = tolerance;
    this.guard = guard;
  }

  /**
   * The vertices with a score above 0, in descending order of their scores.
   *
   * @param seeds visible vertices
   * @param damping at least 0 and below 1
   * @param tolerance above 0
   */
  public static VertexScores compute(
      EdgeSource source, Seeds seeds, double damping, double tolerance, SearchGuard guard) {
    if (!(damping >= 0 && damping < 1) || !(tolerance >= Double.MIN_NORMAL)) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT,
          "personalized PageRank needs a damping below 1 and a tolerance above 0, not %s and %s"
              .formatted(damping, tolerance));
    }
    return new PersonalizedPageRank(source, damping, tolerance, guard).run(seeds);
  }

  private VertexScores run(Seeds seeds) {
    double[] restarts = shares(seeds.strengths());
    int[] active = Arrays.stream(seeds.vertices()).map(met::number).toArray();
    residuals = restarts.clone();
    for (long round = 1; active.length > 0; round++) {
      push(active, restarts);
      guard.check();
      guard.progress(round, -1);
      active = IntStream.range(0, met.count()).filter(i -> residuals[i] >= tolerance).toArray();
    }
    return result();
  }

  /** Strengths as parts of their sum, which may itself be too large for a double. */
  private static double[] shares(double[] strengths) {
    double greatest = Arrays.stream(strengths).max().orElse(0);
    if (greatest == 0) {
      return strengths;
    }
    double sum = Arrays.stream(strengths).map(strength -> strength / greatest).sum();
    return Arrays.stream(strengths).map(strength -> strength / greatest / sum).toArray();
  }

  /** One round. The seeds have the first numbers. */
  private void push(int[] active, double[] restarts) {
    edges.load(active, active.length, this::account);
    scores = met.fitted(scores);
    residuals = met.fitted(residuals);
    double[] amounts = new double[active.length];
    for (int i = 0; i < active.length; i++) {
      scores[active[i]] += (1 - damping) * residuals[active[i]];
      amounts[i] = damping * residuals[active[i]];
      residuals[active[i]] = 0;
    }
    double dangling = 0;
    for (int i = 0; i < active.length; i++) {
      double total = edges.totalWeight(active[i]);
      if (total == 0) {
        dangling += amounts[i];
        continue;
      }
      for (int edge = edges.start(active[i]); edge < edges.end(active[i]); edge++) {
        residuals[edges.target(edge)] += amounts[i] * (edges.weight(edge) / total);
      }
    }
    for (int seed = 0; seed < restarts.length; seed++) {
      residuals[seed] += dangling * restarts[seed];
    }
  }

  private void account() {
    guard.check();
    guard.hold(edges.memoryBytes());
  }

  private VertexScores result() {
    int[] vertices = met.toArray();
    for (int i = 0; i < vertices.length; i++) {
      scores[i] += (1 - damping) * residuals[i];
    }
    int[] reached = IntStream.range(0, vertices.length).filter(i -> scores[i] > 0).toArray();
    int[] order = RadixOrder.byDescendingScore(vertices, scores, reached);
    return new VertexScores(
        Arrays.stream(order).map(i -> vertices[i]).toArray(),
        Arrays.stream(order).mapToDouble(i -> scores[i]).toArray(),
        order.length);
  }
}
