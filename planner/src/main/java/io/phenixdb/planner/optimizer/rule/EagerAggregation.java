package io.phenixdb.planner.optimizer.rule;

import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.logical.convention.Rewrites;
import io.phenixdb.planner.logical.operator.AggregateOperator;
import io.phenixdb.planner.optimizer.estimate.ColumnOrigins;
import io.phenixdb.planner.optimizer.fact.Dependence;
import io.phenixdb.planner.optimizer.fact.Failure;
import io.phenixdb.planner.optimizer.joinorder.JoinReordering;
import io.phenixdb.planner.optimizer.selectivity.KnownColumn;
import io.phenixdb.planner.plan.physical.AggregateFunction;
import io.phenixdb.planner.plan.verification.Rule;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelHomogeneousShuttle;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.AggregateCall;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.logical.LogicalAggregate;
import org.apache.calcite.rel.metadata.RelMetadataQuery;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.type.SqlTypeUtil;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;

/**
 * Aggregates one side of a join by its keys first, where that saves grouping many rows by the texts
 * of the other side:
 *
 * <pre>
 * Aggregate(by name: SUM(x))        Aggregate(by name: SUM(s))
 *   Join(k = id)               =&gt;     Join(k = id)
 *     sales                             Aggregate(by k: SUM(x) AS s)
 *     customer                            sales
 *                                       customer
 * </pre>
 *
 * <p>The other side needs no unique key: each partner repeats a partial result as it would have
 * repeated the rows.
 *
 * <p>Source: W. Yan and P. Larson, "Eager Aggregation and Lazy Aggregation" (VLDB 1995).
 */
final class EagerAggregation extends RelHomogeneousShuttle {
  /** Fewer rows are grouped in less time than planning the alternative takes. */
  private static final double MIN_ROWS = 10_000;

  /**
   * Costs are in units of grouping one row by one number. A text with few values costs the same.
   */
  private static final double TEXT_KEY_COST = 4;

  private static final double FEW_TEXTS = 256;
  private static final double GROUP_COST = 8;

  /** The rewritten plan must be estimated to cost less than this share. */
  private static final double CLEAR_GAIN = 0.7;

  @Override
  public RelNode visit(LogicalAggregate visited) {
    RelNode rel = super.visit(visited);
    if (!(rel instanceof Aggregate aggregate)
        || aggregate.getGroupCount() == 0
        || aggregate.getGroupType() != Aggregate.Group.SIMPLE
        || !aggregate.getAggCallList().stream().allMatch(EagerAggregation::isDecomposable)) {
      return rel;
    }
    RelNode input = aggregate.getInput();
    List<RexNode> columns =
        List.copyOf(input.getCluster().getRexBuilder().identityProjects(input.getRowType()));
    while (input instanceof Project project && Dependence.readsOnlyItsRow(project)) {
      columns = RelOptUtil.pushPastProject(columns, project);
      input = project.getInput();
    }
    if (input instanceof Join join
        && join.getJoinType() == JoinRelType.INNER
        && Dependence.readsOnlyItsRow(join.getCondition())) {
      for (int side = 0; side < 2; side++) {
        Candidate candidate = new Candidate(aggregate, columns, join, side);
        if (candidate.isValid() && (Rule.EAGER_AGGREGATION.isForced() || candidate.pays())) {
          return candidate.rewritten();
        }
      }
    }
    return rel;
  }

  private static boolean isDecomposable(AggregateCall call) {
    return !call.isDistinct()
        && !call.hasFilter()
        && call.getCollation().getFieldCollations().isEmpty()
        && (SqlTypeUtil.isNumeric(call.getType()) || SqlTypeUtil.isBoolean(call.getType()))
        && combining(call) != null;
  }

  /** The function that combines the partial results of a call, or null. */
  private static @Nullable AggregateFunction combining(AggregateCall call) {
    if (call.getAggregation().getKind() == SqlKind.COUNT) {
      return AggregateFunction.SUM;
    }
    return call.getAggregation() instanceof AggregateOperator operator
        ? switch (operator.function()) {
          case SUM, MIN, MAX -> operator.function();
          default -> null;
        }
        : null;
  }

  /** The aggregation of one side of the join. */
  private static final class Candidate {
    private final Aggregate aggregate;

    /** The input columns of the aggregate, over the fields of the join. */
    private final List<RexNode> columns;

    private final Join join;
    private final int side;
    private final RelNode rows;
    private final int offset;
    private final ImmutableBitSet fields;
    private final List<RexNode> groups;

