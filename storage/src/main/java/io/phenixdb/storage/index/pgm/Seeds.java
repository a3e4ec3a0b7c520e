package io.phenixdb.storage.index.pgm;

import java.util.Arrays;

/**
 * The vertices that an algorithm starts from. Immutable.
 *
 * @param vertices ascending, without repetitions
 * @param strengths of each, not negative
 */
public record Seeds(int[] vertices, double[] strengths) {

  /** Vertices in any order with a strength of 1. */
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
}
