package io.phenixdb.executor.operator.search;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.operator.json.ScannedPaths;
import io.phenixdb.executor.operator.scan.SegmentScanOperator;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import java.util.BitSet;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The filter of a search, the ways to the rows that pass it, and what is known about it from one
 * run to the next. Thread-safe.
 *
 * @param condition over input columns then filter columns, or null when every row passes
 * @param ranges bounds that it implies, for skipping blocks
 * @param lookup finds the rows that pass, or null when no key or index fits
 * @param identity under which others ask the same, or null when each run may ask something else
 * @param fingerprint tells the filter from most others, also if it has no identity
 * @param members its conditions on members of a JSON column, or null
 * @param paths what it reads of JSONB columns, by their positions among the filter columns
 * @param share of the rows that passed last
 * @param recent which rows passed what was asked, by all searches of the database
 * @param indexes finds the partial index that has the rows that pass
 */
public record SearchFilter(
    @Nullable Evaluator condition,
    List<SegmentScanOperator.Range> ranges,
    @Nullable RowFinder lookup,
    @Nullable FilterIdentity identity,
    Fingerprint fingerprint,
    @Nullable MemberFilter members,
    ScannedPaths paths,
    FilterSelectivity share,
    RecentFilters recent,
    CoveringIndexes indexes) {

  /** The filter of a search that has not run yet. */
  public static SearchFilter of(
      PhysicalPlan.FilteredSearch plan,
      Function<Expression, Evaluator> compiler,
      List<SegmentScanOperator.Range> ranges,
      @Nullable RowFinder lookup,
      RecentFilters recent) {
    Expression condition = plan.filter();
    return new SearchFilter(
        condition == null ? null : compiler.apply(condition),
        ranges,
        lookup,
        FilterIdentity.of(plan, compiler),
        Fingerprint.of(condition),
        MemberFilter.of(plan, compiler),
        new ScannedPaths(
            plan.inputWidth() == 0 ? condition : null, List.of(), new BitSet(), compiler),
        new FilterSelectivity(),
        recent,
        new CoveringIndexes(plan, compiler));
  }
}
