package io.phenixdb.executor.operator.text;

import static io.phenixdb.storage.index.text.postings.ScoredList.WINDOW;

import io.phenixdb.storage.index.text.postings.HighestScores;
import io.phenixdb.storage.index.text.postings.ScoredList;
import io.phenixdb.storage.index.text.postings.ScoredRows;
import io.phenixdb.storage.index.text.postings.TextMatches;
import io.phenixdb.storage.index.vector.RowFilter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds the rows with the highest weighted sums over the lists of several full-text indexes:
 * block-max MaxScore (Ding and Suel, 2011) over row ids. For one search; confined to one thread.
 *
 * <p>The short lists, whose rare words count most, give a first threshold. Then, for each window of
 * row ids:
 *
 * <ol>
 *   <li>The lists are sorted by the weighted upper bounds of their scores.
 *   <li>The first ones are non-essential as long as the sum of their bounds is below the top-k
 *       threshold. The other lists are read.
 *   <li>The rows so found are looked up in the non-essential lists, each for as long as it can
 *       still reach the threshold.
 * </ol>
 */
final class FieldRanking {
  /** Up to this limit, the short lists give a first threshold. */
  private static final int MAX_SEEDED = 1_024;

  /** Bounds are rounded otherwise than sums, so the threshold is lowered by this share. */
  private static final double SLACK = 1e-9;

  private final WeightedSum sum;
  private final List<int[]> demands;
  private final RowFilter filter;
  private final int limit;
  private final HighestScores best;
  private final boolean prunes;
  private final double[] coefficients;

  /** By field and place, the scores of the essential lists in the window. */
  private final double[][] scores;

  private final long[] places = new long[WINDOW / Long.SIZE];

  /** By field, the scores of the row that is being completed. */
  private final double[] row;

  /** The lists that have begun and not ended, ascending by their bounds. */
  private Active[] active = new Active[16];

  private int count;

  /** A score that enough rows are known to reach. */
  private double floor = Double.NEGATIVE_INFINITY;

  /** A list of a field. */
  record Input(int field, ScoredList list) {}

  private static final class Active {
    final int field;
    final ScoredList.Cursor cursor;
    double bound;

    /** The sum of the bounds of the lists before it. */
    double below;

    Active(Input input) {
      this.field = input.field();
      this.cursor = input.list().open();
    }
  }

  /**
   * A search.
   *
   * @param demands sets of fields; a row must match a field of each
   * @param filter rows that count; asked only about those whose scores suffice
   */
  FieldRanking(WeightedSum sum, List<int[]> demands, RowFilter filter, int limit) {
    this.sum = sum;
    this.demands = demands;
    this.filter = filter;
    this.limit = limit;
    this.best = new HighestScores(limit);
    this.row = new double[sum.fields().size()];
    this.scores = new double[row.length][WINDOW];
    this.prunes = sum.coefficients().isPresent();
    this.coefficients = sum.coefficients().orElse(new double[row.length]);
  }

  /**
   * The best rows that are in any list, best first; of equal scores the smaller row ids.
   *
   * @param inputs ascending by their first row ids
   */
  TextMatches run(List<Input> inputs, Runnable checkCancelled) {
    if (prunes && limit <= MAX_SEEDED) {
      floor = floor(inputs);
    }
    int begun = 0;
    for (long start = Long.MIN_VALUE; ; start += WINDOW) {
      long pending = begun < inputs.size() ? inputs.get(begun).list().firstRowId() : ScoredList.END;
      start = Math.min(pending, nextOfActive(start));
      if (start == ScoredList.END) {
        return best.drain();
      }
      while (begun < inputs.size() && inputs.get(begun).list().firstRowId() < start + WINDOW) {
        active = count == active.length ? Arrays.copyOf(active, 2 * count) : active;
        active[count++] = new Active(inputs.get(begun++));
      }
      checkCancelled.run();
      enter(start);
      search(start);
    }
  }

