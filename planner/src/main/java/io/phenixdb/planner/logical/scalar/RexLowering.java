package io.phenixdb.planner.logical.scalar;

import io.phenixdb.parser.error.CancelPoint;
import io.phenixdb.planner.catalog.builtin.ArithmeticOperator;
import io.phenixdb.planner.catalog.builtin.LogicOperator;
import io.phenixdb.planner.catalog.builtin.PatternFunction;
import io.phenixdb.planner.catalog.builtin.ScalarFunction;
import io.phenixdb.planner.catalog.builtin.TextFunction;
import io.phenixdb.planner.logical.operator.BuiltinOperator;
import io.phenixdb.planner.logical.operator.ConstantOperator;
import io.phenixdb.planner.logical.operator.ConversionOperator;
import io.phenixdb.planner.logical.operator.NextValueOperator;
import io.phenixdb.planner.logical.operator.VolatileOperator;
import io.phenixdb.planner.logical.type.Casts;
import io.phenixdb.planner.logical.type.TypeMapping;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.IntFunction;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexDynamicParam;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.rex.RexUnknownAs;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.util.Sarg;
import org.jspecify.annotations.Nullable;

/** Turns bound expressions into the executor's. Confined to one query. */
public final class RexLowering {
  /** Points of a SEARCH from which a hashed list is made instead of comparisons. */
  private static final int LIST_POINTS = 4;

  /** Operands of AND and OR up to which a chain keeps its form. */
  private static final int SHORT_CHAIN = 32;

  private final RexBuilder rexBuilder;
  private final IntFunction<@Nullable Expression> subqueries;

  /**
   * A lowering.
   *
   * @param subqueries gives the expression for an internal parameter
   */
  public RexLowering(RexBuilder rexBuilder, IntFunction<@Nullable Expression> subqueries) {
    this.rexBuilder = rexBuilder;
    this.subqueries = subqueries;
  }

  public Expression lower(RexNode node) {
    CancelPoint.check();
    return switch (node) {
      case RexInputRef reference -> new Expression.Column(reference.getIndex(), type(reference));
      case RexLiteral literal -> LiteralLowering.constant(literal);
      case RexDynamicParam parameter ->
          Objects.requireNonNullElseGet(
              subqueries.apply(parameter.getIndex()),
              () -> new Expression.Parameter(parameter.getIndex(), type(parameter)));
      case RexSubQuery _ ->
          throw new DatabaseException(
              SqlState.FEATURE_NOT_SUPPORTED, "a correlated subquery is not supported here");
      case RexCall call -> call(call);
      default -> throw new IllegalStateException("cannot lower " + node);
    };
  }

  private static DataType type(RexNode node) {
    return TypeMapping.dataType(node.getType());
  }

  private Expression call(RexCall call) {
    return switch (call.getOperator()) {
      case BuiltinOperator operator -> function(operator.function(), call);
      case ConversionOperator operator -> conversion(call, operator.safe());
      case ConstantOperator operator ->
          new Expression.Constant(
              operator.constant().value(), TypeMapping.dataType(call.getType()));
      case NextValueOperator operator ->
          new Expression.NextValue(operator.sequenceId(), DataType.BIGINT);
      case VolatileOperator operator ->
          lower(rexBuilder.makeCall(call.getType(), operator.hidden(), call.getOperands()));
      default -> standard(call);
    };
  }

  /** The operators of Calcite that the binder uses, and those that its rules put into plans. */
  private Expression standard(RexCall call) {
    return switch (call.getKind()) {
      case AND -> chain(LogicOperator.AND, call);
      case OR -> chain(LogicOperator.OR, call);
      case NOT -> function(LogicOperator.NOT, call);
      case IS_NULL, IS_UNKNOWN -> function(LogicOperator.IS_NULL, call);
      case IS_NOT_NULL -> function(LogicOperator.IS_NOT_NULL, call);
      case IS_TRUE -> function(LogicOperator.IS_TRUE, call);
      case IS_NOT_TRUE -> function(LogicOperator.IS_NOT_TRUE, call);
      case IS_FALSE -> function(LogicOperator.IS_FALSE, call);
      case IS_NOT_FALSE -> function(LogicOperator.IS_NOT_FALSE, call);
      case EQUALS -> comparison(LogicOperator.EQUAL, call);
      case NOT_EQUALS -> comparison(LogicOperator.NOT_EQUAL, call);
      case LESS_THAN -> comparison(LogicOperator.LESS, call);
      case LESS_THAN_OR_EQUAL -> comparison(LogicOperator.LESS_OR_EQUAL, call);
      case GREATER_THAN -> comparison(LogicOperator.GREATER, call);
      case GREATER_THAN_OR_EQUAL -> comparison(LogicOperator.GREATER_OR_EQUAL, call);
      case IS_DISTINCT_FROM -> comparison(LogicOperator.IS_DISTINCT_FROM, call);
      case IS_NOT_DISTINCT_FROM -> comparison(LogicOperator.IS_NOT_DISTINCT_FROM, call);
      case PLUS -> ofResultType(ArithmeticOperator.ADD, call);
      case COALESCE -> ofResultType(LogicOperator.COALESCE, call);
      case CAST -> conversion(call, false);
      case CASE -> choice(call);
      case SEARCH -> search(call);
      case LIKE -> function(PatternFunction.LIKE, call);
      default -> throw new IllegalStateException("cannot lower " + call);
    };
  }

