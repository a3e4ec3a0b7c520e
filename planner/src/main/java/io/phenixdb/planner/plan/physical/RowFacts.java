package io.phenixdb.planner.plan.physical;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What holds for the rows of one run of an operator, beyond the types of its columns. Immutable.
 *
 * @param order the keys by which the rows are sorted; empty if no order is known
 * @param uniqueKeys sets of columns in which no two rows are equal, with NULL equal to NULL. An
 *     empty set means at most one row.
 */
public record RowFacts(List<SortKey> order, List<Set<Integer>> uniqueKeys) {
  /** Nothing is known. */
  public static final RowFacts NONE = new RowFacts(List.of(), List.of());

  /** There is at most one row. */
  public static final RowFacts ONE_ROW = new RowFacts(List.of(), List.of(Set.of()));

  /** Joins multiply the keys of their sides, so only the shortest are kept. */
  private static final int MAX_KEYS = 8;

  public RowFacts {
    order = List.copyOf(order);
    uniqueKeys = uniqueKeys.size() <= 1 ? List.copyOf(uniqueKeys) : minimal(uniqueKeys);
  }

  private static List<Set<Integer>> minimal(List<Set<Integer>> keys) {
    List<Set<Integer>> kept = new ArrayList<>();
    for (Set<Integer> key : keys.stream().sorted(Comparator.comparingInt(Set::size)).toList()) {
      if (kept.size() < MAX_KEYS && kept.stream().noneMatch(key::containsAll)) {
        kept.add(key);
      }
    }
    return List.copyOf(kept);
  }

  /** Rows in no known order. */
  public static RowFacts unique(List<Set<Integer>> keys) {
    return new RowFacts(List.of(), keys);
  }

  /** Whether no two rows are equal in some columns. */
  public boolean isUnique(Collection<Integer> columns) {
    return uniqueKeys.stream().anyMatch(columns::containsAll);
  }

  /** Whether there cannot be two rows. */
  public boolean hasAtMostOneRow() {
    return isUnique(List.of());
  }

  /** The same rows in no known order. */
  public RowFacts unordered() {
    return unique(uniqueKeys);
  }

  /**
   * The facts of the same rows with other columns.
   *
   * @param sources for each new column, the old one whose value it has, or a negative number
   */
  public RowFacts projected(List<Integer> sources) {
    return new RowFacts(
        order.stream()
            .takeWhile(key -> sources.contains(key.column()))
            .map(key ->
                new SortKey(sources.indexOf(key.column()), key.descending(), key.nullsFirst()))
            .toList(),
        uniqueKeys.stream()
            .filter(sources::containsAll)
            .map(key -> key.stream().map(sources::indexOf).collect(Collectors.toUnmodifiableSet()))
            .toList());
  }
}
