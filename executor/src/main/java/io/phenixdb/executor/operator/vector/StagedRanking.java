package io.phenixdb.executor.operator.vector;

import io.phenixdb.executor.operator.RowGoal;
import io.phenixdb.executor.operator.search.FilteredRanking;
import io.phenixdb.executor.operator.search.SearchRoutes;
import io.phenixdb.storage.index.vector.BatchFilter;
import io.phenixdb.storage.index.vector.SearchStages;
import io.phenixdb.storage.index.vector.VectorMatches;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The nearest rows to one query, in the order of {@link SearchStages}. Each stage takes the route
 * that it took for an earlier page. A later call for more rows resumes. Confined to one thread.
 */
final class StagedRanking {
  /** A keyset condition that rejects this many rows goes into the search, where it costs less. */
  private static final int MAX_REJECTED = 4096;

  private final TunedIndex index;
  private final Search search;
  private final SearchStages stages;
  private final List<SearchRoutes.Stage> routes;
  private final boolean hasUsualEffort;
  private final SearchRoutes.Known known;
  private FilteredRanking<VectorMatches> ranking;
  private int stagesRun;
  private boolean offered;

  /** The first row that a stage with the joins has found; negative before such a stage. */
  private int firstJoined = -1;

  /** The positions of the ordered rows that pass the joins and the keyset condition. */
  private int[] passing = {};

  private int tested;
  private boolean testedJoins;

  /**
   * What is searched for.
   *
   * @param rankings the search with all conditions but the keyset's, for some joins or none
   * @param whole the same with all conditions
   * @param keyset null on a page without a keyset condition
   * @param goal that of the enclosing top-N, or null
   * @param firstPage false after a keyset condition, and anywhere below an OFFSET, as in a hybrid
   *     rank
   * @param key identifies the search among {@code known}, whatever its page
   */
  record Search(
      Function<RowGoal.@Nullable Joins, FilteredRanking<VectorMatches>> rankings,
      Function<RowGoal.@Nullable Joins, FilteredRanking<VectorMatches>> whole,
      @Nullable BatchFilter keyset,
      @Nullable RowGoal goal,
      boolean hasOffset,
      boolean firstPage,
      SearchRoutes known,
      long key) {

    RowGoal.@Nullable Joins joins() {
      return goal == null ? null : goal.joins();
    }
  }

  /** A ranking whose first stage has at least some rows. */
  StagedRanking(TunedIndex index, Search search, int leastRows) {
    this.index = index;
    this.search = search;
    this.stages = new SearchStages(leastRows);
    this.hasUsualEffort = leastRows == 0;
    this.known =
        index.isExact()
            ? SearchRoutes.Known.NONE
            : search.known().find(search.key(), search.firstPage());
    this.routes = new ArrayList<>(known.stages());

    this.ranking = search.rankings().apply(null);
  }

  /** This many rows, or all if there are fewer. */
  VectorMatches best(int count) {
    if ((index.isExact() && stagesRun == 0) || !advance(count)) {
      index.repeat(null);
      return search.whole().apply(search.joins()).best(count);
    }
    if (!offered && hasUsualEffort && search.keyset() == null) {
      offered = true;
      index.offer(count);
    }
    RowGoal goal = search.goal();
    if (goal != null) {
      goal.mayHaveSkipped(stages::hasSkipped);
    }
    // A result that is shorter than its limit has all rows, also those that the order skips.
    boolean whole =
        goal == null ? passing.length < count && !search.hasOffset() : goal.wantsSkipped();
    return whole
        ? withSkipped(count)
        : stages.ordered().select(passing, Math.min(count, passing.length));
  }

  /** Runs stages until enough rows pass. False if the keyset condition rejects too many. */
  private boolean advance(int count) {
    test();
    while (passing.length < count && !stages.hasEnded()) {
      if (search.keyset() != null && tested - passing.length > MAX_REJECTED) {
        return false;
      }
      runStage(count);
      test();
    }
    return true;
  }

  private VectorMatches withSkipped(int count) {
    while (true) {
      int[] all = passing(stages.latest(), 0, firstJoined < 0 ? Integer.MAX_VALUE : 0);
      if (all.length >= count || stages.hasEnded()) {
        return stages.latest().select(all, Math.min(count, all.length));
      }
      runStage(count);
    }
  }

  private void runStage(int count) {
    SearchRoutes.Stage earlier =
        stagesRun < routes.size() && !index.isExact() ? routes.get(stagesRun) : null;
    if (firstJoined < 0
        && (earlier == null ? search.joins() != null : earlier.joined())
        && search.goal() instanceof RowGoal goal) {
      firstJoined = stages.ordered().count();
      ranking = search.rankings().apply(goal.confine());
      stages.restart();
    }
    // Exact results agree in their first rows anyway.
    int rows = index.isExact() ? Math.max(stages.nextRows(), count) : stages.nextRows();
    VectorMatches found = earlier == null ? null : repeated(rows, earlier);
    if (found == null) {
      index.repeat(null);
      found = ranking.best(rows);
      routes.subList(Math.min(stagesRun, routes.size()), routes.size()).clear();
      routes.add(new SearchRoutes.Stage(firstJoined >= 0, ranking.route(), index.tuning()));
      search.known().put(search.key(), routes);
    }
    stages.add(rows, found);
    stagesRun++;
  }

  /** Null if the route fails, or gives way to a newer effort of the index. */
  private @Nullable VectorMatches repeated(int rows, SearchRoutes.Stage earlier) {
    index.repeat(earlier.tuning());
    VectorMatches found = ranking.best(rows, earlier.route());
    return !known.keepsEffort() && index.isOutdated() ? null : found;
  }

  /** Brings {@link #passing} up to date. */
  private void test() {
    if (search.joins() != null && !testedJoins) {
      testedJoins = true;
      tested = 0;
      passing = new int[0];
    }
    int[] more =
        passing(stages.ordered(), tested, firstJoined < 0 ? Integer.MAX_VALUE : firstJoined);
    int before = passing.length;
    passing = Arrays.copyOf(passing, before + more.length);
    System.arraycopy(more, 0, passing, before, more.length);
    tested = stages.ordered().count();
  }

  /**
   * The positions from one on whose rows pass. From another on, they are known to pass the joins.
   */
  private int[] passing(VectorMatches rows, int from, int joinedFrom) {
    int[] positions = new int[rows.count() - from];
    Arrays.setAll(positions, i -> from + i);
    if (from < joinedFrom && search.joins() instanceof BatchFilter joins) {
      positions = accepted(joins, rows, positions);
    }
    return search.keyset() instanceof BatchFilter keyset
        ? accepted(keyset, rows, positions)
        : positions;
  }

  private static int[] accepted(BatchFilter filter, VectorMatches rows, int[] positions) {
    long[] rowIds = Arrays.stream(positions).mapToLong(i -> rows.rowIds()[i]).toArray();
    int[] kept = new int[rowIds.length];
    int count = rowIds.length == 0 ? 0 : filter.accepted(rowIds, rowIds.length, kept);
    return Arrays.stream(kept, 0, count).map(i -> positions[i]).toArray();
  }
}
