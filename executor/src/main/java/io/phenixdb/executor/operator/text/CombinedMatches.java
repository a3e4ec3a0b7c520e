package io.phenixdb.executor.operator.text;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.Gather;
import io.phenixdb.executor.operator.Operator;
import io.phenixdb.executor.operator.search.FilteredRanking;
import io.phenixdb.planner.plan.physical.MatchCombination;
import io.phenixdb.planner.plan.physical.MatchCombination.RowSet;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.catalog.TextIndexDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.engine.read.TextReader;
import io.phenixdb.storage.index.text.postings.ScoredList;
import io.phenixdb.storage.index.text.postings.ScoredRows;
import io.phenixdb.storage.index.text.postings.TextMatches;
import io.phenixdb.storage.index.vector.BatchFilter;
import io.phenixdb.storage.index.vector.RowFilter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The matches of several queries. A condition that asks for any of the ranked fields is tested
 * inside the ranking. Any other is evaluated first, as a set of rows.
 */
final class CombinedMatches implements MatchSource {
  private final List<CompiledMatch.Bound> matches;
  private final WeightedSum sum;
  private final Access access;
  private final ExecutionContext context;
  private final List<RowSet> conditions;
  private final Map<CompiledMatch.Bound, TextMatches> found = new HashMap<>();
  private @Nullable Ranked ranked;

  /** Gives the reader of an index, and the operator of an ordinary condition. */
  record Access(
      Function<TextIndexDefinition, TextReader> readers, Function<PhysicalPlan, Operator> plans) {}

  /**
   * What all rounds of a ranking share.
   *
   * @param demands sets of fields; a row must match a field of each
   * @param within the rows that pass the other conditions, or null if there are none
   */
  private record Ranked(
      List<FieldRanking.Input> lists,
      RowFilter visible,
      List<int[]> demands,
      @Nullable RowIdSet within) {}

  /**
   * The matches of one run.
   *
   * @param rows the rows that qualify, or null for all
   */
  CombinedMatches(
      List<CompiledMatch.Bound> matches,
      @Nullable RowSet rows,
      WeightedSum sum,
      Access access,
      ExecutionContext context) {
    this.matches = matches;
    this.sum = sum;
    this.access = access;
    this.context = context;
    this.conditions =
        rows instanceof MatchCombination.Intersection all
            ? all.sets()
            : Stream.ofNullable(rows).toList();
  }

  @Override
  public boolean hasNullScores() {
    return sum.isNull();
  }

  @Override
  public TextMatches all() {
    long[] rowIds = intersection(conditions).toArray();
    List<ScoredRows> fields = sum.fields().stream().map(this::find).map(ScoredRows::new).toList();
    double[] scores = new double[rowIds.length];
    double[] row = new double[fields.size()];
    for (int i = 0; i < rowIds.length; i++) {
      for (int field = 0; field < row.length; field++) {
        row[field] = fields.get(field).score(rowIds[i]);
      }
      scores[i] = sum.of(row);
    }
    return new TextMatches(rowIds, scores, rowIds.length);
  }

  private TextMatches find(CompiledMatch.Bound match) {
    context.checkCancelled();
    return found.computeIfAbsent(
        match, _ -> access.readers().apply(match.index()).all(match.prepared(context)));
  }

  private RowIdSet rows(RowSet set) {
    return switch (set) {
      case MatchCombination.Matching one -> UnmatchedRows.rowIds(find(matches.get(one.match())));
      case MatchCombination.Selected selected -> selected(access.plans().apply(selected.rowIds()));
      case MatchCombination.Intersection all -> intersection(all.sets());
      case MatchCombination.Union union -> {
        RowIdSet rows = new RowIdSet();
        union.sets().forEach(each -> rows(each).forEach(rows::add));
        yield rows;
      }
    };
  }

  private RowIdSet intersection(List<RowSet> sets) {
    RowIdSet rows = rows(sets.getFirst());
    for (int i = 1; i < sets.size() && rows.size() > 0; i++) {
      rows = rows.intersection(rows(sets.get(i)));
    }
    return rows;
  }

  private RowIdSet selected(Operator rowIds) {
    RowIdSet rows = new RowIdSet();
    try (BatchCursor cursor = Gather.open(rowIds, context)) {
      while (cursor.next() instanceof Batch batch) {
        context.checkCancelled();
        for (int i = 0; i < batch.size(); i++) {
          rows.add(((LongColumn) batch.column(0)).get(i));
        }
      }
    }
    return rows;
  }

  private Ranked ranked() {
    if (ranked == null) {
      ranked = newRanked();
    }
    return ranked;
  }

  private Ranked newRanked() {
    List<FieldRanking.Input> lists = new ArrayList<>();
    RowFilter visible = RowFilter.ALL;
    for (int field = 0; field < sum.fields().size(); field++) {
      CompiledMatch.Bound match = sum.fields().get(field);
      TextReader.Lists ofField =
          access.readers().apply(match.index()).lists(match.prepared(context));
      for (ScoredList list : ofField.lists()) {
        lists.add(new FieldRanking.Input(field, list));
      }
      visible = ofField.visible() instanceof RowFilter test ? test : visible;
    }
    lists.sort(Comparator.comparingLong(input -> input.list().firstRowId()));
    List<int[]> demands = new ArrayList<>();
    List<RowSet> others = new ArrayList<>();
    for (RowSet condition : conditions) {
      int[] fields = fields(condition).toArray();
      if (Arrays.stream(fields).allMatch(field -> field >= 0)) {
        demands.add(fields);
      } else {
        others.add(condition);
      }
    }
    return new Ranked(lists, visible, demands, others.isEmpty() ? null : intersection(others));
  }

  /** The ranked fields of a union, with -1 for each other set in it. */
  private IntStream fields(RowSet set) {
    return switch (set) {
      case MatchCombination.Matching one ->
          IntStream.of(sum.fields().indexOf(matches.get(one.match())));
      case MatchCombination.Union union -> union.sets().stream().flatMapToInt(this::fields);
      case MatchCombination.Selected _, MatchCombination.Intersection _ -> IntStream.of(-1);
    };
  }

  @Override
  public TextMatches best(int count, @Nullable RowIdSet rows) {
    Ranked search = ranked();
    RowIdSet within = search.within();
    RowFilter filter =
        rowId ->
            (rows == null || rows.accepts(rowId))
                && (within == null || within.accepts(rowId))
                && search.visible().accepts(rowId);
    return new FieldRanking(sum, search.demands(), filter, count)
        .run(search.lists(), context::checkCancelled);
  }

  @Override
  public @Nullable TextMatches bestPassing(int count, BatchFilter test) {
    return TextReader.bestPassing(count, test, most -> best(most, null));
  }

  /** A negative weight can put rows that match behind those that do not. */
  @Override
  public TextMatches first(
      int count, FilteredRanking<TextMatches> ranking, UnmatchedRows unmatched) {
    TextMatches best = ranking.best(count);
    if (!ranked().demands().isEmpty()) {
      return best;
    }
    double zero = sum.of(new double[sum.fields().size()]);
    boolean isFull = best.count() >= count;
    if (isFull && Double.compare(best.scores()[count - 1], zero) >= 0) {
      return best;
    }
    RowIdSet accepted = ranking.rows();
    if (ranked().within() instanceof RowIdSet within) {
      accepted = accepted == null ? within : accepted.intersection(within);
    }
    TextMatches matching = isFull ? best(Integer.MAX_VALUE, accepted) : best;
    return UnmatchedRows.merged(best, unmatched.first(count, matching, accepted), zero, count);
  }
}
