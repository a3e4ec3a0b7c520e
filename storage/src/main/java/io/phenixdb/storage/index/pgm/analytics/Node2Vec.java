package io.phenixdb.storage.index.pgm.analytics;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.pgm.dense.DenseGraph;
import java.util.Arrays;
import java.util.SplittableRandom;

/**
 * Vectors of vertices that are alike when random walks meet the vertices together (Grover and
 * Leskovec, node2vec: Scalable Feature Learning for Networks, KDD 2016), learned by skip-gram with
 * negative samples (Mikolov et al., Distributed Representations of Words and Phrases, NIPS 2013).
 *
 * <p>Directions, parallel edges and self loops are left out. Unlike the paper, it draws the next
 * vertex by rejection sampling instead of from an alias table for each edge, and streams the walks
 * instead of storing them. O(walks * length * window * dimension) a vertex. Deterministic by seed;
 * one thread.
 */
public final class Node2Vec {
  private static final int NEGATIVES = 5;
  private static final double FIRST_RATE = 0.025;
  private static final double LAST_RATE = 0.0001;
  private static final double NOISE_POWER = 0.75;
  private static final int CHECK_MASK = (1 << 6) - 1;

  private static final int WORK_BETWEEN_CHECKS = 1 << 16;

  private final DenseGraph graph;
  private final Options options;
  private final NeighborSets neighbors;
  private final SplittableRandom random;
  private final float[] vectors;
  private final float[] contexts;
  private final float[] change;
  private final double[] noise;
  private int unchecked = WORK_BETWEEN_CHECKS;

  /**
   * How walks are made and used.
   *
   * @param dimension of the vectors
   * @param walks from each vertex
   * @param length of a walk in vertices
   * @param window how far apart two vertices of a walk may be to count as met together
   * @param returning p of the paper: above 1, walks seldom go back where they came from
   * @param leaving q of the paper: above 1, walks stay near, below 1 they lead away
   * @param seed of everything random
   */
  public record Options(
      int dimension,
      int walks,
      int length,
      int window,
      double returning,
      double leaving,
      long seed) {
    public Options {
      boolean positive = dimension > 0 && walks > 0 && length > 0 && window > 0;
      if (!positive || !(returning > 0) || !(leaving > 0)) {
        throw new DatabaseException(
            SqlState.INVALID_ARGUMENT,
            "node2vec needs positive numbers, not a dimension of "
                + dimension
                + ", "
                + walks
                + " walks of "
                + length
                + " vertices, a window of "
                + window
                + ", P "
                + returning
                + " and Q "
                + leaving);
      }
    }
  }

  private Node2Vec(DenseGraph graph, Options options) {
    int count = graph.vertexCount();
    long components = (long) count * options.dimension();
    if (components > Integer.MAX_VALUE - 8) {
      throw new DatabaseException(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          count + " vectors of " + options.dimension() + " dimensions are too many");
    }
    graph.guard().hold(components * 8 + graph.edgeCount() * 8L + count * 12L);
    this.graph = graph;
    this.options = options;
    this.neighbors = NeighborSets.either(graph);
    this.random = new SplittableRandom(options.seed());
    this.vectors = new float[(int) components];
    this.contexts = new float[(int) components];
    this.change = new float[options.dimension()];
    this.noise = new double[count];
    for (int i = 0; i < vectors.length; i++) {
      vectors[i] = (float) ((random.nextDouble() - 0.5) / options.dimension());
    }
    double sum = 0;
    for (int vertex = 0; vertex < count; vertex++) {
      sum += Math.pow(neighbors.degree(vertex), NOISE_POWER);
      noise[vertex] = sum;
    }
  }

  /** The vectors of all vertices in their order, row-major {@code float[vertices * dimension]}. */
  public static float[] vectors(DenseGraph graph, Options options) {
    Node2Vec learned = new Node2Vec(graph, options);
    learned.run();
    return learned.vectors;
  }

