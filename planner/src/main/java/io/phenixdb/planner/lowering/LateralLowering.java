package io.phenixdb.planner.lowering;

import io.phenixdb.planner.catalog.builtin.ArrayFunction;
import io.phenixdb.planner.catalog.builtin.ScalarFunction;
import io.phenixdb.planner.logical.convention.PhysicalPlans;
import io.phenixdb.planner.logical.convention.PlanLowering;
import io.phenixdb.planner.logical.convention.Rewrites;
import io.phenixdb.planner.logical.operator.BuiltinOperator;
import io.phenixdb.planner.logical.operator.ConversionOperator;
import io.phenixdb.planner.logical.rel.StreamedRows;
import io.phenixdb.planner.optimizer.adapter.segment.SegmentScans;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.JoinKind;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.PlanColumn;
import io.phenixdb.planner.plan.physical.PlanNotes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Uncollect;
import org.apache.calcite.rel.core.Values;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexCorrelVariable;
import org.apache.calcite.rex.RexDynamicParam;
import org.apache.calcite.rex.RexFieldAccess;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.util.Pair;
import org.jspecify.annotations.Nullable;

/**
 * Lowers set-returning functions and the lateral joins that decorrelation has left.
 *
 * <p>A right side that only expands arrays of the left row runs over all left rows at once:
 *
 * <pre>
 * Correlate($cor0)                   Project(left columns, f(element, left columns))
 *   left                               TableFunction(UNNEST left.array)
 *   Project(f(element, $cor0))           left
 *     Uncollect($cor0.array)
 * </pre>
 *
 * <p>Any other right side runs once for each left row. Confined to one query.
 */
final class LateralLowering {
  private final PlanLowering lowering;

  /** Where the columns of the row begin that a variable stands for. */
  private final Map<CorrelationId, Integer> offsets = new HashMap<>();

  /** How many values the enclosing {@link PhysicalPlan.Apply} operators pass down. */
  private int outerValues;

  LateralLowering(PlanLowering lowering) {
    this.lowering = lowering;
  }

  /** A set-returning function that reads no row. */
  PhysicalPlan function(Uncollect function) {
    PhysicalPlan oneRow =
        new PhysicalPlan.Values(List.of(List.of()), List.of(), new PlanNotes(1, 0, List.of()));
    return arraysOf(function) == null ? ofRows(function) : elements(oneRow, function, false);
  }

  /** The elements of the arrays in the rows of an input. */
  private PhysicalPlan ofRows(Uncollect function) {
    PhysicalPlan input = lowering.lower(function.getInput());
    int width = input.columns().size();
    List<Expression> arrays =
        IntStream.range(0, width)
            .<Expression>mapToObj(i -> new Expression.Column(i, input.columns().get(i).type()))
            .toList();
    PhysicalPlan expanded = expanded(input, "UNNEST", arrays, function, false);
    return PhysicalPlans.picked(
        expanded,
        IntStream.range(width, expanded.columns().size()).boxed().toList(),
        lowering.columns(function.getRowType()));
  }

  PhysicalPlan join(Correlate join) {
    PhysicalPlan left = lowering.lower(join.getLeft());
    return isExpansion(join)
        ? joined(left, 0, join)
        : apply(left, join, right -> lowering.lower(SegmentScans.gather(right)));
  }

  private static boolean isExpansion(Correlate join) {
    JoinRelType type = join.getJoinType();
    return (type == JoinRelType.INNER || type == JoinRelType.LEFT)
        && isExpansion(join.getRight(), type == JoinRelType.LEFT);
  }

  /**
   * Whether an operator only expands arrays.
   *
   * @param outer whether a row without elements is kept, with NULL in all columns of the operator
   */
  private static boolean isExpansion(RelNode rel, boolean outer) {
    return switch (rel) {
      case Uncollect function -> arraysOf(function) != null;
      case Project project ->
          !project.containsOver()
              && (!outer || project.getProjects().stream().allMatch(LateralLowering::isNullOfNulls))
              && isExpansion(project.getInput(), outer);
      case Filter filter -> !outer && isExpansion(filter.getInput(), false);
      case Correlate inner -> !outer && isExpansion(inner.getLeft(), false) && isExpansion(inner);
      default -> false;
    };
  }

  private static boolean isNullOfNulls(RexNode node) {
    boolean strict =
        ConversionOperator.isConversion(node)
            || (BuiltinOperator.functionOf(node) instanceof ScalarFunction function
                && function.isStrict());
    return node instanceof RexInputRef
        || (strict
            && ((RexCall) node).getOperands().stream().anyMatch(LateralLowering::isNullOfNulls));
  }

