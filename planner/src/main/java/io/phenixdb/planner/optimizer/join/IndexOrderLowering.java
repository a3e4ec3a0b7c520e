package io.phenixdb.planner.optimizer.join;

import io.phenixdb.planner.logical.convention.LoweredRel;
import io.phenixdb.planner.logical.convention.PlanLowering;
import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.optimizer.adapter.segment.SegmentScan;
import io.phenixdb.planner.optimizer.adapter.segment.WantedOrder;
import io.phenixdb.planner.optimizer.cost.PlanCost;
import io.phenixdb.planner.optimizer.fact.LimitPushdown;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.InputOrder;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.PlanColumn;
import io.phenixdb.planner.plan.physical.PlanNotes;
import io.phenixdb.planner.plan.physical.SortKey;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.AsofJoin;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.core.Union;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.Nullable;

/**
 * Reads a table in the order of an index, in place of a sort or of a search for MIN and MAX.
 *
 * <pre>
 * Sort(a, limit 10)             Limit(10)
 *   Project                =&gt;     Project
 *     SegmentScan(t)                IndexScan(t, order a)
 * </pre>
 *
 * <p>The order passes through projections, filters, and joins that look their right side up. Where
 * an index has only the leading sort keys, the sort stays and gets few rows. The keys after a
 * unique key need no sort, unless they are of a join that finds several matches for a row.
 */
public final class IndexOrderLowering {

  private final PlanLowering lowering;
  private PhysicalPlan.@Nullable IndexScan scan;
  private double wantedRows = PlanCost.UNKNOWN_LIMIT;

  /** A limit has the incremental top-N for an order on the right side. FOR UPDATE has only this. */
  private boolean turnsJoins;

  /** Whether a later sort key may depend on the right side of a join. */
  private boolean sortsByMatches;

  private IndexOrderLowering(PlanLowering lowering) {
    this.lowering = lowering;
  }

  /** The plan of a sort whose input an index can order, or null. */
  public static @Nullable PhysicalPlan sort(PlanLowering lowering, Sort sort, WantedOrder wanted) {
    IndexOrderLowering ordering = new IndexOrderLowering(lowering);
    ordering.turnsJoins = wanted.stopsEarly() && wanted.limit() == null;
    PhysicalPlan input = ordering.lower(sort.getInput(), wanted);
    if (input == null) {
      return null;
    }
    if (ordering.leavesTies()) {
      return new PhysicalPlan.Sort(
          input,
          wanted.keys(),
          wanted.limit(),
          wanted.offset(),
          input.columns(),
          lowering.notes(sort));
    }
    return wanted.limit() == null && wanted.offset() == null
        ? input
        : new PhysicalPlan.Limit(
            input, wanted.limit(), wanted.offset(), input.columns(), lowering.notes(sort));
  }

  /**
   * For an aggregate of MIN and MAX alone, the rows that have the extreme values; null when some
   * call has no index.
   */
  public static @Nullable PhysicalPlan extremes(PlanLowering lowering, Aggregate aggregate) {
    List<RelNode> tables =
        aggregate.getInput() instanceof Union union && Plans.hasOneRowType(union)
            ? union.getInputs()
            : aggregate.getInputs();
    if (!aggregate.getGroupSet().isEmpty()
        || aggregate.getAggCallList().isEmpty()
        || !tables.stream().allMatch(IndexOrderLowering::readsOneTable)) {
      return null;
    }
    List<PlanColumn> columns = lowering.columns(aggregate.getInput().getRowType());
    Expression one = new Expression.Constant(1L, DataType.BIGINT);
    PlanNotes notes = new PlanNotes(1, 1, List.of());
    List<PhysicalPlan> rows = new ArrayList<>();
    for (org.apache.calcite.rel.core.AggregateCall call : aggregate.getAggCallList()) {
      SqlKind kind = call.getAggregation().getKind();
      if ((kind != SqlKind.MIN && kind != SqlKind.MAX) || call.filterArg >= 0) {
        return null;
      }
      SortKey key = new SortKey(call.getArgList().getFirst(), kind == SqlKind.MAX, false);
      for (RelNode table : tables) {
        PhysicalPlan ordered =
            new IndexOrderLowering(lowering)
                .lower(table, new WantedOrder(List.of(key), one, null, true));
        if (ordered == null) {
          return null;
        }
        rows.add(new PhysicalPlan.Limit(ordered, one, null, ordered.columns(), notes));
      }
    }
    return rows.size() == 1 ? rows.getFirst() : new PhysicalPlan.UnionAll(rows, columns, notes);
  }

