package io.phenixdb.executor.operator.search;

import io.phenixdb.executor.operator.RowGoal;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.index.vector.BatchFilter;
import io.phenixdb.storage.index.vector.RankedMatches;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Finds the best rows of an index that pass a search's filter and the joins above it. It tries the
 * strategies in this order, and continues when one exceeds its budget:
 *
 * <ol>
 *   <li>The index is searched, and the rows that it comes across are tested.
 *   <li>It is searched within a superset of the filter's rows, and the best ones are rechecked.
 *   <li>The same with a superset of the joins' rows.
 *   <li>It is searched within exactly the rows that pass.
 * </ol>
 *
 * <p>A later call for more rows resumes the search. For one query; confined to one thread.
 */
public final class FilteredRanking<M extends RankedMatches<M>> {
  /** A recheck ranks at most this many rows for each wanted one that the filter rejects. */
  private static final int MAX_RECHECKED = 12;

  private final Index<M> index;
  private final CandidateFilter filter;
  private final RowGoal.@Nullable Joins joins;
  private final @Nullable Batch input;
  private final int inputRow;
  private @Nullable Test test;

  /** No call returns to an earlier strategy, whose state a repetition of the routes would lack. */
  private Strategy reached = Strategy.TEST;

  private Route route = Route.OF_SET;

  private enum Strategy {
    TEST,
    SUPERSET,
    JOINED_SUPERSET,
    SET
  }

  /**
   * How a search ran. An approximate index finds the same rows only on the same route.
   *
   * @param share of the rows that were expected to pass, if that mattered
   */
  public record Route(Strategy strategy, double share) {
    private static final Route OF_SET = new Route(Strategy.SET, 1);
  }

  /** An index with its query. The best rows come first. */
  public interface Index<M> {
    /** The best among some rows, or among all for null. */
    M best(int count, @Nullable RowIdSet rows);

    /** The best rows that pass a test; null if too few of the best ones do. */
    @Nullable M bestPassing(int count, BatchFilter test);
  }

  /** A ranking for one row of the search's input, if that has any. */
  public FilteredRanking(
      Index<M> index, CandidateFilter filter, @Nullable Batch input, int inputRow) {
    this(index, filter, filter.joins(), input, inputRow);
  }

  /** The same with given joins, or with none. */
  public FilteredRanking(
      Index<M> index,
      CandidateFilter filter,
      RowGoal.@Nullable Joins joins,
      @Nullable Batch input,
      int inputRow) {
    this.index = index;
    this.filter = filter;
    this.joins = joins;
    this.input = input;
    this.inputRow = inputRow;
  }

  /** So many best rows, or all if there are fewer. */
  public M best(int count) {
    if (joins == null && filter.passesAll()) {
      return index.best(count, null);
    }
    double joined = joins == null ? 1 : joins.share();
    boolean probes =
        joins == null
            || (!joins.hasCandidates() && count / joined <= joins.budget(filter.tableRows()));
    if (probes && reached == Strategy.TEST && (filter.passesAll() || filter.areAsked())) {
      double share =
          route.strategy() == Strategy.TEST
              ? route.share()
              : joined * (filter.passesAll() ? 1 : test().own.share());
      if (best(count, new Route(Strategy.TEST, share)) instanceof M found) {
        return found;
      }
    }
    if (probes
        && reached.compareTo(Strategy.SUPERSET) <= 0
        && filter.superset() instanceof RowIdSet rows) {
      route =
          joins == null && filter.isExactly(rows)
              ? Route.OF_SET
              : new Route(Strategy.SUPERSET, joined);
      if (rechecked(count, rows, joined) instanceof M found) {
        reached = route.strategy();
        return found;
      }
    }
    if (reached != Strategy.SET
        && !filter.passesAll()
        && filter.hasAllTiers()
        && best(count, new Route(Strategy.JOINED_SUPERSET, 1)) instanceof M found) {
      return found;
    }
    route = Route.OF_SET;
    reached = Strategy.SET;
    return index.best(count, rows());
  }