  /**
   * The least score of the best rows in the lists that are already scored, each by one list alone.
   */
  private double floor(List<Input> inputs) {
    record Seed(ScoredRows rows, double factor) {
      double highest() {
        return factor * rows.highest();
      }
    }
    List<Seed> seeds = new ArrayList<>();
    for (Input input : inputs) {
      if (input.list() instanceof ScoredRows rows && meetsDemands(input.field())) {
        seeds.add(new Seed(rows, coefficients[input.field()]));
      }
    }
    seeds.sort(Comparator.comparingDouble(seed -> -seed.highest()));
    HighestScores known = new HighestScores(limit);
    Set<Long> offered = new HashSet<>();
    for (int i = 0; i < seeds.size() && seeds.get(i).highest() > known.least(); i++) {
      seeds
          .get(i)
          .rows()
          .offerTo(
              known, seeds.get(i).factor(), rowId -> offered.add(rowId) && filter.accepts(rowId));
    }
    return known.least();
  }

  private boolean meetsDemands(int field) {
    for (int[] fields : demands) {
      if (Arrays.stream(fields).noneMatch(each -> each == field)) {
        return false;
      }
    }
    return true;
  }

  /** The first row id from one on that an active list may have. Drops the lists that have ended. */
  private long nextOfActive(long from) {
    long first = ScoredList.END;
    int kept = 0;
    for (int i = 0; i < count; i++) {
      long next = active[i].cursor.next(from);
      if (next != ScoredList.END) {
        active[kept++] = active[i];
        first = Math.min(first, next);
      }
    }
    count = kept;
    return first;
  }

  /** Sorts by insertion, because the order seldom changes from one window to the next. */
  private void enter(long start) {
    for (int i = 0; i < count; i++) {
      Active list = active[i];
      list.bound = coefficients[list.field] * list.cursor.enter(start);
      int place = i;
      for (; place > 0 && active[place - 1].bound > list.bound; place--) {
        active[place] = active[place - 1];
      }
      active[place] = list;
    }
  }

  private double threshold() {
    return prunes
        ? Math.max(floor, best.least()) * (1 - SLACK) - Double.MIN_NORMAL
        : Double.NEGATIVE_INFINITY;
  }

  private void search(long start) {
    double threshold = threshold();
    int weak = 0;
    double weakBound = 0;
    for (; weak < count && weakBound + active[weak].bound < threshold; weak++) {
      active[weak].below = weakBound;
      weakBound += active[weak].bound;
    }
    for (int i = weak; i < count; i++) {
      active[i].cursor.addScores(scores[active[i].field], places);
    }
    for (int word = 0; weak < count && word < places.length; word++) {
      for (long rest = places[word]; rest != 0; rest &= rest - 1) {
        int place = (word << 6) + Long.numberOfTrailingZeros(rest);
        double found = take(place);
        if (found + weakBound >= threshold && complete(place, weak, threshold - found)) {
          offer(start + place);
          threshold = threshold();
        }
      }
      places[word] = 0;
    }
  }

  /** Moves the scores of a place to {@link #row}, and returns their weighted sum. */
  private double take(int place) {
    double found = 0;
    for (int field = 0; field < row.length; field++) {
      row[field] = scores[field][place];
      scores[field][place] = 0;
      found += coefficients[field] * row[field];
    }
    return found;
  }

  /** Adds the scores of the non-essential lists; false once they cannot give what is missing. */
  private boolean complete(int place, int weak, double needed) {
    double missing = needed;
    for (int i = weak - 1; i >= 0; i--) {
      Active list = active[i];
      if (!list.cursor.lacks(place)) {
        double score = list.cursor.score(place);
        row[list.field] += score;
        missing -= coefficients[list.field] * score;
      }
      if (list.below < missing) {
        return false;
      }
    }
    return true;
  }

  private void offer(long rowId) {
    for (int[] fields : demands) {
      double any = 0;
      for (int field : fields) {
        any += row[field];
      }
      if (any == 0) {
        return;
      }
    }
    double score = sum.of(row);
    if (best.wants(score, rowId) && filter.accepts(rowId)) {
      best.offer(score, rowId);
    }
  }
}