  private Expression conversion(RexCall call, boolean safe) {
    RexNode operand = call.getOperands().getFirst();
    DataType from = TypeMapping.dataType(operand.getType());
    DataType to = TypeMapping.dataType(call.getType());
    Expression value = lower(operand);
    if (from.kind() == TypeKind.CHAR && to.kind() == TypeKind.VARCHAR) {
      /* The blanks that pad a CHAR are not part of its text. */
      value = new Expression.Call(TextFunction.TRIM_TRAILING, List.of(value), DataType.VARCHAR);
    }
    return from.equals(to) ? value : cast(value, to, safe);
  }

  private List<Expression> operands(RexCall call) {
    return call.getOperands().stream().map(this::lower).toList();
  }

  private Expression function(ScalarFunction function, RexCall call) {
    return new Expression.Call(function, operands(call), type(call));
  }

  private Expression ofResultType(ScalarFunction function, RexCall call) {
    DataType type = type(call);
    return new Expression.Call(
        function,
        operands(call).stream().map(operand -> cast(operand, type, false)).toList(),
        type);
  }

  private Expression chain(ScalarFunction function, RexCall call) {
    List<Expression> operands = operands(call);
    Expression list = equalities(function, operands);
    return list != null && RexUtil.isDeterministic(call) ? list : balanced(function, operands);
  }

  /** Long chains become shallow trees, because evaluation and EXPLAIN recurse. */
  private static Expression balanced(ScalarFunction function, List<Expression> operands) {
    int size = operands.size();
    if (size == 1) {
      return operands.getFirst();
    }
    int middle = size <= SHORT_CHAIN ? size - 1 : size / 2;
    return new Expression.Call(
        function,
        List.of(
            balanced(function, operands.subList(0, middle)),
            balanced(function, operands.subList(middle, size))),
        DataType.BOOLEAN);
  }

  /** {@code a = 1 OR a = 2 OR ...} and {@code a <> 1 AND a <> 2 AND ...} as a list, or null. */
  private static @Nullable Expression equalities(
      ScalarFunction function, List<Expression> operands) {
    ScalarFunction wanted =
        function == LogicOperator.OR ? LogicOperator.EQUAL : LogicOperator.NOT_EQUAL;
    if (operands.size() < LIST_POINTS) {
      return null;
    }
    Expression value = null;
    List<Expression> constants = new ArrayList<>();
    for (Expression operand : operands) {
      if (!(operand instanceof Expression.Call call)
          || call.function() != wanted
          || !(call.arguments().get(1) instanceof Expression.Constant constant)
          || constant.value() == null
          || (value != null && !value.equals(call.arguments().get(0)))) {
        return null;
      }
      value = call.arguments().get(0);
      constants.add(constant);
    }
    return new Expression.InList(
        Objects.requireNonNull(value), constants, function == LogicOperator.AND);
  }

  private Expression comparison(ScalarFunction function, RexCall call) {
    RexNode left = call.getOperands().get(0);
    RexNode right = call.getOperands().get(1);
    return Comparisons.of(
        function, left, lower(left), right, lower(right), rexBuilder.getTypeFactory());
  }

  private Expression choice(RexCall call) {
    List<Expression> operands = operands(call);
    DataType type = type(call);
    List<Expression> conditions = new ArrayList<>();
    List<Expression> results = new ArrayList<>();
    for (int i = 0; i + 1 < operands.size(); i += 2) {
      conditions.add(operands.get(i));
      results.add(cast(operands.get(i + 1), type, false));
    }
    return new Expression.Case(conditions, results, cast(operands.getLast(), type, false), type);
  }

  private Expression search(RexCall call) {
    RexLiteral literal = (RexLiteral) call.getOperands().get(1);
    Sarg<?> sarg = Objects.requireNonNull(literal.getValueAs(Sarg.class));
    if ((sarg.isPoints() || sarg.isComplementedPoints())
        && sarg.pointCount >= LIST_POINTS
        && sarg.nullAs == RexUnknownAs.UNKNOWN) {
      Expression value = lower(call.getOperands().getFirst());
      List<Expression> points =
          (sarg.isPoints() ? sarg.rangeSet : sarg.rangeSet.complement())
              .asRanges().stream()
                  .map(range ->
                      lower(
                          rexBuilder.makeLiteral(
                              range.lowerEndpoint(), literal.getType(), true, true)))
                  .toList();
      DataType common =
          Comparisons.common(
              call.getOperands().getFirst().getType(),
              value.type(),
              literal.getType(),
              points.getFirst().type(),
              rexBuilder.getTypeFactory());
      return new Expression.InList(
          cast(value, common, false),
          points.stream().map(point -> cast(point, common, false)).toList(),
          !sarg.isPoints());
    }
    return lower(RexUtil.expandSearch(rexBuilder, null, call));
  }

  /** A value in a type; the value itself if it needs no conversion. */
  public static Expression cast(Expression operand, DataType type, boolean safe) {
    if (operand instanceof Expression.Constant constant && constant.value() == null) {
      return new Expression.Constant(null, type);
    }
    DataType from = operand.type();
    boolean morePrecise =
        from.kind() == type.kind()
            && from.precision() <= type.precision()
            && (Casts.isMoment(from) || from.kind() == TypeKind.TIME);
    boolean same =
        morePrecise
            || from.equals(type)
            || (type.equals(DataType.JSON) && from.equals(DataType.JSONB))
            || (type.equals(DataType.VARCHAR) && from.kind() == TypeKind.VARCHAR);
    return same ? operand : new Expression.Cast(operand, type, safe);
  }
}
