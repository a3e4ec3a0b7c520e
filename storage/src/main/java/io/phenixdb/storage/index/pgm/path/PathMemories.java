package io.phenixdb.storage.index.pgm.path;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Interns the earlier elements that paths must remember, so that paths with equal state can be
 * merged. Confined to one thread.
 */
final class PathMemories {
  /** The memory of no element. */
  static final int NOTHING = 0;

  /** In the place of an edge table: the element is a vertex. */
  static final int VERTEX = -1;

  private static final int BYTES_A_MEMORY = 100;

  private final Map<Elements, Integer> numbers = new HashMap<>();
  private final List<Elements> memories = new ArrayList<>();

  /** Two longs an element: its edge table, or {@link #VERTEX}, and its row or dense id. */
  private static final class Elements {
    private final long[] values;

    Elements(long[] values) {
      this.values = values;
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Elements elements && Arrays.equals(values, elements.values);
    }

    @Override
    public int hashCode() {
      return Arrays.hashCode(values);
    }
  }

  PathMemories() {
    number(new long[0]);
  }

  /** The number of a memory: two longs an element. The array is kept. */
  int number(long[] values) {
    Elements elements = new Elements(values);
    Integer known = numbers.putIfAbsent(elements, memories.size());
    if (known != null) {
      return known;
    }
    memories.add(elements);
    return memories.size() - 1;
  }

  /** The number of the memory that holds one vertex in each of some slots. */
  int ofVertex(int vertex, int slots) {
    long[] values = new long[2 * slots];
    Arrays.setAll(values, i -> i % 2 == 0 ? VERTEX : vertex);
    return number(values);
  }

  /** The edge table of an element, or {@link #VERTEX}. */
  int table(int memory, int slot) {
    return (int) memories.get(memory).values[2 * slot];
  }

  /** The row of an edge, or the dense id of a vertex. */
  long row(int memory, int slot) {
    return memories.get(memory).values[2 * slot + 1];
  }

  /** Bytes of memory, about. */
  long memoryBytes() {
    return (long) BYTES_A_MEMORY * memories.size();
  }
}
