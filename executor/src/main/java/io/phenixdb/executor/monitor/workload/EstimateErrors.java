package io.phenixdb.executor.monitor.workload;

import io.phenixdb.executor.operator.explain.OperatorProfile;
import io.phenixdb.executor.operator.explain.QueryProfile;
import io.phenixdb.planner.catalog.statistics.Corrections;
import io.phenixdb.planner.catalog.statistics.TableStatistics;
import io.phenixdb.planner.plan.physical.JoinKind;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.ShardGather;
import io.phenixdb.planner.plan.physical.SubqueryPlans;
import io.phenixdb.storage.catalog.Tier;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares the estimates of a plan with the rows of a profiled execution. Used once.
 *
 * <p>A filter or join is blamed only for the error that its inputs do not explain. A limit or a
 * join's runtime filter can cut an operator's rows short. Such a count still proves an estimate too
 * low, but not too high.
 */
final class EstimateErrors {
  /** An estimate within this ratio is left as it is. */
  private static final double TOLERANCE = 2;

  private static final double FEW_ROWS = 100;
  private static final double LEAST_LOG_FACTOR = Math.log(1.1);

  private final QueryProfile profile;
  private final TableStatistics statistics;

  /** A signature can occur more than once, as in a self-join. */
  private final Map<Long, DoubleSummaryStatistics> logErrors = new HashMap<>();

  /** The ratio by which the corrections change each operator's estimate. */
  private final IdentityHashMap<PhysicalPlan, Double> ratios = new IdentityHashMap<>();

  /** The gather whose fragment is being visited. */
  private @Nullable ShardGather enclosing;

  EstimateErrors(QueryProfile profile, TableStatistics statistics) {
    this.profile = profile;
    this.statistics = statistics;
  }

  /**
   * The factors that would make the estimates right.
   *
   * @param complete whether all rows of the result were read
   */
  Corrections of(PhysicalPlan root, boolean complete) {
    var unused = visit(root, complete);
    Map<Long, Double> factors = new HashMap<>();
    logErrors.forEach((signature, logs) -> {
      if (Math.abs(logs.getAverage()) >= LEAST_LOG_FACTOR) {
        factors.put(signature, Math.exp(logs.getAverage()));
      }
    });
    return new Corrections(factors);
  }

  /** An operator's estimate with the corrections that {@link #of} has found. */
  double correctedRows(PhysicalPlan plan) {
    return plan.notes().estimatedRows() * ratios.getOrDefault(plan, 1.0);
  }

  private double visit(PhysicalPlan plan, boolean complete) {
    SubqueryPlans.of(plan).forEach(subquery -> visit(subquery, false));
    double ratio = ratio(plan, complete);
    ratios.put(plan, ratio);
    return ratio;
  }

  private double ratio(PhysicalPlan plan, boolean complete) {
    return switch (plan) {
      case PhysicalPlan.SegmentScan _, PhysicalPlan.KeyLookup _ -> blame(plan, 1, complete);
      case PhysicalPlan.IndexScan scan ->
          blame(plan, 1, complete && scan.walked().findAny().isEmpty());
      case PhysicalPlan.HashJoin join -> hashJoin(join, complete);
      case PhysicalPlan.KeyLookupJoin join ->
          join.kind() == JoinKind.INNER
              ? blame(join, visit(join.input(), complete), complete)
              : visit(join.input(), complete);
      case PhysicalPlan.Project _, PhysicalPlan.Filter _, PhysicalPlan.Window _ ->
          visit(plan.inputs().getFirst(), complete);
      case PhysicalPlan.Sort sort when sort.limit() == null -> visit(sort.input(), true);
      case PhysicalPlan.Aggregate _, ModifyPlan.OfTable _ -> visitInputs(plan, true);
      case ShardGather gather -> fragment(gather, complete);
      case PhysicalPlan.UnionAll _ -> visitInputs(plan, complete);
      default -> visitInputs(plan, false);
    };
  }

  private double fragment(ShardGather gather, boolean complete) {
    enclosing = gather;
    double ratio = visit(gather.input(), complete);
    enclosing = null;
    return ratio;
  }

  /** The runs on all shards together are one run of an operator whose rows they share. */
  private long runs(PhysicalPlan plan, OperatorProfile counts) {
    return enclosing != null && enclosing.divides(plan)
        ? profile.of(enclosing).opens()
        : counts.opens();
  }

  private double visitInputs(PhysicalPlan plan, boolean complete) {
    plan.inputs().forEach(input -> visit(input, complete));
    return 1;
  }

  private double hashJoin(PhysicalPlan.HashJoin join, boolean complete) {
    double left = visit(join.left(), complete);
    double right = visit(join.right(), true);
    return switch (join.kind()) {
      case INNER -> blame(join, left * right, complete);
      case LEFT, SEMI, ANTI -> left;
      case RIGHT, RIGHT_SEMI, RIGHT_ANTI -> right;
      case FULL -> Math.max(left, right);
    };
  }

  /** Notes the error that remains when an operator's estimate has changed by a ratio. */
  private double blame(PhysicalPlan plan, double explained, boolean complete) {
    OperatorProfile counts = profile.find(plan);
    List<Long> signatures = plan.notes().signatures();
    if (counts == null || counts.opens() == 0 || signatures.isEmpty()) {
      return explained;
    }
    double least = Math.max(1, (double) counts.rows() / runs(plan, counts));
    double most = complete ? least * shortfall(plan, counts) : Double.POSITIVE_INFINITY;
    double expected = Math.max(1, plan.notes().estimatedRows() * explained);
    double real = Math.clamp(expected, least, most);
    boolean wrong =
        Math.max(real, expected) >= FEW_ROWS
            && Math.max(real, expected) > TOLERANCE * Math.min(real, expected);
    double error = wrong ? real / expected : 1;
    for (long signature : signatures) {
      logErrors
          .computeIfAbsent(signature, key -> new DoubleSummaryStatistics())
          .accept(Math.log(error) / signatures.size());
    }
    return explained * error;
  }

  /** At most how many times its rows an operator would have returned without runtime filters. */
  private double shortfall(PhysicalPlan plan, OperatorProfile counts) {
    if (counts.narrowing() == OperatorProfile.Narrowing.NONE) {
      return 1;
    }
    if (counts.narrowing() == OperatorProfile.Narrowing.BLOCKS
        && plan instanceof PhysicalPlan.SegmentScan scan) {
      long read = Stream.of(Tier.values()).mapToLong(counts.scan()::rows).sum();
      return Math.max(1, statistics.rows(scan.table().id()) / Math.max(1, read));
    }
    return Double.POSITIVE_INFINITY;
  }
}
