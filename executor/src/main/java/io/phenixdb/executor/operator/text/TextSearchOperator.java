package io.phenixdb.executor.operator.text;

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
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.catalog.TextIndexDefinition;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.type.ExtendedValues;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.engine.read.TextReader;
import io.phenixdb.storage.index.text.QueryText;
import io.phenixdb.storage.index.text.postings.TextMatches;
import io.phenixdb.storage.index.vector.BatchFilter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Search by words: the rows that match, all of them or the best. */
public final class TextSearchOperator implements Operator {
  private final PhysicalPlan.TextSearch plan;
  private final Evaluator query;
  private final @Nullable Evaluator synonyms;
  private final @Nullable Evaluator limit;
  private final @Nullable Evaluator offset;
  private final SearchFilter filter;

  /**
   * A search.
   *
   * @param constants compiles the query, the limit and the offset
   */
  public TextSearchOperator(
      PhysicalPlan.TextSearch plan,
      Function<Expression, Evaluator> constants,
      SearchFilter filter) {
    this.plan = plan;
    this.query = constants.apply(plan.query().text());
    this.synonyms = Optional.ofNullable(plan.query().synonyms()).map(constants).orElse(null);
    this.limit = Optional.ofNullable(plan.limit()).map(constants).orElse(null);
    this.offset = Optional.ofNullable(plan.offset()).map(constants).orElse(null);
    this.filter = filter;
  }

  @Override
  public BatchCursor open(ExecutionContext context) {
    QueryText words =
        new QueryText(
            plan.query().mode(),
            text(query, context),
            plan.query().typos(),
            text(synonyms, context));
    TextReader.Prepared prepared = context.textQuery(plan.index().id(), words);

    TableReader table = context.transaction().read(plan.table());
    RowCondition condition = new RowCondition(plan, List.of(), filter.condition(), context);
    CandidateFilter candidates = new CandidateFilter(plan, filter, condition, context);
    TextReader index =
        filter.indexes().texts(plan.index(), context) instanceof TextIndexDefinition covering
            ? context.transaction().read(covering)
            : new ScannedTexts(
                new UnindexedRows(plan, context), plan.index(), () -> candidates.rowIds(null, 0));
    if (limit == null) {
      return new MatchCursor(
          plan,
          inTiers(index.all(prepared), table),
          plan.filter() == null ? null : condition,
          context);
    }
    long wanted = RowCount.limit(limit, context, Integer.MAX_VALUE);
    if (offset != null) {
      wanted += RowCount.offset(offset, context);
    }
    int most = (int) Math.min(wanted, Integer.MAX_VALUE - 8);
    if (most == 0) {
      return Cursors.empty();
    }
    FilteredRanking<TextMatches> ranking =
        new FilteredRanking<>(new Scores(index, prepared), candidates, null, 0);
    TextMatches best = ranking.best(most);
    return new MatchCursor(
        plan,
        plan.matchesOnly() || best.count() >= most
            ? best
            : new UnmatchedRows(table, ranking, context.statistics(plan)).added(best, most),
        null,
        context);
  }

  private static String text(@Nullable Evaluator constant, ExecutionContext context) {
    if (constant == null || !(constant.value(context) instanceof byte[] text)) {
      return "";
    }
    return new String(
        constant.type().extension() == null ? text : ExtendedValues.key(text),
        StandardCharsets.UTF_8);
  }

  private record Scores(TextReader index, TextReader.Prepared query)
      implements FilteredRanking.Index<TextMatches> {
    @Override
    public TextMatches best(int count, @Nullable RowIdSet rows) {
      return index.best(query, count, rows);
    }

    @Override
    public @Nullable TextMatches bestPassing(int count, BatchFilter test) {
      return index.bestAsking(query, count, test);
    }
  }

  private TextMatches inTiers(TextMatches matches, TableReader table) {
    if (TierFilter.all(plan.tiers())) {
      return matches;
    }
    int count = 0;
    for (int i = 0; i < matches.count(); i++) {
      if (plan.tiers().contains(table.tier(matches.rowIds()[i]))) {
        matches.rowIds()[count] = matches.rowIds()[i];
        matches.scores()[count++] = matches.scores()[i];
      }
    }
    return new TextMatches(matches.rowIds(), matches.scores(), count);
  }
}
