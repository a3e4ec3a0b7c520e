package io.phenixdb.executor.operator.vector;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.Operator;
import io.phenixdb.executor.operator.search.CandidateFilter;
import io.phenixdb.executor.operator.search.RowCondition;
import io.phenixdb.executor.operator.search.SearchFilter;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.WorkingTableReads;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.VectorColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.read.RowIdSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Nearest-neighbour search, range search and kNN join: for each input row the nearest rows of a
 * table, nearest first.
 *
 * <p>With an index the filter and the tiers become a set of row ids that the search must stay
 * within; the set is computed once when it does not depend on the input row. Without an index the
 * table is scanned once for each input batch and a heap kept for each of its rows. Rows whose
 * distance is NULL come last, as ORDER BY puts them, and only where fewer than the wanted number
 * have one.
 */
public final class VectorSearchOperator implements Operator {
  private final PhysicalPlan.VectorSearch plan;
  private final Operator input;
  private final List<DataType> inputTypes;
  private final Evaluator query;
  private final @Nullable Evaluator limit;
  private final @Nullable Evaluator offset;
  private final @Nullable Evaluator radius;
  private final SearchFilter filter;
  private final @Nullable KeysetCondition keyset;
  private final PhysicalPlan.VectorSearch nullVectors;
  private final SearchFilter nullFilter;
  private final List<String> workingTables;
  private final int[] columns;

  /** A search. */
  public VectorSearchOperator(
      PhysicalPlan.VectorSearch plan,
      Operator input,
      List<DataType> inputTypes,
      @Nullable Evaluator radius,
      Function<Expression, Evaluator> compiler,
      Function<PhysicalPlan.FilteredSearch, SearchFilter> filters) {
    this.plan = plan;
    this.input = input;
    this.inputTypes = List.copyOf(inputTypes);
    this.query = compiler.apply(plan.query());
    this.limit = Optional.ofNullable(plan.limit()).map(compiler).orElse(null);
    this.offset = Optional.ofNullable(plan.offset()).map(compiler).orElse(null);
    this.keyset = KeysetCondition.of(plan, compiler, filters);
    this.radius = radius;
    this.filter = filters.apply(plan);
    this.nullVectors = plan.ofNullVectors();
    this.workingTables = WorkingTableReads.of(plan);
    this.nullFilter = filters.apply(nullVectors);
    this.columns = plan.tableColumns().stream().mapToInt(Integer::intValue).toArray();
  }

  @Override
  public BatchCursor open(ExecutionContext context) {
    SearchBounds bounds = SearchBounds.of(limit, offset, radius, plan.radiusInclusive(), context);
    RowCondition condition = new RowCondition(plan, inputTypes, filter.condition(), context);
    CandidateFilter candidates = new CandidateFilter(plan, filter, condition, context);
    NullDistances nulls =
        new NullDistances(
            plan,
            candidates,
            () -> context.once(nullVectors, workingTables, () -> withoutVector(context)),
            context);
    VectorMatcher matcher =
        plan.index() == null
            ? new ScanMatcher(plan, bounds, condition, filter.paths(), context)
            : new IndexMatcher(plan, bounds, candidates, keyset(context), context);
    if (plan.ranked() != null) {
      return new RankedCursor(
          (IndexMatcher) matcher,
          nulls,
          (VectorColumn) query.evaluate(Evaluator.ONE_ROW, context),
          bounds.count(),
          columns);
    }
    if (!bounds.limitsDistance()) {
      matcher = nulls.after(matcher, bounds.count());
    }
    return new VectorSearchCursor(plan, columns, input.open(context), query, matcher, context);
  }

  private IndexMatcher.@Nullable Keyset keyset(ExecutionContext context) {
    return keyset == null
        ? null
        : new IndexMatcher.Keyset(
            keyset,
            candidates(keyset.rest(), keyset.restFilter(), context),
            candidates(keyset.own(), keyset.ownFilter(), context));
  }

  /** They are cached like the rows of any other filter. */
  private RowIdSet withoutVector(ExecutionContext context) {
    return Objects.requireNonNull(candidates(nullVectors, nullFilter, context).rowIds(null, 0));
  }

  private CandidateFilter candidates(
      PhysicalPlan.VectorSearch search, SearchFilter compiled, ExecutionContext context) {
    return new CandidateFilter(
        search,
        compiled,
        new RowCondition(search, inputTypes, compiled.condition(), context),
        context);
  }
}
