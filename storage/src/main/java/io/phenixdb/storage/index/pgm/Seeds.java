package io.phenixdb.storage.index.pgm;

import java.util.Arrays;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/**
 * The vertices that spreading activation begins with. Immutable.
 *
 * @param vertices ascending, without repetitions
 * @param strengths the activation that each begins with, not negative
 */
public record Seeds(int[] vertices, double[] strengths) {

  /** Vertices in any order that begin with an activation of 1. */
  public static Seeds of(int... vertices) {
    double[] ones = new double[vertices.length];
    Arrays.fill(ones, 1);
    return of(vertices, ones);
  }

  /** Vertices in any order; one that stands several times begins with its greatest strength. */
  public static Seeds of(int[] vertices, double[] strengths) {
    int[] distinct = Arrays.stream(vertices).distinct().sorted().toArray();
    double[] greatest = new double[distinct.length];
    for (int i = 0; i < vertices.length; i++) {
      int place = Arrays.binarySearch(distinct, vertices[i]);
      greatest[place] = Math.max(greatest[place], strengths[i]);
    }
    return new Seeds(distinct, greatest);
  }

  /**
   * The same seeds by other numbers.
   *
   * @param number that of a vertex, or -1 to leave it out
   */
  public Seeds renumbered(IntUnaryOperator number) {
    int[] numbers = Arrays.stream(vertices).map(number).toArray();
    int[] kept = IntStream.range(0, numbers.length).filter(i -> numbers[i] >= 0).toArray();
    return of(
        Arrays.stream(kept).map(i -> numbers[i]).toArray(),
        Arrays.stream(kept).mapToDouble(i -> strengths[i]).toArray());
  }
}
