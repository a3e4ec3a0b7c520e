package io.phenixdb.planner.optimizer.topn;

import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.logical.convention.Rewrites;
import io.phenixdb.planner.logical.operator.WindowOperator;
import io.phenixdb.planner.optimizer.adapter.search.Monotone;
import io.phenixdb.planner.optimizer.adapter.search.Rank;
import io.phenixdb.planner.optimizer.adapter.search.Threshold;
import io.phenixdb.planner.optimizer.adapter.segment.AccessPath;
import io.phenixdb.planner.optimizer.fact.LimitPushdown;
import io.phenixdb.planner.plan.physical.SortKey;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.AggregateCall;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Union;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexFieldCollation;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexOver;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexWindow;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.Nullable;

/**
 * Follows the leading keys of a sort down to the tables that decide them.
 *
 * <p>It passes an operator if this holds for every bound: given only the input rows whose keys are
 * before the bound, the operator returns exactly its output rows whose keys are before the bound.
 */
final class OrderTrace {

  /**
   * Where the trace has ended.
   *
   * @param route the input that it took at each operator
   * @param keys leading sort keys over {@code rel}
   * @param joined the highest operator above it with only joins, filters and projections in between
   * @param joinedKey the first key over that operator
   * @param thresholds conditions on the way that end the rows, with column 0 for the first key
   */
  record Source(
      List<Integer> route,
      RelNode rel,
      List<RexNode> keys,
      RelNode joined,
      RexNode joinedKey,
      List<RexNode> thresholds) {
    private Source below(int input, List<RexNode> inputKeys) {
      return new Source(
          Lineage.plus(route, input),
          rel.getInput(input),
          inputKeys,
          joined,
          joinedKey,
          thresholds);
    }

    private Source asTop() {
      return new Source(route, rel, keys, rel, keys.getFirst(), thresholds);
    }

    private Source with(RexNode threshold) {
      return new Source(route, rel, keys, joined, joinedKey, Lineage.plus(thresholds, threshold));
    }

    /** The access path that it is or that it projects; else null. */
    @Nullable RelNode table() {
      return AccessPath.of(rel) != null
          ? rel
          : rel instanceof Project project
                  && LimitPushdown.passes(project)
                  && AccessPath.of(project.getInput()) != null
              ? project.getInput()
              : null;
    }

    /** An expression over {@code rel}, over {@link #table}. */
    RexNode onTable(RexNode value) {
      return AccessPath.of(rel) != null ? value : RelOptUtil.pushPastProject(value, (Project) rel);
    }
  }

  private final RelNode root;
  private final List<SortKey> order;
  private final SortKey first;
  private final boolean omitsNulls;
  private final List<Source> sources = new ArrayList<>();
  private boolean groups;
  private boolean rejectsNulls;

  OrderTrace(RelNode root, List<SortKey> order) {
    this(root, order, false);
  }

  private OrderTrace(RelNode root, List<SortKey> order, boolean omitsNulls) {
    this.root = root;
    this.order = order;
    this.omitsNulls = omitsNulls;
    this.first = order.getFirst();
    List<RexNode> keys = order.stream().map(SortKey::column).map(Plans.columns(root)::get).toList();
    visit(new Source(List.of(), root, keys, root, keys.getFirst(), List.of()));
  }

  List<Source> sources() {
    return sources;
  }

  /** Whether it has passed no operator. */
  boolean isOfOneTable() {
    return sources.getFirst().route.isEmpty();
  }

  /** How many leading keys reach all sources. */
  int keyCount() {
    return sources.stream().mapToInt(source -> source.keys.size()).min().orElseThrow();
  }

  /** Whether it has passed an operator that looks at several rows together. */
  boolean groups() {
    return groups;
  }

  /** Whether it is valid only as long as no first key is NULL. */
  boolean rejectsNulls() {
    return rejectsNulls;
  }

  /** Whether its plan lacks some of the last rows of the query, whose first key is NULL. */
  boolean omitsNulls() {
    return omitsNulls;
  }

  /** The trace of an equivalent plan. */
  OrderTrace rewritten(UnaryOperator<RelNode> rewrite) {
    return new OrderTrace(rewrite.apply(root), order, omitsNulls);
  }

