package io.phenixdb.planner.optimizer.adapter.segment;

import io.phenixdb.planner.catalog.builtin.SpanFunction;
import io.phenixdb.planner.logical.convention.PlanLowering;
import io.phenixdb.planner.logical.scalar.Bound;
import io.phenixdb.planner.optimizer.selectivity.ConstantValue;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.Immutability;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.engine.read.ScanRequest;
import io.phenixdb.storage.index.key.KeyEncoder;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexDynamicParam;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.type.SqlTypeUtil;
import org.jspecify.annotations.Nullable;

/** The ranges that the filter of an access path implies, for skipping blocks. Used once. */
final class ScanRanges {
  private final AccessPath path;
  private final AccessPathLowering keys;
  private final PlanLowering lowering;
  private final RexBuilder builder;
  private final List<PhysicalPlan.Range> ranges = new ArrayList<>();

  ScanRanges(AccessPath path, AccessPathLowering keys, PlanLowering lowering, RexBuilder builder) {
    this.path = path;
    this.keys = keys;
    this.lowering = lowering;
    this.builder = builder;
  }

  /** Whether a condition picks rows for which a continuous aggregate is stale. */
  static boolean isStale(RexNode condition) {
    return calls(condition, SpanFunction.WITHIN_SPANS) || calls(condition, SpanFunction.IS_NEW_ROW);
  }

  private static boolean calls(RexNode condition, SpanFunction function) {
    return condition instanceof RexCall call
        && call.getOperator().getName().equals(function.name())
        && call.getOperands().get(0) instanceof RexInputRef
        && call.getOperands().get(1) instanceof RexDynamicParam;
  }

  /** One for each lower and upper bound of a column, two of them together where they can be. */
  List<PhysicalPlan.Range> all() {
    for (RexNode conjunct : path.conjuncts()) {
      RexNode expanded =
          conjunct.getKind() == SqlKind.SEARCH
              ? RexUtil.expandSearch(builder, null, conjunct)
              : conjunct;
      for (RexNode part : RelOptUtil.conjunctions(expanded)) {
        if (isStale(part)) {
          addStale((RexCall) part);
        } else {
          Bound.of(part).forEach(this::addBound);
        }
      }
    }
    return ranges;
  }

  private void addStale(RexCall call) {
    int field = ((RexInputRef) call.getOperands().get(0)).getIndex();
    int column = AccessPath.column(path.table(), field);
    Expression given = lowering.expression(call.getOperands().get(1));
    if (calls(call, SpanFunction.WITHIN_SPANS) && column >= 0) {
      ranges.add(new PhysicalPlan.Range(column, null, null, given));
    } else if (calls(call, SpanFunction.IS_NEW_ROW) && column == ScanRequest.ROW_ID) {
      ranges.add(new PhysicalPlan.Range(column, given, null, null));
    }
  }

  private void addBound(Bound bound) {
    BucketedTime bucketed = BucketedTime.of(bound.value());
    if ((bound.isLower() || bound.isUpper())
        && (bucketed == null ? bound.value() : bucketed.time()) instanceof RexInputRef reference
        && reference.getIndex() < path.table().columns().size()
        && KeyEncoder.preservesOrder(path.table().columns().get(reference.getIndex()).type())
        && isLimit(bound.limit())
        && keys.sameLayout(reference.getIndex(), bound.limit())) {
      Expression limit = lowering.expression(bound.limit());
      if (Immutability.isSteadyInStatement(limit)) {
        Expression lower = bucketed == null ? limit : bucketed.lower(limit);
        Expression upper = bucketed == null ? limit : bucketed.upper(limit);
        add(reference.getIndex(), bound.isLower() ? lower : null, bound.isUpper() ? upper : null);
      }
    }
  }

  /** Times are compared with what is computed, too: from the present, or in the session's zone. */
  private static boolean isLimit(RexNode node) {
    return node instanceof RexLiteral
        || node instanceof RexDynamicParam
        || ConstantValue.number(node) != null
        || (SqlTypeUtil.isDatetime(node.getType())
            && !RexUtil.containsInputRef(node)
            && RexUtil.isDeterministic(node));
  }

  private void add(int column, @Nullable Expression lower, @Nullable Expression upper) {
    for (int i = 0; i < ranges.size(); i++) {
      PhysicalPlan.Range known = ranges.get(i);
      if (known.column() == column
          && known.spans() == null
          && (lower == null || known.lower() == null)
          && (upper == null || known.upper() == null)) {
        ranges.set(
            i,
            new PhysicalPlan.Range(
                column,
                lower == null ? known.lower() : lower,
                upper == null ? known.upper() : upper,
                null));
        return;
      }
    }
    ranges.add(new PhysicalPlan.Range(column, lower, upper, null));
  }
}