  /** The best rows by a given route; null if it is closed, or exceeds its budget. */
  public @Nullable M best(int count, Route given) {
    route = given;
    M found =
        switch (given.strategy()) {
          case TEST -> filter.hasAllTiers() ? tested(count) : null;
          case SUPERSET ->
              filter.looseSuperset() instanceof RowIdSet rows
                  ? rechecked(count, rows, given.share())
                  : null;
          case JOINED_SUPERSET ->
              joins == null || !filter.hasAllTiers()
                  ? null
                  : rechecked(count, joins.candidates(), 1);
          case SET -> index.best(count, rows());
        };
    reached = found == null ? reached : given.strategy();
    return found;
  }

  private @Nullable M tested(int count) {
    M found = index.bestPassing(count, test());
    filter.passingShare().observe(test().own.passed(), test().own.asked());
    return found;
  }

  /** That of the last search. */
  public Route route() {
    return route;
  }

  /** Rows that pass the filter, among them all that pass the joins; null for the whole table. */
  public @Nullable RowIdSet rows() {
    return joins == null ? filter.rowIds(input, inputRow) : filter.among(joins.candidates());
  }

  /** Null if too few of the best rows of a superset pass. */
  private @Nullable M rechecked(int count, RowIdSet superset, double joinedShare) {
    if (joins == null && filter.isExactly(superset)) {
      return index.best(count, superset);
    }
    double most = Math.min(Integer.MAX_VALUE - 8, MAX_RECHECKED * (count / joinedShare));
    for (double wanted = count / joinedShare; wanted <= most; ) {
      M best = index.best((int) wanted, superset);
      int[] positions = new int[best.count()];
      int passing = test().accepted(best.rowIds(), best.count(), positions);
      if (passing >= count || best.count() < (int) wanted) {
        return best.select(positions, Math.min(count, passing));
      }
      wanted = wanted * 1.3 * (count + 1) / (passing + 1) + 1;
    }
    return null;
  }

  private Test test() {
    if (test == null) {
      test = new Test(filter.asked(input, inputRow));
    }
    return test;
  }

  /** The filter, and then the joins: those must not see a row that a policy hides. */
  private final class Test implements BatchFilter {
    private final CandidateRows own;

    /** The rows that pass, if they are cached. */
    private final @Nullable RowIdSet known = filter.cached();

    Test(CandidateRows own) {
      this.own = own;
    }

    @Override
    public int accepted(long[] rowIds, int count, int[] positions) {
      if (count == 0) {
        return 0;
      }
      if (joins == null) {
        return ownAccepted(rowIds, count, positions);
      }
      if (filter.passesAll()) {
        return joins.accepted(rowIds, count, positions);
      }
      long[] passed = new long[ownAccepted(rowIds, count, positions)];
      Arrays.setAll(passed, i -> rowIds[positions[i]]);
      int[] joined = new int[passed.length];
      int both = passed.length == 0 ? 0 : joins.accepted(passed, passed.length, joined);
      for (int i = 0; i < both; i++) {
        positions[i] = positions[joined[i]];
      }
      return both;
    }

    private int ownAccepted(long[] rowIds, int count, int[] positions) {
      if (known == null) {
        return own.accepted(rowIds, count, positions);
      }
      int passing = 0;
      for (int i = 0; i < count; i++) {
        if (known.accepts(rowIds[i])) {
          positions[passing++] = i;
        }
      }
      return passing;
    }

    @Override
    public double share() {
      return route.share();
    }

    @Override
    public long budget(long tableRows) {
      return joins == null
          ? own.budget(tableRows)
          : filter.hasFinder()
              ? Math.min(own.budget(tableRows), joins.budget(tableRows))
              : joins.budget(tableRows);
    }
  }
}
