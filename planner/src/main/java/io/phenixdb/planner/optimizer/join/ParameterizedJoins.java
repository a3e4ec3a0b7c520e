package io.phenixdb.planner.optimizer.join;

import io.phenixdb.planner.logical.convention.LoweredRel;
import io.phenixdb.planner.logical.convention.PhysicalPlans;
import io.phenixdb.planner.logical.convention.PlanLowering;
import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.optimizer.adapter.segment.AccessPath;
import io.phenixdb.planner.optimizer.cost.PlanCost;
import io.phenixdb.planner.optimizer.fact.Dependence;
import io.phenixdb.planner.optimizer.rule.PerRowJoin;
import io.phenixdb.planner.plan.physical.AdaptivePlan;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.PlanColumn;
import io.phenixdb.planner.plan.physical.PlanNotes;
import io.phenixdb.planner.plan.verification.Rule;
import io.phenixdb.storage.column.batch.Batch;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.Union;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.jspecify.annotations.Nullable;

/**
 * Lowers joins, and passes the keys of a small side into the other side where that is cheaper.
 * Confined to one query.
 *
 * <pre>
 * Join(k = g)             ParameterizedJoin(w := small)
 *   small           =&gt;      Join(k = g)
 *   Aggregate(g)              w
 *     Scan(t)                 Aggregate(g)
 *                               lookups of w.k in t
 * </pre>
 */
public final class ParameterizedJoins {
  /**
   * The parameterized plan must be this many times cheaper, since its estimates are less certain.
   */
  private static final double MIN_GAIN = 1.5;

  /** Each rejected attempt lowers a subplan again. This bounds the planning time. */
  private static final int MAX_REJECTIONS = 8;

  /** So many rows are joined one by one, whatever the estimates say. */
  private static final double FEW_RUNS = 200;

  private final PlanLowering lowering;

  private final Set<RelNode> keySources = Collections.newSetFromMap(new IdentityHashMap<>());
  private int rejections;
  private int names;
  private boolean inFallback;

  /** The joins of one query. */
  public ParameterizedJoins(PlanLowering lowering) {
    this.lowering = lowering;
  }

  /** A name for the working table of an outer side. */
  public String newName() {
    return "$outer" + ++names;
  }

  /** Whether {@link KeyPushdown} has added a join. */
  private boolean isRestriction(Join join) {
    return keySources.contains(join.getRight());
  }

  /** The cheapest plan of a join. */
  public PhysicalPlan lower(Join join) {
    if (inFallback || isRestriction(join)) {
      return ordinary(join);
    }
    int first = leastRows(join.getRight()) < leastRows(join.getLeft()) ? 1 : 0;
    for (int outer : new int[] {first, 1 - first}) {

      if (AccessPath.of(join.getInput(1 - outer)) != null
          && byLookups(join) instanceof PhysicalPlan lookups) {
        return isByUniqueKey(lookups)
            ? lookups
            : Objects.requireNonNullElse(indexNestedLoop(join, outer), lookups);
      }
      if (rejections < MAX_REJECTIONS
          && canRestrict(join, outer)
          && Rule.KEY_PUSHDOWN.attempt(() -> parameterized(join, outer))
              instanceof PhysicalPlan plan) {
        return plan;
      }
      if (indexNestedLoop(join, outer) instanceof PhysicalPlan plan) {
        return plan;
      }
    }
    return ordinary(join);
  }

  /** A join by lookups into one side if they are cheaper, and else of both whole sides. */
  private PhysicalPlan ordinary(Join join) {
    return byLookups(join) instanceof PhysicalPlan lookups ? lookups : lowering.wholeJoin(join);
  }

  private @Nullable PhysicalPlan byLookups(Join join) {
    return LookupJoin.lower(lowering, join) instanceof PhysicalPlan lookups
        ? lookups
        : TurnedJoin.lower(lowering, join);
  }

