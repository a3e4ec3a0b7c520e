package io.phenixdb.planner.binder.value;

import io.phenixdb.planner.logical.operator.AggregateOperator;
import io.phenixdb.planner.logical.type.PhenixTypeSystem;
import io.phenixdb.planner.logical.type.TypeMapping;
import io.phenixdb.planner.plan.physical.AggregateFunction;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.AggregateCall;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Union;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rel.logical.LogicalUnion;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;

/**
 * Adds the terms of a NUMERIC sum as DECIMAL values where {@link FixedScales} can separate them
 * from their scales. The sum has the largest scale of its terms. The values and the scales become
 * two more columns of the projections, filters and unions below the aggregation.
 *
 * <pre>
 * sum(x) FROM (SELECT price AS x ... UNION ALL SELECT 0)
 * round(sum(v), max(s)) FROM (SELECT price AS v, 2 AS s ... UNION ALL SELECT 0.00, 0)
 * </pre>
 *
 * <p>Confined to one statement.
 */
public final class SummedChoices {
  private final Coercion coercion;
  private final Expressions make;
  private final FixedScales scales;

  /** The rewrite over a statement's conversions. */
  public SummedChoices(Coercion coercion) {
    this.coercion = coercion;
    this.make = coercion.make();
    this.scales = new FixedScales(coercion);
  }

  /** An operator with the same rows as an aggregation. */
  public RelNode rewritten(Aggregate aggregate) {
    RelNode input = aggregate.getInput();
    List<AggregateCall> calls = new ArrayList<>(aggregate.getAggCallList());
    List<Integer> sums = new ArrayList<>();
    for (int i = 0; i < aggregate.getAggCallList().size(); i++) {
      AggregateCall call = calls.get(i);
      if (isSumOfNumerics(call)
          && split(input, call.getArgList().getFirst(), false) instanceof RelNode wider) {
        int value = input.getRowType().getFieldCount();
        RelDataType sum =
            PhenixTypeSystem.INSTANCE.deriveSumType(
                make.types(), fields(wider).get(value).getType());
        calls.set(i, like(call, AggregateFunction.SUM, sum, value));
        calls.add(like(call, AggregateFunction.MAX, make.type(DataType.INTEGER, true), value + 1));
        sums.add(aggregate.getGroupCount() + i);
        input = wider;
      }
    }
    if (sums.isEmpty()) {
      return aggregate;
    }
    RelNode groups =
        aggregate.copy(
            aggregate.getTraitSet(),
            input,
            aggregate.getGroupSet(),
            aggregate.getGroupSets(),
            calls);
    List<RexNode> values = fields(groups);
    int width = aggregate.getRowType().getFieldCount();
    for (int i = 0; i < sums.size(); i++) {
      values.set(sums.get(i), scales.withScale(values.get(sums.get(i)), values.get(width + i)));
    }
    return project(groups, values.subList(0, width));
  }

  private boolean isSumOfNumerics(AggregateCall call) {
    return AggregateOperator.functionOf(call.getAggregation(), call.getArgList().size())
            == AggregateFunction.SUM
        && !call.isDistinct()
        && TypeMapping.dataType(call.getType()).equals(DataType.NUMERIC)
        && coercion.keepsOwnForms();
  }

  private AggregateCall like(
      AggregateCall call, AggregateFunction function, RelDataType type, int argument) {
    return AggregateOperator.call(function, make.type(type, true), List.of(argument))
        .withFilter(call.filterArg);
  }

  /**
   * The rows, followed by the value and the scale of a column; null if they cannot be separated.
   *
   * @param inUnion whether they are a branch of a union, which is a choice by itself
   */
  private @Nullable RelNode split(RelNode rows, int column, boolean inUnion) {
    return switch (rows) {
      case Project project -> splitProject(project, column, inUnion);
      case Filter filter
          when filter.getVariablesSet().isEmpty()
              && split(filter.getInput(), column, inUnion) instanceof RelNode input ->
          filter.copy(filter.getTraitSet(), List.of(input));
      case Union union when union.all -> splitUnion(union, column);
      default -> null;
    };
  }

  private @Nullable RelNode splitProject(Project project, int column, boolean inUnion) {
    RexNode numeric = project.getProjects().get(column);
    if (!project.getVariablesSet().isEmpty()) {
      return null;
    }
    if (numeric instanceof RexInputRef below) {
      return split(project.getInput(), below.getIndex(), inUnion) instanceof RelNode input
          ? extended(
              project,
              input,
              fields(input)
                  .subList(
                      input.getRowType().getFieldCount() - 2, input.getRowType().getFieldCount()))
          : null;
    }
    return (inUnion || FixedScales.isChoice(numeric))
            && scales.valueAndScale(numeric) instanceof List<RexNode> parts
        ? extended(project, project.getInput(), parts)
        : null;
  }

  private static RelNode extended(Project project, RelNode input, List<RexNode> more) {
    List<@Nullable String> names = new ArrayList<>(project.getRowType().getFieldNames());
    more.forEach(_ -> names.add(null));
    return LogicalProject.create(
        input,
        List.of(),
        Stream.concat(project.getProjects().stream(), more.stream()).toList(),
        names,
        Set.of());
  }

  private @Nullable RelNode splitUnion(Union union, int column) {
    int value = union.getRowType().getFieldCount();
    List<RelNode> branches = new ArrayList<>();
    for (RelNode input : union.getInputs()) {
      if (!(split(input, column, true) instanceof RelNode branch)) {
        return null;
      }
      branches.add(branch);
    }
    List<RexNode> common =
        scales.inOneType(branches.stream().map(branch -> fields(branch).get(value)).toList());
    if (common == null) {
      return null;
    }
    for (int i = 0; i < branches.size(); i++) {
      List<RexNode> values = fields(branches.get(i));
      values.set(value, common.get(i));
      branches.set(i, project(branches.get(i), values));
    }
    return LogicalUnion.create(branches, true);
  }

  private List<RexNode> fields(RelNode rel) {
    return new ArrayList<>(make.builder().identityProjects(rel.getRowType()));
  }

  private static RelNode project(RelNode input, List<RexNode> values) {
    return LogicalProject.create(
        input,
        List.of(),
        values,
        input.getRowType().getFieldNames().subList(0, values.size()),
        Set.of());
  }
}