  /** The trace with an equivalent operator in the place of each source. */
  OrderTrace continued(Function<Source, RelNode> equivalent) {
    List<RelNode> others = sources.stream().map(equivalent).toList();
    return others.equals(sources.stream().map(Source::rel).toList())
        ? this
        : rewritten(_ -> replaced(others));
  }

  /**
   * The trace without the unmatched rows of the outer joins at which it has ended, if those rows
   * have no distance and come last.
   *
   * @param normalization turns an outer join below a filter into an inner join
   */
  OrderTrace pastOuterJoins(UnaryOperator<RelNode> normalization) {
    OrderTrace matched = first.nullsFirst() ? this : continued(OrderTrace::matchedRows);
    return matched.equals(this)
        ? this
        : new OrderTrace(normalization.apply(matched.root), order, true);
  }

  private static RelNode matchedRows(Source at) {
    if (!(at.rel instanceof Join join)
        || (join.getJoinType() != JoinRelType.LEFT && join.getJoinType() != JoinRelType.RIGHT)
        || !(Monotone.findStrict(at.keys.getFirst(), Rank::isDistance)
            instanceof Monotone(RexCall distance, _, _))) {
      return at.rel;
    }
    int width = join.getLeft().getRowType().getFieldCount();
    boolean isOptional =
        distance.getOperands().stream()
            .anyMatch(vector ->
                vector instanceof RexInputRef column
                    && (column.getIndex() < width) == join.getJoinType().generatesNullsOnLeft());
    return isOptional
        ? Plans.filter(join, List.of(Lineage.retyped(join.getCondition(), join)))
        : join;
  }

  /** The traced plan with other operators in the place of the sources. */
  RelNode replaced(List<RelNode> replacements) {
    RelNode plan = root;
    for (int i = 0; i < sources.size(); i++) {
      plan = replaced(plan, sources.get(i).route, replacements.get(i));
    }
    return plan;
  }

  /** A plan with another operator at the end of a route. */
  static RelNode replaced(RelNode rel, List<Integer> route, RelNode replacement) {
    return route.isEmpty()
        ? replacement
        : Plans.withInput(
            rel,
            route.getFirst(),
            replaced(rel.getInput(route.getFirst()), route.subList(1, route.size()), replacement));
  }

  private void visit(Source at) {
    if (at.table() != null) {
      sources.add(at);
    } else if (at.rel instanceof Union union && Plans.hasOneRowType(union)) {
      groups |= !union.all;
      for (int i = 0; i < union.getInputs().size(); i++) {
        RelNode input = union.getInput(i);
        visit(at.below(i, leading(at.keys, key -> Lineage.retyped(key, input))).asTop());
      }
    } else if (Lineage.of(at.rel, at.keys.getFirst()) instanceof Lineage from) {
      visit(
          withThresholds(at)
              .below(
                  from.input(),
                  leading(
                      at.keys,
                      key ->
                          Lineage.of(at.rel, key) instanceof Lineage own
                                  && own.input() == from.input()
                              ? own.value()
                              : null)));
    } else {
      visitGroups(at);
    }
  }

  /** Notes the conditions of a filter that reject all rows from some first key on. */
  private Source withThresholds(Source at) {
    RexNode key = at.keys.getFirst();
    Source bounded = at;
    if (at.rel instanceof Filter filter) {
      RexNode column = new RexInputRef(0, key.getType());
      for (RexNode conjunct :
          Threshold.conjuncts(filter.getCondition(), root.getCluster().getRexBuilder())) {
        if (Threshold.of(conjunct, key::equals) instanceof Threshold threshold
            && threshold.upper() != first.descending()) {
          bounded =
              bounded.with(
                  conjunct.accept(
                      key instanceof RexInputRef
                          ? Rewrites.columns(_ -> column)
                          : Rewrites.calls(call -> call.equals(key) ? column : null)));
        }
      }
    }
    return bounded;
  }

  private void visitGroups(Source at) {
    List<RexNode> keys =
        switch (at.rel) {
          case Aggregate aggregate
              when aggregate.getGroupType() == Aggregate.Group.SIMPLE
                  && aggregate.getGroupCount() > 0 ->
              below(aggregate, at.keys);
          case Project window -> below(window, RelOptUtil.pushPastProject(at.keys, window));
          default -> List.of();
        };
    if (keys.isEmpty()) {
      sources.add(at);
    } else {
      groups = true;
      visit(at.below(0, keys).asTop());
    }
  }