    /** The side's fields that the condition and the groups read. */
    private final ImmutableBitSet keys;

    Candidate(Aggregate aggregate, List<RexNode> columns, Join join, int side) {
      this.aggregate = aggregate;
      this.columns = columns;
      this.join = join;
      this.side = side;
      this.rows = join.getInput(side);
      this.offset = side == 0 ? 0 : join.getLeft().getRowType().getFieldCount();
      this.fields = ImmutableBitSet.range(offset, offset + rows.getRowType().getFieldCount());
      this.groups = aggregate.getGroupSet().asList().stream().map(columns::get).toList();
      this.keys = RelOptUtil.InputFinder.bits(groups, join.getCondition()).intersect(fields);
    }

    /** Arguments are also computed for rows without a partner. Equal keys must be identical. */
    boolean isValid() {
      return !keys.isEmpty()
          && keys.asList().stream()
              .map(key -> join.getRowType().getFieldList().get(key).getType())
              .allMatch(type -> SqlTypeUtil.isIntType(type) || SqlTypeUtil.isDate(type))
          && aggregate.getAggCallList().stream()
              .flatMap(call -> call.getArgList().stream())
              .map(columns::get)
              .allMatch(argument ->
                  fields.contains(RelOptUtil.InputFinder.bits(argument))
                      && Failure.of(argument) == Failure.NEVER);
    }

    boolean pays() {
      RelMetadataQuery estimates = join.getCluster().getMetadataQuery();
      double before = estimates.getRowCount(rows);
      if (before < MIN_ROWS) {
        return false;
      }
      double after = estimates.getRowCount(partial());
      double joined = estimates.getRowCount(join);
      double late = joined * (1 + groups.stream().mapToDouble(this::keyCost).sum());
      double eager = before * keys.cardinality() + after * GROUP_COST + late * after / before;
      return eager < CLEAR_GAIN * late;
    }

    private double keyCost(RexNode key) {
      KnownColumn column =
          key instanceof RexInputRef field ? ColumnOrigins.of(join, field.getIndex()) : null;
      boolean few = column != null && column.distinct() <= FEW_TEXTS;
      return SqlTypeUtil.isCharacter(key.getType()) && !few ? TEXT_KEY_COST : 1;
    }

    /** The keys, then a partial result for each call. */
    private RelNode partial() {
      List<RexNode> inputs = new ArrayList<>();
      keys.forEach(key -> inputs.add(RexInputRef.of(key - offset, rows.getRowType())));
      List<AggregateCall> calls = new ArrayList<>();
      for (AggregateCall call : aggregate.getAggCallList()) {
        int first = inputs.size();
        call.getArgList()
            .forEach(column -> inputs.add(RexUtil.shift(columns.get(column), -offset)));
        calls.add(call.withArgList(ImmutableBitSet.range(first, inputs.size()).asList()));
      }
      return LogicalAggregate.create(
          project(rows, inputs), List.of(), ImmutableBitSet.range(keys.cardinality()), null, calls);
    }

    RelNode rewritten() {
      RelNode partial = partial();
      int growth = partial.getRowType().getFieldCount() - fields.cardinality();
      RexShuttle renumbered =
          Rewrites.moved(field ->
              fields.get(field)
                  ? offset + keys.indexOf(field)
                  : side == 0 ? field + growth : field);
      RelNode joined =
          Plans.join(
              side == 0 ? partial : join.getLeft(),
              JoinRelType.INNER,
              side == 0 ? join.getRight() : partial,
              join.getCondition().accept(renumbered));
      List<RexNode> inputs = new ArrayList<>(renumbered.apply(groups));
      List<AggregateCall> calls = new ArrayList<>();
      for (AggregateCall call : aggregate.getAggCallList()) {
        inputs.add(RexInputRef.of(offset + keys.cardinality() + calls.size(), joined.getRowType()));
        calls.add(
            AggregateOperator.call(
                    Objects.requireNonNull(combining(call)),
                    call.getType(),
                    List.of(inputs.size() - 1))
                .withName(call.getName()));
      }
      List<String> names = aggregate.getRowType().getFieldNames();
      return LogicalAggregate.create(
          Plans.project(new JoinReordering().reorder(joined), inputs, names),
          List.of(),
          ImmutableBitSet.range(groups.size()),
          null,
          calls);
    }

    private static RelNode project(RelNode input, List<RexNode> expressions) {
      return Plans.project(input, expressions, null);
    }
  }
}
