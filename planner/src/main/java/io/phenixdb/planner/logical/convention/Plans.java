package io.phenixdb.planner.logical.convention;

import com.google.common.collect.ImmutableList;
import io.phenixdb.planner.catalog.builtin.ScalarFunction;
import io.phenixdb.planner.logical.operator.AggregateOperator;
import io.phenixdb.planner.logical.operator.BuiltinOperator;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Union;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexFieldCollation;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.rex.RexWindowBounds;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.type.SqlTypeName;
import org.apache.calcite.sql.type.SqlTypeUtil;
import org.jspecify.annotations.Nullable;

/** Builds and copies logical operators. Stateless. */
public final class Plans {
  private Plans() {}

  /** A copy of an operator over equivalent inputs. Its fields keep their names. */
  public static RelNode replaced(RelNode rel, List<RelNode> inputs) {
    RelNode copy =
        rel instanceof Aggregate groups
                && !groups.getInput().getRowType().equals(inputs.getFirst().getRowType())
            ? withFixedTypes(groups)
            : rel.copy(rel.getTraitSet(), rel.getInputs());
    // An operator derives its row type once, from the inputs that it has at that time.
    var unused = copy.getRowType();
    for (int i = 0; i < inputs.size(); i++) {
      copy.replaceInput(i, inputs.get(i));
    }
    return copy;
  }

  /** A copy whose calls keep their types when a rule finds that an argument is never NULL. */
  private static Aggregate withFixedTypes(Aggregate groups) {
    return groups.copy(
        groups.getTraitSet(),
        groups.getInput(),
        groups.getGroupSet(),
        groups.getGroupSets(),
        groups.getAggCallList().stream().map(AggregateOperator::withFixedType).toList());
  }

  /** A projection; without names, its columns get generated ones. */
  public static LogicalProject project(
      RelNode input, List<? extends RexNode> values, @Nullable List<String> names) {
    return LogicalProject.create(input, List.of(), values, names, Set.of());
  }

  /** ROW_NUMBER over a window. */
  public static RexNode rowNumber(
      RexBuilder builder, List<RexNode> partition, List<RexFieldCollation> order) {
    return builder.makeOver(
        builder.getTypeFactory().createSqlType(SqlTypeName.BIGINT),
        SqlStdOperatorTable.ROW_NUMBER,
        List.of(),
        partition,
        ImmutableList.copyOf(order),
        RexWindowBounds.UNBOUNDED_PRECEDING,
        RexWindowBounds.CURRENT_ROW,
        true,
        true,
        false,
        false,
        false);
  }

  /** A projection with the column names of the operator that it replaces. */
  public static LogicalProject projectAs(
      RelNode input, List<? extends RexNode> values, RelNode old) {
    return project(input, values, old.getRowType().getFieldNames());
  }

  /** The first columns of an input, as many as the operator that it replaces has. */
  public static LogicalProject leadingColumns(RelNode input, RelNode old) {
    return projectAs(input, columns(input).subList(0, old.getRowType().getFieldCount()), old);
  }

  public static LogicalJoin join(RelNode left, JoinRelType type, RelNode right, RexNode on) {
    return LogicalJoin.create(left, right, List.of(), on, Set.of(), type);
  }

  /** A filter or a join with a changed condition; the same object for anything else. */
  public static RelNode withCondition(RelNode rel, UnaryOperator<RexNode> change) {
    RexNode old =
        rel instanceof Join join
            ? join.getCondition()
            : rel instanceof Filter filter ? filter.getCondition() : null;
    RexNode condition = old == null ? null : change.apply(old);
    if (condition == null || condition.equals(old)) {
      return rel;
    }
    return rel instanceof Join join
        ? join.copy(
            join.getTraitSet(),
            condition,
            join.getLeft(),
            join.getRight(),
            join.getJoinType(),
            join.isSemiJoinDone())
        : ((Filter) rel).copy(rel.getTraitSet(), rel.getInput(0), condition);
  }

  /** Whether a plan has an operator of a type, outside of its subqueries. */
  public static boolean has(RelNode plan, Class<? extends RelNode> type) {
    return any(plan, type::isInstance);
  }

  /** Whether an operator of a plan passes a test. The plans of subqueries do not count. */
  public static boolean any(RelNode plan, Predicate<RelNode> test) {
    if (test.test(plan)) {
      return true;
    }
    for (RelNode input : plan.getInputs()) {
      if (any(input, test)) {
        return true;
      }
    }
    return false;
  }

  /** Whether a filter or a projection of a plan calls a built-in function of some kind. */
  public static boolean calls(RelNode plan, Class<? extends ScalarFunction> kind) {
    return any(
        plan,
        rel ->
            rel instanceof Filter filter
                ? calls(List.of(filter.getCondition()), kind)
                : rel instanceof Project project && calls(project.getProjects(), kind));
  }

  private static boolean calls(List<RexNode> expressions, Class<? extends ScalarFunction> kind) {
    for (RexNode expression : expressions) {
      if (expression instanceof RexCall call
          && (kind.isInstance(BuiltinOperator.functionOf(call))
              || calls(call.getOperands(), kind))) {
        return true;
      }
    }
    return false;
  }

  /** A copy of an operator with one equivalent input. */
  public static RelNode withInput(RelNode rel, int position, RelNode input) {
    List<RelNode> inputs = new ArrayList<>(rel.getInputs());
    inputs.set(position, input);
    return replaced(rel, inputs);
  }

  /** References to all columns of an operator, in a list that may be changed. */
  public static List<RexNode> columns(RelNode rel) {
    return new ArrayList<>(rel.getCluster().getRexBuilder().identityProjects(rel.getRowType()));
  }

  /** The rows that pass some conditions; the input itself for none. */
  public static RelNode filter(RelNode input, List<RexNode> conditions) {
    RexBuilder builder = input.getCluster().getRexBuilder();
    return conditions.isEmpty()
        ? input
        : LogicalFilter.create(
            input, Rewrites.forFilter(builder, RexUtil.composeConjunction(builder, conditions)));
  }

  /** The estimated number of rows. */
  public static double rows(RelNode rel) {
    return rel.getCluster().getMetadataQuery().getRowCount(rel);
  }

  /** Whether the branches of a union need no conversion. */
  public static boolean hasOneRowType(Union union) {
    return union.getInputs().stream()
        .allMatch(input ->
            SqlTypeUtil.equalAsStructSansNullability(
                union.getCluster().getTypeFactory(), input.getRowType(), union.getRowType(), null));
  }
}
