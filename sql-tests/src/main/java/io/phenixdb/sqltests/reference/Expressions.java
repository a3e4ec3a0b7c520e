package io.phenixdb.sqltests.reference;

import static java.util.Objects.requireNonNull;

import io.phenixdb.planner.catalog.builtin.LogicOperator;
import io.phenixdb.planner.logical.operator.BuiltinOperator;
import io.phenixdb.planner.logical.type.TypeMapping;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexCorrelVariable;
import org.apache.calcite.rex.RexFieldAccess;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexOver;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.fun.SqlQuantifyOperator;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;

/** Evaluates bound expressions, from left to right. Confined to one statement. */
final class Expressions {
  private final Scalars scalars;
  private final RexBuilder builder;
  private final Function<RexNode, Expression> functions;
  private final BiFunction<RelNode, Environment, List<Row>> subqueries;
  private final Map<RexNode, Application> applications = new IdentityHashMap<>();
  private final Map<RexSubQuery, RexNode> comparisons = new IdentityHashMap<>();

  /** A function with its constant operands built in, and the operands that vary. */
  private record Application(Scalars.Computation function, List<RexNode> operands) {}

  /**
   * An evaluator.
   *
   * @param functions names the scalar function of a call, or the value of a literal
   */
  Expressions(
      Scalars scalars,
      RexBuilder builder,
      Function<RexNode, Expression> functions,
      BiFunction<RelNode, Environment, List<Row>> subqueries) {
    this.scalars = scalars;
    this.builder = builder;
    this.functions = functions;
    this.subqueries = subqueries;
  }

  static DataType typeOf(RexNode node) {
    return TypeMapping.dataType(node.getType());
  }

  static List<DataType> typesOf(List<? extends RexNode> nodes) {
    return nodes.stream().map(Expressions::typeOf).toList();
  }

  static List<DataType> typesOf(RelNode rel) {
    return rel.getRowType().getFieldList().stream()
        .map(field -> TypeMapping.dataType(field.getType()))
        .toList();
  }

  boolean holds(RexNode condition, Environment environment) {
    return Scalars.isTrue(value(condition, environment));
  }

  Row values(List<? extends RexNode> nodes, Environment environment) {
    return Row.of(nodes.size(), i -> value(nodes.get(i), environment));
  }

  @Nullable Object value(RexNode node, Environment environment) {
    return switch (node) {
      case RexInputRef column -> environment.row().get(column.getIndex());
      case RexFieldAccess access when access.getReferenceExpr() instanceof RexCorrelVariable row ->
          requireNonNull(environment.outerRows().get(row.id)).get(access.getField().getIndex());
      case RexOver over -> requireNonNull(environment.windows().get(over)).get(0);
      case RexSubQuery subquery -> subquery(subquery, environment);
      case RexCall call when call.isA(SqlKind.AND) ->
          any(call.getOperands(), operand -> value(operand, environment), Scalars.FALSE);
      case RexCall call when call.isA(SqlKind.OR) ->
          any(call.getOperands(), operand -> value(operand, environment), Scalars.TRUE);
      case RexCall call when call.isA(SqlKind.CASE) -> choice(call, environment);
      case RexCall call
          when call.isA(SqlKind.COALESCE)
              || BuiltinOperator.functionOf(call) == LogicOperator.COALESCE ->
          firstValue(call, environment);
      default -> applied(node, environment);
    };
  }

  /** Three-valued OR if the decisive value is TRUE, and AND if it is FALSE. */
  private static <T> @Nullable Object any(
      List<T> items, Function<T, @Nullable Object> condition, Long decisive) {
    boolean unknown = false;
    for (T item : items) {
      Object value = condition.apply(item);
      if (decisive.equals(value)) {
        return decisive;
      }
      unknown |= value == null;
    }
    return unknown ? null : Scalars.truth(!Scalars.isTrue(decisive));
  }

  private @Nullable Object choice(RexCall call, Environment environment) {
    List<RexNode> operands = call.getOperands();
    for (int i = 0; i + 1 < operands.size(); i += 2) {
      if (holds(operands.get(i), environment)) {
        return resultOf(call, operands.get(i + 1), environment);
      }
    }
    return resultOf(call, operands.getLast(), environment);
  }

  private @Nullable Object firstValue(RexCall call, Environment environment) {
    for (RexNode operand : call.getOperands()) {
      if (resultOf(call, operand, environment) instanceof Object value) {
        return value;
      }
    }
    return null;
  }

  private @Nullable Object resultOf(RexCall call, RexNode operand, Environment environment) {
    return scalars.convert(value(operand, environment), typeOf(operand), typeOf(call));
  }

  private @Nullable Object subquery(RexSubQuery subquery, Environment environment) {
    List<Row> rows = subqueries.apply(subquery.rel, environment);
    if (subquery.isA(SqlKind.EXISTS)) {
      return Scalars.truth(!rows.isEmpty());
    }
    if (subquery.isA(SqlKind.SCALAR_QUERY)) {
      if (rows.size() > 1) {
        throw new DatabaseException(SqlState.CARDINALITY_VIOLATION, "a subquery has several rows");
      }
      return rows.isEmpty() ? null : rows.getFirst().get(0);
    }
    Row left = values(subquery.getOperands(), environment);
    RexNode comparison = comparison(subquery);
    return any(
        rows,
        row -> value(comparison, new Environment(left.plus(row), Map.of(), Map.of())),
        Scalars.TRUE);
  }

  /** The comparison of IN or SOME, over its operands followed by a row of the subquery. */
  private RexNode comparison(RexSubQuery subquery) {
    SqlKind kind =
        subquery.getOperator() instanceof SqlQuantifyOperator some
            ? some.comparisonKind
            : SqlKind.EQUALS;
    SqlOperator operator = RelOptUtil.op(kind, SqlStdOperatorTable.EQUALS);
    List<RexNode> left = subquery.getOperands();
    List<RelDataType> right = RelOptUtil.getFieldTypeList(subquery.rel.getRowType());
    return comparisons.computeIfAbsent(
        subquery,
        _ ->
            RexUtil.composeConjunction(
                builder,
                IntStream.range(0, left.size())
                    .mapToObj(i ->
                        builder.makeCall(
                            subquery.getType(),
                            operator,
                            List.of(
                                new RexInputRef(i, left.get(i).getType()),
                                new RexInputRef(left.size() + i, right.get(i)))))
                    .toList()));
  }

  private @Nullable Object applied(RexNode node, Environment environment) {
    Application application = applications.get(node);
    if (application == null) {
      application = application(node);
      applications.put(node, application);
    }
    return application.function().apply(values(application.operands(), environment));
  }

  private Application application(RexNode node) {
    List<RexNode> varying = new ArrayList<>();
    RexNode function = node;
    if (node instanceof RexCall call) {
      List<RexNode> operands = new ArrayList<>();
      for (RexNode operand : call.getOperands()) {
        boolean varies = varies(operand);
        operands.add(varies ? new RexInputRef(varying.size(), operand.getType()) : operand);
        if (varies) {
          varying.add(operand);
        }
      }
      function = call.clone(call.getType(), operands);
    }
    return new Application(scalars.compile(functions.apply(function), typesOf(varying)), varying);
  }

  private static boolean varies(RexNode node) {
    return switch (node) {
      case RexInputRef _, RexFieldAccess _, RexOver _, RexSubQuery _ -> true;
      case RexCall call -> call.getOperands().stream().anyMatch(Expressions::varies);
      default -> false;
    };
  }
}
