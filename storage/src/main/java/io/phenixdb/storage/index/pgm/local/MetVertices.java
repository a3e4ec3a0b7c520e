package io.phenixdb.storage.index.pgm.local;

import java.util.Arrays;

/** Numbers vertices from 0 in the order in which they are met. Confined to one thread. */
final class MetVertices {
  private int[] vertices = new int[256];

  /** A hash table with linear probing, of one more than each number. It is at most half full. */
  private int[] slots = new int[2 * vertices.length];

  private int count;

  /** The number of a vertex, which gets the next one if it is new. */
  int number(int vertex) {
    int slot = slot(vertex);
    if (slots[slot] != 0) {
      return slots[slot] - 1;
    }
    vertices[count++] = vertex;
    slots[slot] = count;
    if (count == vertices.length) {
      grow();
    }
    return count - 1;
  }

  /** The slot that has a vertex, or the free one that would. */
  private int slot(int vertex) {
    int mask = slots.length - 1;
    int slot = (vertex * 0x9E3779B9) >>> Integer.numberOfLeadingZeros(mask);
    while (slots[slot] != 0 && vertices[slots[slot] - 1] != vertex) {
      slot = (slot + 1) & mask;
    }
    return slot;
  }

  private void grow() {
    slots = new int[Math.multiplyExact(slots.length, 2)];
    vertices = Arrays.copyOf(vertices, slots.length / 2);
    for (int number = 0; number < count; number++) {
      slots[slot(vertices[number])] = number + 1;
    }
  }

  /** The vertices by number. */
  int[] toArray() {
    return Arrays.copyOf(vertices, count);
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
    return 4L * (slots.length + vertices.length);
  }
}
