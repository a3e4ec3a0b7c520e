package io.phenixdb.executor.operator.text;

import static java.util.Objects.requireNonNull;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.operator.Cursors;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.Operator;
import io.phenixdb.executor.operator.RowCount;
import io.phenixdb.executor.operator.scan.TierFilter;
import io.phenixdb.executor.operator.search.CandidateFilter;
import io.phenixdb.executor.operator.search.FilteredRanking;
import io.phenixdb.executor.operator.search.RowCondition;
import io.phenixdb.executor.operator.search.SearchFilter;
import io.phenixdb.executor.operator.search.UnindexedRows;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.MatchCombination;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.catalog.TextIndexDefinition;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.engine.read.TextReader;
import io.phenixdb.storage.index.text.postings.TextMatches;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Full-text search: the rows that match, all of them or the best. */
public final class TextSearchOperator implements Operator {
  private final PhysicalPlan.TextSearch plan;
  private final List<CompiledMatch> matches;
  private final Map<Expression, Evaluator> weights = new HashMap<>();
  private final IdentityHashMap<PhysicalPlan, Operator> selections = new IdentityHashMap<>();
  private final @Nullable Evaluator limit;
  private final @Nullable Evaluator offset;
  private final SearchFilter filter;

  /**
   * A search.
   *
   * @param constants compiles the queries, the weights, the limit and the offset
   * @param plans compiles the ordinary conditions that are combined with matches
   */
  public TextSearchOperator(
      PhysicalPlan.TextSearch plan,
      Function<Expression, Evaluator> constants,
      Function<PhysicalPlan, Operator> plans,
      SearchFilter filter) {
    this.plan = plan;
    this.matches = plan.matches().stream().map(each -> CompiledMatch.of(each, constants)).toList();
    this.limit = Optional.ofNullable(plan.limit()).map(constants).orElse(null);
    this.offset = Optional.ofNullable(plan.offset()).map(constants).orElse(null);
    this.filter = filter;
    if (plan.combination() instanceof MatchCombination combination) {
      combination.weights().forEach(weight -> weights.computeIfAbsent(weight, constants));
      combination.plans().forEach(rowIds -> selections.computeIfAbsent(rowIds, plans));
    }
  }

  @Override
  public BatchCursor open(ExecutionContext context) {

    TableReader table = context.transaction().read(plan.table());
    RowCondition condition = new RowCondition(plan, List.of(), filter.condition(), context);
    CandidateFilter candidates = new CandidateFilter(plan, filter, condition, context);
    MatchSource source = source(index -> reader(index, candidates, context), context);
    if (limit == null) {
      return new MatchCursor(
          plan,
          inTiers(source.all(), table),
          source.hasNullScores(),
          plan.filter() == null ? null : condition,
          context);
    }
    long wanted = RowCount.limit(limit, context, Integer.MAX_VALUE);
    long skipped = Math.min(RowCount.offset(offset, context), Integer.MAX_VALUE);
    int most = (int) Math.min(Math.min(wanted, Integer.MAX_VALUE) + skipped, Integer.MAX_VALUE - 8);
    if (most == 0) {
      return Cursors.empty();
    }

    TextMatches first =
        source.first(
            most,
            new FilteredRanking<>(source, candidates, null, 0),
            new UnmatchedRows(table, context.statistics(plan)));
    return new MatchCursor(plan, first, source.hasNullScores(), null, context);
  }

  private TextReader reader(
      TextIndexDefinition planned, CandidateFilter candidates, ExecutionContext context) {
    return filter.indexes().texts(planned, context) instanceof TextIndexDefinition covering
        ? context.transaction().read(covering)
        : new ScannedTexts(
            new UnindexedRows(plan, context), planned, () -> candidates.rowIds(null, 0));
  }

  private MatchSource source(
      Function<TextIndexDefinition, TextReader> readers, ExecutionContext context) {
    if (!(plan.combination() instanceof MatchCombination combination)) {
      CompiledMatch.Bound only = matches.getFirst().bind(context);
      return new SingleMatch(
          readers.apply(only.index()), only.prepared(context), plan.matchesOnly());
    }
    List<CompiledMatch.Bound> bound = matches.stream().map(each -> each.bind(context)).toList();
    return new CombinedMatches(
        bound,
        combination.rows(),
        new WeightedSum(
            combination.score(),
            bound,
            weight -> requireNonNull(weights.get(weight)).value(context)),
        new CombinedMatches.Access(readers, rowIds -> requireNonNull(selections.get(rowIds))),
        context);
  }

  private TextMatches inTiers(TextMatches found, TableReader table) {
    if (TierFilter.all(plan.tiers())) {
      return found;
    }
    int count = 0;
    for (int i = 0; i < found.count(); i++) {
      if (plan.tiers().contains(table.tier(found.rowIds()[i]))) {
        found.rowIds()[count] = found.rowIds()[i];
        found.scores()[count++] = found.scores()[i];
      }
    }
    return new TextMatches(found.rowIds(), found.scores(), count);
  }
}
