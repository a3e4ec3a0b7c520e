package io.phenixdb.storage.table.search;

import io.phenixdb.storage.index.vector.MeasuredRecall;
import io.phenixdb.storage.index.vector.RecallEstimate;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The recalls of the latest checked searches, and the widenings that follow from them. Confined to
 * one thread.
 *
 * <p>Each search is checked at every <em>level</em>, whose widening is two to its power. Searches
 * for few, some and many rows are judged apart. They share the highest level that any of them
 * needs, because the order of a search must not depend on its limit.
 */
final class RecallWindow {
  static final int LEVELS = 9;
  static final int CAPACITY = 1024;

  /**
   * The least widening until many searches of a kind are checked. The index is calibrated with its
   * own rows, and real queries are often unlike those.
   */
  static final int FIRST_WIDENING = 4;

  /** A group with fewer searches decides nothing. */
  private static final int MIN_SEARCHES = 24;

  /** From this many on, a smaller miss raises a level, and a level may fall. */
  private static final int MANY_SEARCHES = 192;

  /** If no level reaches the target, the first that is this near to the highest is taken. */
  private static final double TOLERANCE = 0.005;

  private final Deque<Checked> checked = new ArrayDeque<>();
  private final Map<Group, Integer> levels = new HashMap<>();

  /** The kinds of which many searches have been checked. */
  private final Set<Kind> known = new HashSet<>();

  /** Searches that have the same widening. */
  record Kind(int accuracyPercent, boolean filtered) {}

  /** Searches whose recalls are averaged. */
  private record Group(Kind kind, int size) {}

  private record Checked(Group group, List<Double> recalls) {}

  /** Takes a search for k rows with its recall at each level. */
  void add(Kind kind, int k, List<Double> recalls) {
    if (checked.size() == CAPACITY) {
      checked.removeFirst();
    }
    checked.addLast(new Checked(new Group(kind, k < 5 ? 0 : k < 50 ? 1 : 2), recalls));
  }

  int size() {
    return checked.size();
  }

  boolean isFull() {
    return checked.size() == CAPACITY;
  }

  /** Forgets the recalls. The levels stay until new ones decide. */
  void clear() {
    checked.clear();
  }

  /** Updates the levels, and returns the widenings. Other kinds have {@link #FIRST_WIDENING}. */
  Map<Kind, Integer> widenings() {
    Map<Group, List<Checked>> groups =
        checked.stream().collect(Collectors.groupingBy(Checked::group));
    if (isFull()) {
      levels.keySet().retainAll(groups.keySet());
    }
    groups.forEach((group, searches) -> {
      if (searches.size() >= MANY_SEARCHES) {
        known.add(group.kind());
      }
      if (searches.size() >= MIN_SEARCHES) {
        levels.put(
            group,
            level(searches, levels.getOrDefault(group, 0), group.kind().accuracyPercent() / 100.0));
      }
    });
    Map<Kind, Integer> widenings = new HashMap<>();
    levels.forEach((group, level) -> widenings.merge(group.kind(), 1 << level, Math::max));
    widenings.replaceAll(
        (kind, widening) -> known.contains(kind) ? widening : Math.max(FIRST_WIDENING, widening));
    return widenings;
  }

  /** A level changes only on clear evidence, because that changes the pages of a search. */
  private static int level(List<Checked> searches, int current, double target) {
    List<RecallEstimate> recalls =
        IntStream.range(0, LEVELS)
            .mapToObj(level ->
                RecallEstimate.of(
                    searches.stream().mapToDouble(each -> each.recalls().get(level)).toArray()))
            .toList();
    boolean many = searches.size() >= MANY_SEARCHES;
    double reachable = Math.min(target, recalls.getLast().mean() - TOLERANCE);
    RecallEstimate now = recalls.get(current);
    int level = current;
    if (now.mean() + (many ? 1 : 2) * now.standardError() < reachable) {
      while (recalls.get(level).mean() < reachable) {
        level++;
      }
    } else {
      while (many
          && level > 0
          && recalls.get(level - 1).mean() - recalls.get(level - 1).standardError() >= target) {
        level--;
      }
    }
    return level;
  }

  /** The recall of the searches with an accuracy, at some widenings. */
  MeasuredRecall recall(int accuracyPercent, ToIntFunction<Kind> widenings) {
    DoubleSummaryStatistics recalls =
        checked.stream()
            .filter(each -> each.group().kind().accuracyPercent() == accuracyPercent)
            .mapToDouble(each ->
                each.recalls()
                    .get(Integer.numberOfTrailingZeros(widenings.applyAsInt(each.group().kind()))))
            .summaryStatistics();
    return recalls.getCount() == 0
        ? MeasuredRecall.NONE
        : new MeasuredRecall(recalls.getAverage(), (int) recalls.getCount());
  }
}