  /** The keys before the first one that cannot be restated. */
  private static List<RexNode> leading(
      List<RexNode> keys, Function<RexNode, @Nullable RexNode> restated) {
    List<RexNode> below = new ArrayList<>();
    while (below.size() < keys.size()
        && restated.apply(keys.get(below.size())) instanceof RexNode key) {
      below.add(key);
    }
    return below;
  }

  /**
   * Group keys and their ranks pass. So does a minimum or maximum, which the first row of its group
   * decides.
   */
  private List<RexNode> below(Aggregate aggregate, List<RexNode> keys) {
    List<RexNode> input = Plans.columns(aggregate.getInput());
    int count = aggregate.getGroupCount();
    if (Monotone.findStrict(keys.getFirst(), RexInputRef.class::isInstance)
            instanceof Monotone(RexInputRef column, boolean increasing, _)
        && column.getIndex() >= count) {
      AggregateCall extreme = aggregate.getAggCallList().get(column.getIndex() - count);
      SqlKind kind = increasing == first.descending() ? SqlKind.MAX : SqlKind.MIN;
      if (extreme.getAggregation().getKind() != kind
          || !aggregate.getAggCallList().stream()
              .allMatch(call -> needsFirstRowOnly(call, extreme))) {
        return List.of();
      }
      rejectsNulls |= first.nullsFirst();
      return List.of(
          keys.getFirst()
              .accept(Rewrites.substituted(_ -> input.get(extreme.getArgList().getFirst()))));
    }
    RexShuttle grouped =
        Rewrites.substituted(field -> input.get(aggregate.getGroupSet().nth(field)));
    return leading(
        keys,
        key ->
            Monotone.find(
                        key,
                        part ->
                            (part instanceof RexInputRef || Rank.isCall(part))
                                && RelOptUtil.InputFinder.bits(part).length() <= count)
                    == null
                ? null
                : key.accept(grouped));
  }

  private static boolean needsFirstRowOnly(AggregateCall call, AggregateCall extreme) {
    return !call.hasFilter()
        && call.getAggregation().getKind() == extreme.getAggregation().getKind()
        && call.getArgList().equals(extreme.getArgList());
  }

  /** Partition keys pass. So does the order of a window that only reads the rows before. */
  private List<RexNode> below(Project project, List<RexNode> keys) {
    List<RexNode> partitioned =
        leading(keys, key -> Rewrites.isPartitionKey(project, key) ? key : null);
    return partitioned.isEmpty()
            && Rewrites.windows(project.getProjects()).stream()
                .allMatch(over -> ranksBy(over, keys.getFirst()))
        ? keys.subList(0, 1)
        : partitioned;
  }

  private boolean ranksBy(RexOver over, RexNode key) {
    RexWindow window = over.getWindow();
    RexFieldCollation inWindow =
        window.orderKeys.stream()
            .filter(each -> !window.partitionKeys.contains(each.left))
            .findFirst()
            .orElse(null);
    if (inWindow == null
        || !looksBackOnly(over)
        || !(Monotone.findStrict(key, inWindow.left::equals) instanceof Monotone function)) {
      return false;
    }
    boolean nullsFirst = inWindow.getNullDirection() == RelFieldCollation.NullDirection.FIRST;
    rejectsNulls |= first.nullsFirst() && !nullsFirst;
    boolean sameDirection = inWindow.getDirection().isDescending() == first.descending();
    return function.increasing() == sameDirection
        && (first.nullsFirst() || !nullsFirst || !inWindow.left.getType().isNullable());
  }

  /** Whether a window function reads no row behind the peers of the current one. */
  private static boolean looksBackOnly(RexOver over) {
    List<RexNode> arguments = over.getOperands();
    return switch (WindowOperator.functionOf(over)) {
      case ROW_NUMBER, RANK, DENSE_RANK -> true;
      case LAG ->
          arguments.size() == 1
              || (arguments.get(1) instanceof RexLiteral rows
                  && rows.getValue() instanceof Number count
                  && count.doubleValue() >= 0);
      case AGGREGATE, FIRST_VALUE, LAST_VALUE, NTH_VALUE ->
          !over.getWindow().getUpperBound().isFollowing();
      case PERCENT_RANK, CUME_DIST, NTILE, LEAD, ANOMALY_SCORE -> false;
    };
  }
}
