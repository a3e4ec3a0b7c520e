package io.phenixdb.storage.index.pgm.local;

import io.phenixdb.storage.index.pgm.LongIds;
import java.util.Arrays;

/** Numbers vertices from 0 in the order in which they are met. Confined to one thread. */
final class MetVertices {
  private final LongIds numbers = new LongIds();
  private int[] vertices = new int[64];
  private int count;

  /** The number of a vertex, which gets the next one if it is new. */
  int number(int vertex) {
    int number = numbers.get(vertex);
    if (number >= 0) {
      return number;
    }
    if (count == vertices.length) {
      vertices = Arrays.copyOf(vertices, count * 2);
    }
    vertices[count] = vertex;
    numbers.put(vertex, count);
    return count++;
  }

  int vertex(int number) {
    return vertices[number];
  }

  int count() {
    return count;
  }

  /** An array with a place for each number: the given one, or a longer copy. */
  double[] fitted(double[] values) {
    return values.length >= count ? values : Arrays.copyOf(values, vertices.length);
  }

  /** The same for integers. */
  int[] fitted(int[] values) {
    return values.length >= count ? values : Arrays.copyOf(values, vertices.length);
  }

  long memoryBytes() {
    return numbers.memoryBytes() + 4L * vertices.length;
  }
}