  private void run() {
    int count = graph.vertexCount();
    int[] order = new int[count];
    Arrays.setAll(order, i -> i);
    int[] walk = new int[options.length()];
    long done = 0;
    double all = (double) count * options.walks();
    for (int round = 0; round < options.walks(); round++) {
      shuffle(order);
      for (int start : order) {
        spend(1);
        if ((done & CHECK_MASK) == 0) {
          graph.guard().progress(done, (long) all);
        }
        double rate = Math.max(LAST_RATE, FIRST_RATE * (1 - done++ / all));
        learn(walk, walk(start, walk), (float) rate);
      }
    }
  }

  /** Asks the guard after some work: one walk, or one step of it, may take any time. */
  private void spend(int work) {
    unchecked += work;
    if (unchecked >= WORK_BETWEEN_CHECKS) {
      unchecked = 0;
      graph.guard().check();
    }
  }

  private void shuffle(int[] order) {
    for (int i = order.length - 1; i > 0; i--) {
      int other = random.nextInt(i + 1);
      int swapped = order[i];
      order[i] = order[other];
      order[other] = swapped;
    }
  }

  /** Walks from a vertex; returns how many vertices the walk has. */
  private int walk(int start, int[] walk) {
    walk[0] = start;
    if (neighbors.degree(start) == 0) {
      return 1;
    }
    for (int step = 1; step < walk.length; step++) {
      walk[step] = step == 1 ? anyNeighbor(start) : next(walk[step - 2], walk[step - 1]);
    }
    return walk.length;
  }

  private int anyNeighbor(int vertex) {
    return neighbors.neighbor(neighbors.start(vertex) + random.nextInt(neighbors.degree(vertex)));
  }

  private int next(int before, int vertex) {
    double back = 1 / options.returning();
    double away = 1 / options.leaving();
    double most = Math.max(1, Math.max(back, away));
    while (true) {
      spend(1);
      int drawn = anyNeighbor(vertex);
      double weight = drawn == before ? back : neighbors.contains(before, drawn) ? 1 : away;
      if (weight >= most || random.nextDouble() * most < weight) {
        return drawn;
      }
    }
  }

  private void learn(int[] walk, int length, float rate) {
    for (int at = 0; at < length; at++) {
      int reach = 1 + random.nextInt(options.window());
      int end = Math.min(length - 1, at + reach);
      for (int other = Math.max(0, at - reach); other <= end; other++) {
        if (other != at) {
          pair(walk[at], walk[other], rate);
        }
      }
    }
  }

  /** Moves a vertex towards one that it was met with, and away from some drawn at random. */
  private void pair(int vertex, int met, float rate) {
    spend(options.dimension());
    int from = vertex * options.dimension();
    Arrays.fill(change, 0);
    for (int sample = 0; sample <= NEGATIVES; sample++) {
      int other = sample == 0 ? met : noise();
      if (sample > 0 && other == met) {
        continue;
      }
      int to = other * options.dimension();
      double expected = 1 / (1 + Math.exp(-product(from, to)));
      float step = (float) ((sample == 0 ? 1 - expected : -expected) * rate);
      for (int i = 0; i < change.length; i++) {
        change[i] += step * contexts[to + i];
        contexts[to + i] += step * vectors[from + i];
      }
    }
    for (int i = 0; i < change.length; i++) {
      vectors[from + i] += change[i];
    }
  }

  private float product(int vector, int context) {
    float sum = 0;
    for (int i = 0; i < change.length; i++) {
      sum += vectors[vector + i] * contexts[context + i];
    }
    return sum;
  }

  /** A vertex by its degree to the power of 3/4. */
  private int noise() {
    int found = Arrays.binarySearch(noise, random.nextDouble() * noise[noise.length - 1]);
    return Math.min(noise.length - 1, found < 0 ? -found - 1 : found + 1);
  }
}