  /** Runs a lateral join row by row for few rows, and decorrelated for many. */
  public PhysicalPlan lower(PerRowJoin join) {
    RelNode left = join.getInput();
    String name = newName();
    List<PlanColumn> columns = lowering.columns(left.getRowType());
    PhysicalPlan outer = PhysicalPlans.converted(lowering.lower(left), columns);
    Correlate few =
        join.asCorrelate(LoweredRel.workingTable(left, name, columns, Plans.rows(left)));
    PhysicalPlan.Apply body = lowering.apply(lowering.lower(few.getLeft()), few, lowering::plan);

    double many = Math.max(Plans.rows(left), Batch.TARGET_ROWS);
    PhysicalPlan fallback =
        PhysicalPlans.converted(
            lowering.plan(join.asCorrelate(LoweredRel.workingTable(left, name, columns, many))),
            body.columns());
    if (!PerRowJoin.isAllowed(body.right(), lowering.context())) {
      return new AdaptivePlan.ParameterizedJoin(
          name, outer, fallback, fallback, Long.MAX_VALUE, lowering.notes(join));
    }
    PlanCost costs = new PlanCost(lowering.context().statistics());
    long maxRows =
        isQuadratic(fallback)
            ? Long.MAX_VALUE
            : (long) Math.max(FEW_RUNS, costs.of(fallback) / costs.of(body.right()));
    return new AdaptivePlan.ParameterizedJoin(
        name, outer, body, fallback, maxRows, lowering.notes(join));
  }

  /** See {@link PlanLowering#forOneRow}. */
  public PhysicalPlan forOneRow(Correlate join, PhysicalPlan fallback) {
    RelNode left = join.getLeft();
    String name = newName();
    List<PlanColumn> columns = lowering.columns(left.getRowType());
    PhysicalPlan row = lowering.lower(LoweredRel.workingTable(left, name, columns, 1));
    PhysicalPlan both = lowering.apply(row, join, lowering::plan);
    return new AdaptivePlan.ParameterizedJoin(
        name,
        PhysicalPlans.converted(lowering.plan(left), columns),
        PhysicalPlans.picked(
            both,
            IntStream.range(columns.size(), both.columns().size()).boxed().toList(),
            fallback.columns()),
        fallback,
        1,
        fallback.notes());
  }

  /** No other index finds fewer rows than such lookups, so no other plan is tried. */
  private static boolean isByUniqueKey(PhysicalPlan lookups) {
    return lookups instanceof PhysicalPlan.Project columns
        ? isByUniqueKey(columns.input())
        : lookups instanceof PhysicalPlan.KeyLookupJoin join && join.index() == null;
  }

  private static boolean isQuadratic(PhysicalPlan plan) {
    return plan instanceof PhysicalPlan.NestedLoopJoin
        || plan.inputs().stream().anyMatch(ParameterizedJoins::isQuadratic);
  }

  /** The rows of the most selective table, from which a side's joins can start. */
  private static double leastRows(RelNode rel) {
    DoubleStream inputs = rel.getInputs().stream().mapToDouble(ParameterizedJoins::leastRows);
    return (rel instanceof Union ? inputs.max() : inputs.min()).orElseGet(() -> Plans.rows(rel));
  }

  /** Whether the rows of the other side count only if they have a partner on this one. */
  private static boolean canRestrict(Join join, int outer) {
    return switch (join.getJoinType()) {
      case INNER, SEMI -> true;
      case LEFT, ANTI -> outer == 0;
      case RIGHT -> outer == 1;
      default -> false;
    };
  }

  /** Null unless an {@link IndexNestedLoopJoin} is cheaper than lookups and hashing. */
  private @Nullable PhysicalPlan indexNestedLoop(Join join, int side) {
    return Rule.INDEX_NESTED_LOOP_JOIN.attempt(() -> ifCheaperByIndex(join, side));
  }

