package io.phenixdb.storage.index.pgm.local;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.pgm.EdgeSource;
import io.phenixdb.storage.index.pgm.Expansion;
import io.phenixdb.storage.index.pgm.RadixOrder;
import io.phenixdb.storage.index.pgm.SearchGuard;
import io.phenixdb.storage.index.pgm.Seeds;
import java.util.Arrays;
import java.util.BitSet;

/**
 * Spreading activation (Collins and Loftus, 1975). The seeds start with their strengths. A vertex
 * that fires distributes {@code activation * decay} over its edges in proportion to their weights.
 *
 * <ol>
 *   <li>In each hop the vertices of the frontier fire, in order of their ids.
 *   <li>A vertex accumulates activation even after it has fired, and fires once per run.
 *   <li>The next frontier are those that have not fired and have reached the threshold.
 *   <li>It ends with an empty frontier or after the last hop.
 * </ol>
 *
 * <p>The result holds the vertices at or above the threshold, seeds included. Deterministic. It
 * reads only the edges of the vertices that fire.
 */
public final class ActivationSpread {
  private static final int VERTICES_AT_ONCE = 1024;
  private static final int BYTES_A_VERTEX = 12;

  private final EdgeSource followed;
  private final Options options;
  private final SearchGuard guard;
  private final MetVertices met = new MetVertices();
  private final Expansion edges = new Expansion();
  private final BitSet fired = new BitSet();
  private double[] activations = {};
  private int[] hops = {};

  /**
   * How far activation spreads; 22023 for a value that is out of range.
   *
   * @param decay what remains of activation after a hop, above 0 and at most 1
   * @param threshold activation below which a vertex does not fire and is not reported, at least 0
   * @param maxHops at least 0
   */
  public record Options(double decay, double threshold, int maxHops) {
    public Options {
      if (!(decay > 0 && decay <= 1) || !(threshold >= 0) || maxHops < 0) {
        throw new DatabaseException(
            SqlState.INVALID_ARGUMENT,
            "spreading activation needs a decay above 0 and at most 1, a threshold and a number of"
                + " hops of at least 0, not %s, %s and %s".formatted(decay, threshold, maxHops));
      }
    }
  }

  /** Vertices in descending activation, ties by id, with the hop that first reached each. */
  public record Result(int[] vertices, double[] activations, int[] hops) {}

  private ActivationSpread(EdgeSource followed, Options options, SearchGuard guard) {
    this.followed = followed;
    this.options = options;
    this.guard = guard;
  }

  /** Spreads activation from visible seeds. */
  public static Result compute(
      EdgeSource followed, Seeds seeds, Options options, SearchGuard guard) {
    return new ActivationSpread(followed, options, guard).run(seeds);
  }

  private Result run(Seeds seeds) {
    int[] frontier = seeds.vertices();
    for (int i = 0; i < frontier.length; i++) {
      int number = met.number(frontier[i]);
      activations = met.fitted(activations);
      activations[number] = seeds.strengths()[i];
    }
    hops = met.fitted(hops);
    for (int hop = 1; hop <= options.maxHops() && frontier.length > 0; hop++) {
      guard.progress(hop - 1, options.maxHops());
      fire(frontier, hop);
      frontier = hop < options.maxHops() ? nextFrontier() : new int[0];
    }
    return result();
  }

  private void fire(int[] frontier, int hop) {
    // Activation that arrives in this hop is not passed on in it.
    double[] amounts = new double[frontier.length];
    for (int i = 0; i < frontier.length; i++) {
      int number = met.number(frontier[i]);
      fired.set(number);
      amounts[i] = activations[number] * options.decay();
    }
    for (int from = 0; from < frontier.length; from += VERTICES_AT_ONCE) {
      guard.check();
      int to = Math.min(frontier.length, from + VERTICES_AT_ONCE);
      pass(Arrays.copyOfRange(frontier, from, to), Arrays.copyOfRange(amounts, from, to), hop);
      guard.hold((long) BYTES_A_VERTEX * hops.length + met.memoryBytes() + edges.memoryBytes());
    }
  }

  private void pass(int[] origins, double[] amounts, int hop) {
    edges.clear();
    double[] weights = followed.expand(origins, edges);
    double[] totals = new double[origins.length];
    for (int edge = 0; edge < edges.count(); edge++) {
      double weight = weights == null ? 1 : weights[edge];
      totals[edges.origins()[edge]] += weight > 0 ? weight : 0;
    }
    for (int i = 0; i < origins.length; i++) {
      amounts[i] /= totals[i] > 0 ? totals[i] : 1;
    }
    int known = met.count();
    for (int edge = 0; edge < edges.count(); edge++) {
      double weight = weights == null ? 1 : weights[edge];
      if (weight > 0) {
        int number = met.number(edges.neighbors()[edge]);
        if (number == activations.length) {
          activations = met.fitted(activations);
        }
        activations[number] += amounts[edges.origins()[edge]] * weight;
      }
    }
    hops = met.fitted(hops);
    Arrays.fill(hops, known, met.count(), hop);
  }

  private int[] nextFrontier() {
    int[] next = new int[met.count()];
    int size = 0;
    for (int number = fired.nextClearBit(0);
        number < next.length;
        number = fired.nextClearBit(number + 1)) {
      if (activations[number] >= options.threshold()) {
        next[size++] = met.vertex(number);
      }
    }
    Arrays.sort(next, 0, size);
    return Arrays.copyOf(next, size);
  }

  private Result result() {
    int[] reported = new int[met.count()];
    int count = 0;
    for (int number = 0; number < reported.length; number++) {
      if (activations[number] >= options.threshold()) {
        reported[count++] = number;
      }
    }
    int[] order =
        RadixOrder.byDescendingScore(met.toArray(), activations, Arrays.copyOf(reported, count));
    Result result = new Result(new int[count], new double[count], new int[count]);
    for (int i = 0; i < count; i++) {
      result.vertices()[i] = met.vertex(order[i]);
      result.activations()[i] = activations[order[i]];
      result.hops()[i] = hops[order[i]];
    }
    return result;
  }
}
