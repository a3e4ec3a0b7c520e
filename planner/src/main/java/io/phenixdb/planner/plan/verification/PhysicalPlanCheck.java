package io.phenixdb.planner.plan.verification;

import io.phenixdb.planner.plan.physical.AdaptivePlan;
import io.phenixdb.planner.plan.physical.AggregateCall;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.JoinKind;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.planner.plan.physical.Operands;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.PlanColumn;
import io.phenixdb.planner.plan.physical.ShardGather;
import io.phenixdb.planner.plan.physical.WindowCall;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks that an operator's expressions and columns agree with the columns of its inputs. */
record PhysicalPlanCheck(PhysicalPlan plan) {

  /** Checks one operator, without its inputs; XX000 for a violation. */
  static void check(PhysicalPlan plan) {
    new PhysicalPlanCheck(plan).check();
  }

  private void check() {
    List<DataType> inputs = plan.inputs().stream().flatMap(each -> types(each).stream()).toList();
    switch (plan) {
      case PhysicalPlan.SegmentScan scan -> reads(scan.filter(), types(scan));
      case PhysicalPlan.IndexScan index -> check(index.scan());
      case PhysicalPlan.KeyLookup lookup -> reads(lookup.filter(), types(lookup));
      case PhysicalPlan.KeyLookupJoin join -> reads(join.keyValues(), inputs);
      case PhysicalPlan.VectorSearch search -> reads(search.query(), inputs);
      case PhysicalPlan.Expand expand -> reads(expand.vertexKey(), inputs);
      case PhysicalPlan.PathExpand expand -> reads(expand.vertexKey(), inputs);
      case PhysicalPlan.TableFunction function -> reads(function.arguments(), inputs);
      case PhysicalPlan.Values values -> values.rows().forEach(row -> computes(row, inputs));
      case PhysicalPlan.Project project -> computes(project.expressions(), inputs);
      case PhysicalPlan.Filter filter -> {
        reads(filter.condition(), inputs);
        returns(inputs);
      }
      case PhysicalPlan.HashJoin join -> {
        reads(join.leftKeys(), types(join.left()));
        reads(join.rightKeys(), types(join.right()));
        joins(join, join.kind(), join.condition(), inputs);
      }
      case PhysicalPlan.AsofJoin join -> {
        reads(join.leftKeys(), types(join.left()));
        reads(join.rightKeys(), types(join.right()));
        joins(
            join, join.kind(), join.condition() == null ? null : join.condition().whole(), inputs);
      }
      case PhysicalPlan.NestedLoopJoin join -> joins(join, join.kind(), join.condition(), inputs);
      case PhysicalPlan.Apply join -> joins(join, join.kind(), null, inputs);
      case PhysicalPlan.Aggregate aggregate ->
          returns(
              Stream.concat(
                      aggregate.groupBy().stream().map(column -> at(column, inputs)),
                      aggregate.calls().stream().map(AggregateCall::type))
                  .toList());
      case PhysicalPlan.Window window ->
          returns(
              Stream.concat(inputs.stream(), window.calls().stream().map(WindowCall::type))
                  .toList());
      case PhysicalPlan.Sort _,
          PhysicalPlan.Limit _,
          ModifyPlan.Lock _,
          PhysicalPlan.UnionAll _,
          PhysicalPlan.SetOperation _,
          PhysicalPlan.RecursiveUnion _ ->
          plan.inputs().forEach(input -> returns(types(input)));
      case AdaptivePlan adaptive -> returns(types(adaptive.fallback()));
      // Their columns do not follow from an input, or are by definition those of one.
      case PhysicalPlan.TextSearch _,
          PhysicalPlan.PatternCount _,
          PhysicalPlan.PatternMatch _,
          PhysicalPlan.GraphAlgorithm _,
          PhysicalPlan.Changes _,
          PhysicalPlan.SystemScan _,
          PhysicalPlan.FileScan _,
          PhysicalPlan.ForeignScan _,
          PhysicalPlan.Records _,
          PhysicalPlan.WorkingTable _,
          PhysicalPlan.WithQueries _,
          ShardGather _,
          ModifyPlan _ -> {}
    }
  }

  private void joins(
      PhysicalPlan.Binary join,
      JoinKind kind,
      @Nullable Expression condition,
      List<DataType> both) {
    reads(condition, both);
    returns(
        switch (kind) {
          case INNER, LEFT, RIGHT, FULL -> both;
          case SEMI, ANTI -> types(join.left());
          case RIGHT_SEMI, RIGHT_ANTI -> types(join.right());
        });
  }

  private void computes(List<Expression> values, List<DataType> input) {
    reads(values, input);
    returns(values.stream().map(Expression::type).toList());
  }

  private void reads(List<Expression> expressions, List<DataType> input) {
    expressions.forEach(expression -> reads(expression, input));
  }

  private void reads(@Nullable Expression expression, List<DataType> input) {
    if (expression instanceof Expression.Column(int index, DataType type)) {
      require(at(index, input), type, "reads column " + index);
    } else if (expression != null) {
      reads(Operands.of(expression), input);
    }
  }

  private DataType at(int column, List<DataType> input) {
    if (column < 0 || column >= input.size()) {
      throw violation("reads column " + column + " of " + input.size());
    }
    return input.get(column);
  }

  private void returns(List<DataType> actual) {
    List<DataType> declared = types(plan);
    if (actual.size() != declared.size()) {
      throw violation("declares " + declared.size() + " columns, and has " + actual.size());
    }
    for (int i = 0; i < actual.size(); i++) {
      require(actual.get(i), declared.get(i), "declares column " + i);
    }
  }

  private void require(DataType actual, DataType declared, String use) {
    if (!Representation.fits(actual, declared)) {
      throw violation(use + " as " + declared + ", which is " + actual);
    }
  }

  private DatabaseException violation(String problem) {
    return Verification.violation("the operator " + plan.getClass().getSimpleName(), problem);
  }

  private static List<DataType> types(PhysicalPlan plan) {
    return PlanColumn.types(plan.columns());
  }
}