  private @Nullable PhysicalPlan ifCheaperByIndex(Join join, int side) {
    if (!canRestrict(join, side) || !new IndexNestedLoopJoin(lowering, join, side).isPossible()) {
      return null;
    }
    RelNode outer = join.getInput(side);
    double rows = Plans.rows(outer);
    String name = "$outer" + (names + 1);
    List<PlanColumn> columns = lowering.columns(outer.getRowType());
    Join whole =
        (Join) Plans.withInput(join, side, LoweredRel.workingTable(outer, name, columns, rows));
    PhysicalPlan fallback = ordinary(whole);
    PlanCost costs = new PlanCost(lowering.context().statistics());
    double budget =
        Rule.INDEX_NESTED_LOOP_JOIN.isForced()
            ? Double.POSITIVE_INFINITY
            : costs.of(fallback) / MIN_GAIN;
    if (budget < rows * IndexNestedLoopJoin.RUN_COST
        || !(new IndexNestedLoopJoin(lowering, whole, side).lower()
            instanceof PhysicalPlan.Apply body)) {
      return null;
    }
    // Without equal keys, the fallback too compares each row that the index finds.
    double maxRows =
        budget
            / (IndexNestedLoopJoin.RUN_COST + (isQuadratic(fallback) ? 0 : costs.of(body.right())));
    if (maxRows < rows) {
      return null;
    }
    names++;
    double estimate = Plans.rows(join);
    return new AdaptivePlan.ParameterizedJoin(
        name,
        PhysicalPlans.converted(lowering.lower(outer), columns),
        side == 0 ? body : TurnedJoin.withLeftFirst(lowering, join, body, columns.size()),
        fallback,
        (long) maxRows,
        new PlanNotes(estimate, estimate, List.of()));
  }

  private @Nullable PhysicalPlan parameterized(Join join, int side) {
    RelNode outer = join.getInput(side);
    RelNode inner = join.getInput(1 - side);
    double rows = Plans.rows(outer);
    String name = "$outer" + (names + 1);
    List<PlanColumn> columns = lowering.columns(outer.getRowType());
    LoweredRel keys = LoweredRel.workingTable(outer, name, columns, rows);
    RelNode restricted =
        new KeyPushdown(lowering, keys, this::isRestriction).restricted(inner, keys(join, side));
    if (restricted == null
        || Dependence.isVolatile(inner)
        || !RexUtil.isDeterministic(join.getCondition())) {
      return null;
    }
    keySources.add(keys);
    names++;
    Join whole =
        (Join) Plans.withInput(join, side, LoweredRel.workingTable(outer, name, columns, rows));
    PhysicalPlan body = ordinary((Join) Plans.withInput(whole, 1 - side, restricted));
    inFallback = true;
    PhysicalPlan fallback = lower(whole);
    inFallback = false;
    PlanCost costs = new PlanCost(lowering.context().statistics());
    double gain = Rule.KEY_PUSHDOWN.isForced() ? MIN_GAIN : costs.of(fallback) / costs.of(body);
    if (gain < MIN_GAIN) {
      rejections++;
      return null;
    }
    PhysicalPlan outerRows = PhysicalPlans.converted(lowering.lower(outer), columns);
    // An ordinary join need not read an outer table: it may look its rows up.
    if (AccessPath.of(outer) != null && costs.of(outerRows) > costs.of(fallback)) {
      rejections++;
      return null;
    }
    long maxRows = (long) Math.max(Batch.TARGET_ROWS, rows * gain);
    double estimate = Plans.rows(join);
    return new AdaptivePlan.ParameterizedJoin(
        name, outerRows, body, fallback, maxRows, new PlanNotes(estimate, estimate, List.of()));
  }

  private static List<KeyPushdown.Key> keys(Join join, int outer) {
    JoinKeys keys = JoinKeys.of(join);
    List<RexNode> wanted = outer == 0 ? keys.left() : keys.right();
    List<RexNode> values = outer == 0 ? keys.right() : keys.left();
    return IntStream.range(0, values.size())
        .mapToObj(i -> new KeyPushdown.Key(values.get(i), wanted.get(i), keys.nullSafe().get(i)))
        .toList();
  }
}