  private static boolean readsOneTable(RelNode rel) {
    return rel instanceof SegmentScan
        || (rel instanceof Project project && readsOneTable(project.getInput()));
  }

  private @Nullable PhysicalPlan lower(RelNode rel, WantedOrder wanted) {
    if (wanted.limit() instanceof Expression.Constant(Long limit, DataType _)) {
      wantedRows = limit;
    }
    if (wanted.offset() instanceof Expression.Constant(Long offset, DataType _)) {
      wantedRows += offset;
    }
    PhysicalPlan plan = inOrder(rel, wanted);
    // Only the lowered joins tell whether they look up a unique key.
    return plan != null
            && sortsByMatches
            && !leavesTies()
            && orderOf(plan) == InputOrder.KEPT_WITH_REPEATS
        ? inOrder(rel, wanted.ofRepeatedRows())
        : plan;
  }

  private @Nullable PhysicalPlan inOrder(RelNode rel, WantedOrder wanted) {
    RelNode ordered = ordered(rel, wanted);
    PhysicalPlan plan = ordered == null ? null : lowering.lower(ordered);
    return plan != null && orderOf(plan) != InputOrder.LOST ? plan : null;
  }

  private boolean leavesTies() {
    return Objects.requireNonNull(Objects.requireNonNull(scan).order()).withTies();
  }

  private InputOrder orderOf(PhysicalPlan plan) {
    return InputOrder.between(plan, Objects.requireNonNull(scan));
  }

  /** The relation with an ordered scan at the bottom of its left side, or null. */
  private @Nullable RelNode ordered(RelNode rel, WantedOrder wanted) {
    return switch (rel) {
      case SegmentScan table -> scanned(table, table.lowerInOrder(lowering, wanted), wanted);
      case Project project when LimitPushdown.passes(project) -> projected(project, wanted);
      case Filter filter -> withInput(filter, wanted.withoutLimit());
      case Join join when !(join instanceof AsofJoin) && isOfLeft(join, wanted) ->
          joined(join, wanted);
      case Join join
          when turnsJoins
              && join.getJoinType() == JoinRelType.INNER
              && wanted.keys().getFirst().column() < join.getRowType().getFieldCount() ->
          ordered(TurnedJoin.equivalent(join), wanted);
      default -> null;
    };
  }

  private @Nullable RelNode scanned(RelNode rel, @Nullable PhysicalPlan plan, WantedOrder wanted) {
    if (plan == null) {
      return null;
    }
    scan = (PhysicalPlan.IndexScan) (plan instanceof PhysicalPlan.Project up ? up.input() : plan);
    double rows = plan.notes().estimatedRows();
    return new LoweredRel(rel, plan, wanted.stopsEarly() ? Math.min(rows, wantedRows) : rows);
  }

  private @Nullable RelNode joined(Join join, WantedOrder wanted) {
    int width = join.getLeft().getRowType().getFieldCount();
    sortsByMatches |= wanted.keys().stream().anyMatch(key -> key.column() >= width);
    return withInput(join, join.getJoinType() == JoinRelType.LEFT ? wanted : wanted.withoutLimit());
  }

  private static boolean isOfLeft(Join join, WantedOrder wanted) {
    int width = join.getLeft().getRowType().getFieldCount();
    return wanted.keys().getFirst().column() < width;
  }

  private @Nullable RelNode projected(Project project, WantedOrder wanted) {
    RelNode input = project.getInput();
    if (input instanceof SegmentScan table) {
      // An index may keep an expression that is computed here.
      RelNode ordered =
          scanned(table, table.lowerInOrder(lowering, wanted, project.getProjects()), wanted);
      return ordered == null ? null : project.copy(project.getTraitSet(), List.of(ordered));
    }
    List<SortKey> keys = new ArrayList<>();
    for (SortKey key : wanted.keys()) {
      int column =
          key.column() < project.getProjects().size()
                  && project.getProjects().get(key.column()) instanceof RexInputRef reference
              ? reference.getIndex()
              : Integer.MAX_VALUE; // No index has it.
      keys.add(new SortKey(column, key.descending(), key.nullsFirst()));
    }
    return withInput(project, wanted.withKeys(keys));
  }

  private @Nullable RelNode withInput(RelNode rel, WantedOrder wanted) {
    List<RelNode> inputs = new ArrayList<>(rel.getInputs());
    RelNode ordered = ordered(inputs.getFirst(), wanted);
    if (ordered == null) {
      return null;
    }
    inputs.set(0, ordered);
    return rel.copy(rel.getTraitSet(), inputs);
  }
}
