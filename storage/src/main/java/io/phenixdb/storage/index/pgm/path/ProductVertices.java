package io.phenixdb.storage.index.pgm.path;

import io.phenixdb.storage.index.pgm.LongIds;
import java.util.Arrays;

/**
 * Numbers the vertices of a {@link PatternTopology} as they are met. Each is a vertex of the graph,
 * a state of the automaton and a memory of earlier elements. Confined to one thread.
 */
final class ProductVertices {
  private final int stateCount;
  private final LongIds numbers = new LongIds();

  /** Numbers the pairs of a state and a memory, starting after the states. */
  private final LongIds situations = new LongIds();

  private int situationCount;
  private int[] vertices = new int[64];
  private int[] states = new int[64];
  private int[] memories = new int[64];
  private int size;

  ProductVertices(int stateCount) {
    this.stateCount = stateCount;
  }

  int number(int vertex, int state, int memory) {
    long key = (long) situation(state, memory) << 32 | vertex;
    int known = numbers.putIfAbsent(key, size);
    if (known >= 0) {
      return known;
    }
    if (size == vertices.length) {
      vertices = Arrays.copyOf(vertices, size * 2);
      states = Arrays.copyOf(states, size * 2);
      memories = Arrays.copyOf(memories, size * 2);
    }
    vertices[size] = vertex;
    states[size] = state;
    memories[size] = memory;
    return size++;
  }

  private int situation(int state, int memory) {
    if (memory == PathMemories.NOTHING) {
      return state;
    }
    long key = (long) state << 32 | memory;
    int known = situations.get(key);
    if (known < 0) {
      known = stateCount + situationCount++;
      situations.put(key, known);
    }
    return known;
  }

  int vertex(int number) {
    return vertices[number];
  }

  int state(int number) {
    return states[number];
  }

  int memory(int number) {
    return memories[number];
  }

  int stateCount() {
    return stateCount;
  }

  int size() {
    return size;
  }

  long memoryBytes() {
    return 12L * vertices.length + numbers.memoryBytes() + situations.memoryBytes();
  }
}
