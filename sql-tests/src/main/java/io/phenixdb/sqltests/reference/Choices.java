package io.phenixdb.sqltests.reference;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The decisions that SQL leaves to an implementation: the order of ties, the rows that a limit
 * keeps among them, and which of several equal values stands for all. Successive evaluations of a
 * statement go through all combinations. Confined to one thread.
 */
final class Choices {
  private record Choice(int taken, int options) {}

  private final List<Choice> made = new ArrayList<>();
  private int next;

  /** Prepares the next evaluation; false if all combinations have been tried. */
  boolean advance() {
    next = 0;
    while (!made.isEmpty()) {
      Choice last = made.removeLast();
      if (last.taken() + 1 < last.options()) {
        made.add(new Choice(last.taken() + 1, last.options()));
        return true;
      }
    }
    return false;
  }

  private int pick(int options) {
    if (options == 1) {
      return 0;
    }
    if (next == made.size()) {
      made.add(new Choice(0, options));
    }
    return made.get(next++).taken();
  }

  /** False at first, and then true. */
  boolean either() {
    return pick(2) == 1;
  }

  Row oneOf(List<Row> rows) {
    List<Row> different = rows.stream().distinct().toList();
    return different.get(pick(different.size()));
  }

  List<Row> subset(List<Row> rows, int size) {
    if (size == rows.size()) {
      return rows;
    }
    List<Row> taken = new ArrayList<>();
    int later = rows.size();
    for (Deque<Row> copies : byKey(rows, row -> row)) {
      later -= copies.size();
      int most = Math.min(copies.size(), size - taken.size());
      int least = Math.max(0, size - taken.size() - later);
      taken.addAll(Collections.nCopies(most - pick(most - least + 1), copies.getFirst()));
    }
    return taken;
  }

  /** Some order of items. Those with identical keys are interchangeable. */
  <T> List<T> permutation(List<T> items, Function<T, Row> key) {
    List<Deque<T>> remaining = byKey(items, key);
    List<T> result = new ArrayList<>();
    while (!remaining.isEmpty()) {
      int chosen = pick(remaining.size());
      result.add(remaining.get(chosen).removeFirst());
      if (remaining.get(chosen).isEmpty()) {
        remaining.remove(chosen);
      }
    }
    return result;
  }

  private static <T> List<Deque<T>> byKey(List<T> items, Function<T, Row> key) {
    Map<Row, Deque<T>> classes = new LinkedHashMap<>();
    for (T item : items) {
      classes.computeIfAbsent(key.apply(item), _ -> new ArrayDeque<>()).add(item);
    }
    return new ArrayList<>(classes.values());
  }
}
