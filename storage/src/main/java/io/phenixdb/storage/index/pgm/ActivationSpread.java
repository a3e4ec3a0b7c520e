package io.phenixdb.storage.index.pgm;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Arrays;
import java.util.stream.IntStream;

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
  private static final int BYTES_A_VERTEX = 17;

  private final EdgeSource followed;
  private final Options options;
  private final SearchGuard guard;
  private final LongIds indexOfVertex = new LongIds();
  private final Expansion edges = new Expansion();
  private int[] vertices = new int[64];
  private double[] activations = new double[64];
  private int[] hops = new int[64];
  private boolean[] fired = new boolean[64];
  private int count;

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
      int index = index(frontier[i], 0);
      activations[index] = seeds.strengths()[i];
    }
    for (int hop = 1; hop <= options.maxHops() && frontier.length > 0; hop++) {
      guard.progress(hop - 1, options.maxHops());
      fire(frontier, hop);
      frontier = nextFrontier();
    }
    return result();
  }

  private void fire(int[] frontier, int hop) {
    // Activation that arrives in this hop is not passed on in it.
    double[] amounts = new double[frontier.length];
    for (int i = 0; i < frontier.length; i++) {
      int index = indexOfVertex.get(frontier[i]);
      fired[index] = true;
      amounts[i] = activations[index] * options.decay();
    }
    for (int from = 0; from < frontier.length; from += VERTICES_AT_ONCE) {
      guard.check();
      int to = Math.min(frontier.length, from + VERTICES_AT_ONCE);
      pass(Arrays.copyOfRange(frontier, from, to), Arrays.copyOfRange(amounts, from, to), hop);
      guard.hold(
          (long) BYTES_A_VERTEX * vertices.length
              + indexOfVertex.memoryBytes()
              + edges.memoryBytes());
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
    for (int edge = 0; edge < edges.count(); edge++) {
      double weight = weights == null ? 1 : weights[edge];
      if (weight > 0) {
        int index = index(edges.neighbors()[edge], hop);
        activations[index] += amounts[edges.origins()[edge]] * weight;
      }
    }
  }

  private int[] nextFrontier() {
    int[] next = new int[count];
    int size = 0;
    for (int i = 0; i < count; i++) {
      if (!fired[i] && activations[i] >= options.threshold()) {
        next[size++] = vertices[i];
      }
    }
    Arrays.sort(next, 0, size);
    return Arrays.copyOf(next, size);
  }

  private int index(int vertex, int hop) {
    int index = indexOfVertex.get(vertex);
    if (index >= 0) {
      return index;
    }
    if (count == vertices.length) {
      vertices = Arrays.copyOf(vertices, count * 2);
      activations = Arrays.copyOf(activations, count * 2);
      hops = Arrays.copyOf(hops, count * 2);
      fired = Arrays.copyOf(fired, count * 2);
    }
    vertices[count] = vertex;
    hops[count] = hop;
    indexOfVertex.put(vertex, count);
    return count++;
  }

  private Result result() {
    int[] reported =
        IntStream.range(0, count).filter(i -> activations[i] >= options.threshold()).toArray();
    int[] order = RadixOrder.byDescendingScore(vertices, activations, reported);
    return new Result(
        Arrays.stream(order).map(i -> vertices[i]).toArray(),
        Arrays.stream(order).mapToDouble(i -> activations[i]).toArray(),
        Arrays.stream(order).map(i -> hops[i]).toArray());
  }
}