  /** The expressions of the arrays if they read no input; else null. */
  private static @Nullable List<RexNode> arraysOf(Uncollect function) {
    return Objects.requireNonNullElse(StreamedRows.callOf(function), function.getInput())
                instanceof Project arrays
            && arrays.getInput() instanceof Values one
            && one.getTuples().size() == 1
            && RelOptUtil.InputFinder.bits(arrays.getProjects(), null).isEmpty()
        ? arrays.getProjects()
        : null;
  }

  private PhysicalPlan joined(PhysicalPlan left, int offset, Correlate join) {
    offsets.put(join.getCorrelationId(), offset);
    return widened(left, join.getRight(), join.getJoinType() == JoinRelType.LEFT);
  }

  /** The rows so far with the columns of an expansion behind them. */
  private PhysicalPlan widened(PhysicalPlan rows, RelNode rel, boolean outer) {
    int base = rows.columns().size();
    return switch (rel) {
      case Project project -> projected(widened(rows, project.getInput(), outer), base, project);
      case Filter filter -> {
        PhysicalPlan input = widened(rows, filter.getInput(), false);
        yield new PhysicalPlan.Filter(
            input,
            expression(filter.getCondition(), base),
            input.columns(),
            lowering.notes(filter));
      }
      case Correlate inner -> joined(widened(rows, inner.getLeft(), false), base, inner);
      default -> elements(rows, (Uncollect) rel, outer);
    };
  }

  /** A series is generated as it is read, without its array. */
  private PhysicalPlan elements(PhysicalPlan rows, Uncollect function, boolean outer) {
    List<RexNode> arrays = Objects.requireNonNull(arraysOf(function));
    boolean series =
        arrays.size() == 1 && BuiltinOperator.functionOf(arrays.getFirst()) == ArrayFunction.SERIES;
    List<RexNode> arguments = series ? ((RexCall) arrays.getFirst()).getOperands() : arrays;
    return expanded(
        rows,
        series ? "GENERATE_SERIES" : "UNNEST",
        arguments.stream().map(argument -> expression(argument, 0)).toList(),
        function,
        outer);
  }

  private PhysicalPlan expanded(
      PhysicalPlan rows,
      String name,
      List<Expression> arguments,
      Uncollect function,
      boolean outer) {
    List<PlanColumn> columns = new ArrayList<>(rows.columns());
    lowering
        .columns(function.getRowType())
        .forEach(column -> columns.add(outer ? column.orNull() : column));
    return new PhysicalPlan.TableFunction(
        rows, name, arguments, function.withOrdinality, outer, columns, lowering.notes(function));
  }

  /** The columns so far as they are, then the projection's. */
  private PhysicalPlan projected(PhysicalPlan input, int base, Project project) {
    List<Expression> expressions = new ArrayList<>();
    List<PlanColumn> columns = new ArrayList<>(input.columns().subList(0, base));
    for (int i = 0; i < base; i++) {
      expressions.add(new Expression.Column(i, input.columns().get(i).type()));
    }
    for (Pair<RexNode, String> column : project.getNamedProjects()) {
      expressions.add(expression(column.left, base));
      columns.add(new PlanColumn(column.right, expressions.getLast().type(), true));
    }
    return new PhysicalPlan.Project(input, expressions, columns, lowering.notes(project));
  }

  /** Moves references to the expression's input and to outer rows to their places. */
  private Expression expression(RexNode node, int base) {
    return lowering.expression(
        node.accept(
            new RexShuttle() {
              @Override
              public RexNode visitInputRef(RexInputRef reference) {
                return new RexInputRef(reference.getIndex() + base, reference.getType());
              }

              @Override
              public RexNode visitFieldAccess(RexFieldAccess access) {
                int offset =
                    Objects.requireNonNull(
                        offsets.get(((RexCorrelVariable) access.getReferenceExpr()).id));
                return new RexInputRef(offset + access.getField().getIndex(), access.getType());
              }
            }));
  }

  /** The right side reads the left row's columns as parameters, counted from the last one. */
  PhysicalPlan.Apply apply(
      PhysicalPlan left, Correlate join, Function<RelNode, PhysicalPlan> planning) {
    int enclosing = outerValues;
    int width = left.columns().size();
    RexShuttle asParameters =
        new RexShuttle() {
          @Override
          public RexNode visitFieldAccess(RexFieldAccess access) {
            boolean own =
                ((RexCorrelVariable) access.getReferenceExpr()).id.equals(join.getCorrelationId());
            return own
                ? new RexDynamicParam(
                    access.getType(), access.getField().getIndex() - width - enclosing)
                : access;
          }
        };
    RelNode right = Rewrites.everywhere(join.getRight(), asParameters);
    outerValues += width;
    PhysicalPlan plan = planning.apply(right);
    outerValues = enclosing;
    return new PhysicalPlan.Apply(
        left,
        plan,
        JoinKind.valueOf(join.getJoinType().name()),
        enclosing,
        lowering.columns(join.getRowType()),
        lowering.notes(join));
  }
}
