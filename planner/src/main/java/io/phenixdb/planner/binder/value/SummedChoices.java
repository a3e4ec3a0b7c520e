package io.phenixdb.planner.binder.value;

import io.phenixdb.planner.logical.operator.AggregateOperator;
import io.phenixdb.planner.logical.type.PhenixTypeSystem;
import io.phenixdb.planner.logical.type.TypeMapping;
import io.phenixdb.planner.plan.physical.AggregateFunction;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.AggregateCall;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Union;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rel.logical.LogicalUnion;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.jspecify.annotations.Nullable;

/**
 * Adds the terms of a NUMERIC sum as DECIMAL values where {@link FixedScales} can separate them
 * from their scales. The sum has the largest scale of its terms. The values and the scales become
 * two more columns of the operators below the aggregation.
 *
 * <pre>
 * sum(x) FROM (SELECT price AS x ... UNION ALL SELECT 0)
 * round(sum(v), max(s)) FROM (SELECT price AS v, 2 AS s ... UNION ALL SELECT 0.00, 0)
 * </pre>
 *
 * <p>The usual choice between a value and 0 is cheaper still, because it needs no scales:
 *
 * <pre>
 * sum(CASE WHEN c THEN price ELSE 0 END)
 * coalesce(sum(CASE WHEN c THEN price END), CASE WHEN max(c IS NOT TRUE) THEN 0 END)
 * </pre>
 *
 * <p>Confined to one statement.
 */
public final class SummedChoices {
  private final Coercion coercion;
  private final Expressions make;
  private final FixedScales scales;

  /** What a term is split into, beside its value. */
  private enum Form {
    /** Whether it is the constant 0. */
    ZERO,
    /** Its scale. */
    SCALE,
    /** Its scale, in a branch of a union, which is a choice by itself. */
    BRANCH
  }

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
          && split(input, call.getArgList().getFirst()) instanceof RelNode wider) {
        int value = input.getRowType().getFieldCount();
        RelDataType sum =
            PhenixTypeSystem.INSTANCE.deriveSumType(
                make.types(), fields(wider).get(value).getType());
        calls.set(i, like(call, AggregateFunction.SUM, sum, value));
        calls.add(like(call, AggregateFunction.MAX, fields(wider).getLast().getType(), value + 1));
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
      values.set(sums.get(i), joined(values.get(sums.get(i)), values.get(width + i)));
    }
    return project(groups, values.subList(0, width));
  }

  /** The NUMERIC of the two aggregates of a sum. */
  private RexNode joined(RexNode sum, RexNode second) {
    return Expressions.typeOf(second).equals(DataType.BOOLEAN)
        ? make.coalesce(
            List.of(
                coercion.convert(sum, DataType.NUMERIC),
                make.when(second, coercion.convert(make.integer(0), DataType.NUMERIC))))
        : scales.withScale(sum, second);
  }

  private boolean isSumOfNumerics(AggregateCall call) {
    return AggregateOperator.functionOf(call.getAggregation(), call.getArgList().size())
            == AggregateFunction.SUM
        && !call.isDistinct()
        && TypeMapping.dataType(call.getType()).equals(DataType.NUMERIC);
  }

  private AggregateCall like(
      AggregateCall call, AggregateFunction function, RelDataType type, int argument) {
    return AggregateOperator.call(function, make.type(type, true), List.of(argument))
        .withFilter(call.filterArg);
  }

  /** The rows, followed by the two parts of a column; null if they cannot be separated. */
  private @Nullable RelNode split(RelNode rows, int column) {
    return split(rows, column, Form.ZERO) instanceof RelNode cheap
        ? cheap
        : split(rows, column, Form.SCALE);
  }

  private @Nullable RelNode split(RelNode rows, int column, Form form) {
    if (!rows.getVariablesSet().isEmpty()) {
      return null;
    }
    return switch (rows) {
      case Project project -> splitProject(project, column, form);
      case Filter filter when split(filter.getInput(), column, form) instanceof RelNode input ->
          filter.copy(filter.getTraitSet(), List.of(input));
      case LogicalJoin join when join.getJoinType().projectsRight() ->
          splitJoin(join, column, form);
      case Union union when union.all && form != Form.ZERO -> splitUnion(union, column);
      default -> null;
    };
  }

  private @Nullable RelNode splitProject(Project project, int column, Form form) {
    RexNode numeric = project.getProjects().get(column);
    if (numeric instanceof RexInputRef below) {
      return split(project.getInput(), below.getIndex(), form) instanceof RelNode input
          ? extended(project, input, parts(input))
          : null;
    }
    if (form == Form.ZERO) {
      return scales.valueOrZero(numeric) instanceof List<RexNode> parts
          ? extended(project, project.getInput(), parts)
          : null;
    }
    RelNode input = project.getInput();
    Map<RexNode, List<RexNode>> columns = new HashMap<>();
    for (int read : RelOptUtil.InputFinder.bits(numeric)) {
      RexNode field = fields(input).get(read);
      if (Expressions.typeOf(field).equals(DataType.NUMERIC)
          && split(input, read, Form.SCALE) instanceof RelNode wider) {
        columns.put(field, parts(wider));
        input = wider;
      }
    }
    return (form == Form.BRANCH || !columns.isEmpty() || FixedScales.isChoice(numeric))
            && new FixedScales(coercion, columns).valueAndScale(numeric)
                instanceof List<RexNode> parts
        ? extended(project, input, parts)
        : null;
  }

  private @Nullable RelNode splitJoin(LogicalJoin join, int column, Form form) {
    int width = join.getLeft().getRowType().getFieldCount();
    if (column >= width) {
      return split(join.getRight(), column - width, form) instanceof RelNode right
          ? join.copy(join.getTraitSet(), List.of(join.getLeft(), right))
          : null;
    }
    if (!(split(join.getLeft(), column, form) instanceof RelNode left)) {
      return null;
    }
    RelNode wider =
        join.copy(
            join.getTraitSet(),
            RexUtil.shift(join.getCondition(), width, 2),
            left,
            join.getRight(),
            join.getJoinType(),
            false);
    List<RexNode> values = fields(wider);
    Collections.rotate(values.subList(width, values.size()), -2);
    return LogicalProject.create(wider, List.of(), values, (List<String>) null, Set.of());
  }

  private List<RexNode> parts(RelNode split) {
    int width = split.getRowType().getFieldCount();
    return fields(split).subList(width - 2, width);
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
      if (!(split(input, column, Form.BRANCH) instanceof RelNode branch)) {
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
