package io.phenixdb.storage.index.pgm.local;

import io.phenixdb.storage.index.pgm.EdgeSource;
import io.phenixdb.storage.index.pgm.Expansion;
import java.util.Arrays;
import java.util.BitSet;
import java.util.function.DoubleBinaryOperator;

/**
 * The edges of the vertices that an algorithm has reached. They are read once and kept as adjacency
 * lists over the numbers of {@link MetVertices}. Parallel edges become one. Confined to one thread.
 */
final class Neighborhood {
  private static final int VERTICES_AT_ONCE = 1024;

  /** The lists' bounds, and the few arrays that an algorithm keeps by vertex. */
  private static final int BYTES_A_VERTEX = 48;

  private final MetVertices met;
  private final EdgeSource source;
  private final DoubleBinaryOperator parallel;
  private final Expansion read = new Expansion();
  private final BitSet loaded = new BitSet();
  private int[] starts = {};
  private int[] ends = {};

  /** By vertex: one more than the position of the last edge that leads to it. */
  private int[] lastEdges = {};

  private int[] targets = new int[64];
  private double[] weights = new double[64];
  private int edgeCount;

  /**
   * Nothing is read yet.
   *
   * @param source gives the edges grouped by their vertex
   * @param parallel combines the weights of two parallel edges
   */
  Neighborhood(MetVertices met, EdgeSource source, DoubleBinaryOperator parallel) {
    this.met = met;
    this.source = source;
    this.parallel = parallel;
  }

  /**
   * Reads the edges of those of some vertices that are not loaded yet.
   *
   * @param afterBatch checks for cancellation and accounts for memory
   */
  void load(int[] numbers, int count, Runnable afterBatch) {
    int[] batch = new int[Math.min(count, VERTICES_AT_ONCE)];
    int size = 0;
    for (int i = 0; i < count; i++) {
      if (!loaded.get(numbers[i])) {
        loaded.set(numbers[i]);
        batch[size++] = numbers[i];
      }
      if (size == batch.length || (size > 0 && i == count - 1)) {
        read(Arrays.copyOf(batch, size));
        afterBatch.run();
        size = 0;
      }
    }
  }

  private void read(int[] numbers) {
    read.clear();
    double[] given = source.expand(Arrays.stream(numbers).map(met::vertex).toArray(), read);
    starts = met.fitted(starts);
    ends = met.fitted(ends);
    int edge = 0;
    for (int origin = 0; origin < numbers.length; origin++) {
      int start = edgeCount;
      for (; edge < read.count() && read.origins()[edge] == origin; edge++) {
        double weight = given == null ? 1 : given[edge];
        if (!Double.isNaN(weight)) {
          add(start, met.number(read.neighbors()[edge]), weight);
        }
      }
      starts[numbers[origin]] = start;
      ends[numbers[origin]] = edgeCount;
    }
  }

  private void add(int start, int target, double weight) {
    lastEdges = met.fitted(lastEdges);
    int last = lastEdges[target] - 1;
    if (last >= start) {
      weights[last] = parallel.applyAsDouble(weights[last], weight);
      return;
    }
    if (edgeCount == targets.length) {
      targets = Arrays.copyOf(targets, Math.multiplyExact(edgeCount, 2));
      weights = Arrays.copyOf(weights, targets.length);
    }
    targets[edgeCount] = target;
    weights[edgeCount++] = weight;
    lastEdges[target] = edgeCount;
  }

  boolean isLoaded(int number) {
    return loaded.get(number);
  }

  /** The position of the first edge of a loaded vertex. */
  int start(int number) {
    return starts[number];
  }

  /** The position after its last edge. */
  int end(int number) {
    return ends[number];
  }

  int target(int edge) {
    return targets[edge];
  }

  double weight(int edge) {
    return weights[edge];
  }

  /** The sum of the weights of a loaded vertex's edges. */
  double totalWeight(int number) {
    double sum = 0;
    for (int edge = starts[number]; edge < ends[number]; edge++) {
      sum += weights[edge];
    }
    return sum;
  }

  long memoryBytes() {
    return 12L * targets.length
        + (long) BYTES_A_VERTEX * met.count()
        + met.memoryBytes()
        + read.memoryBytes();
  }
}
