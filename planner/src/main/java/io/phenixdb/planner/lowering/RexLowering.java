package io.phenixdb.planner.lowering;

import io.phenixdb.parser.CancelPoint;
import io.phenixdb.planner.builtin.ArithmeticOperator;
import io.phenixdb.planner.builtin.ArrayFunction;
import io.phenixdb.planner.builtin.DatetimeFunction;
import io.phenixdb.planner.builtin.JsonFunction;
import io.phenixdb.planner.builtin.LogicOperator;
import io.phenixdb.planner.builtin.MathFunction;
import io.phenixdb.planner.builtin.NumberFunction;
import io.phenixdb.planner.builtin.PatternFunction;
import io.phenixdb.planner.builtin.ScalarFunction;
import io.phenixdb.planner.builtin.SessionFunction;
import io.phenixdb.planner.builtin.TextFunction;
import io.phenixdb.planner.builtin.ValueFunction;
import io.phenixdb.planner.expression.Expression;
import io.phenixdb.planner.function.ConversionCall;
import io.phenixdb.planner.function.DateTimeOperators;
import io.phenixdb.planner.function.DistanceCall;
import io.phenixdb.planner.function.NativeFunction;
import io.phenixdb.planner.function.NextValueCall;
import io.phenixdb.planner.function.OverloadedFunction;
import io.phenixdb.planner.function.PhenixOperators;
import io.phenixdb.planner.function.ProbabilityCall;
import io.phenixdb.planner.function.TierCall;
import io.phenixdb.planner.routine.InterpretedCall;
import io.phenixdb.planner.type.JsonSqlType;
import io.phenixdb.planner.type.TypeMapping;
import io.phenixdb.planner.type.ZeroBasedSqlType;
import io.phenixdb.storage.type.DataType;
import io.phenixdb.storage.type.EnumType;
import io.phenixdb.storage.type.Layout;
import io.phenixdb.storage.type.TypeKind;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.apache.calcite.avatica.util.TimeUnitRange;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexDynamicParam;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.fun.SqlTrimFunction;
import org.apache.calcite.sql.type.SqlTypeName;
import org.apache.calcite.sql.type.SqlTypeUtil;
import org.apache.calcite.util.Sarg;
import org.jspecify.annotations.Nullable;

/**
 * Row expressions as physical expressions. Implicit conversions become casts, so that evaluators
 * meet one type only.
 */
final class RexLowering {
  /** Points of a SEARCH from which a hashed list is made instead of comparisons. */
  private static final int LIST_POINTS = 4;

  /** Operands of AND and OR up to which a chain keeps its form. */
  private static final int SHORT_CHAIN = 32;

  private final RexBuilder rexBuilder;
  private final IntFunction<@Nullable Expression> subqueries;
  private final DatetimeLowering datetimes = new DatetimeLowering(this);
  private final VectorLowering vectors = new VectorLowering(this);

  /**
   * A lowering.
   *
   * @param subqueries gives the expression that a parameter stands for which is none of the user's
   */
  RexLowering(RexBuilder rexBuilder, IntFunction<@Nullable Expression> subqueries) {
    this.rexBuilder = rexBuilder;
    this.subqueries = subqueries;
  }

  Expression lower(RexNode node) {
    CancelPoint.check();
    return switch (node) {
      case RexInputRef reference ->
          new Expression.Column(reference.getIndex(), type(reference.getType()));
      case RexLiteral literal -> LiteralLowering.constant(literal);
      case RexDynamicParam parameter -> parameter(parameter);
      case org.apache.calcite.rex.RexOver over -> throw new NotNativeException(over.toString());
      case RexCall call -> call(call);
      default -> throw new NotNativeException(node.toString());
    };
  }

  private Expression parameter(RexDynamicParam parameter) {
    Expression subquery = subqueries.apply(parameter.getIndex());
    return subquery != null
        ? subquery
        : new Expression.Parameter(parameter.getIndex(), type(parameter.getType()));
  }

  private static DataType type(RelDataType type) {
    return TypeMapping.expressionType(type);
  }

  private Expression call(RexCall call) {
    DataType type = type(call.getType());
    return switch (call.getOperator()) {
      case DistanceCall operator -> vectors.distance(operator, call, type);
      case PhenixOperators.NamedDistance operator ->
          vectors.distance(operator.distance(), call, type);
      case ConversionCall operator -> converted(operator, call.getOperands().get(0), call);
      case SqlFunction operator when operator == DateTimeOperators.EXTRACTION ->
          function(DatetimeFunction.EXTRACT, call, type);
      case NativeFunction operator ->
          Conversions.call(operator, arguments(operator, call.getOperands()), type);
      case OverloadedFunction overloads -> {
        NativeFunction operator = overloads.resolve(call);
        yield Conversions.call(operator, arguments(operator, call.getOperands()), type);
      }
      case DateTimeOperators.Difference operator ->
          datetimes.difference(
              operator.unit(), call.getOperands().get(0), call.getOperands().get(1), type);
      case NextValueCall operator ->
          new Expression.NextValue(operator.sequence().id(), DataType.BIGINT);
      case InterpretedCall operator ->
          new Expression.Call(
              operator.function(), call.getOperands().stream().map(this::lower).toList(), type);
      case ProbabilityCall operator ->
          new Expression.Call(
              SessionFunction.EDGE_PROBABILITY,
              List.of(
                  new Expression.Constant(operator.graphId(), DataType.BIGINT),
                  new Expression.Constant((long) operator.edgeTable(), DataType.BIGINT),
                  lower(call.getOperands().get(0))),
              type);
      case TierCall ignored -> lower(call.getOperands().get(0));
      default -> byKind(call, type);
    };
  }

  /**
   * A cast as it is written; one of a CHAR column to text takes away the blanks that fill it up.
   */
  private Expression converted(ConversionCall cast, RexNode operand, RexCall call) {
    DataType type = dataType(call.getType());
    Expression value = lower(operand);
    Expression reference = References.converted(cast, operand, value, call.getType());
    if (reference != null) {
      return reference;
    }
    boolean filled =
        operand instanceof RexInputRef && operand.getType().getSqlTypeName() == SqlTypeName.CHAR;
    return filled && type.equals(DataType.VARCHAR)
        ? new Expression.Cast(value, type, cast.safe())
        : Conversions.of(cast, value, type);
  }

  static Expression text(String value) {
    return new Expression.Constant(value.getBytes(StandardCharsets.UTF_8), DataType.VARCHAR);
  }

  private static DataType dataType(RelDataType type) {
    return TypeMapping.dataType(type);
  }

  private Expression byKind(RexCall call, DataType type) {
    List<RexNode> operands = call.getOperands();
    return switch (call.getKind()) {
      case AND -> folded(LogicOperator.AND, call);
      case OR -> folded(LogicOperator.OR, call);
      case NOT -> function(LogicOperator.NOT, call, type);
      case IS_NULL -> function(LogicOperator.IS_NULL, call, type);
      case IS_NOT_NULL -> function(LogicOperator.IS_NOT_NULL, call, type);
      case IS_TRUE -> function(LogicOperator.IS_TRUE, call, type);
      case IS_NOT_TRUE -> function(LogicOperator.IS_NOT_TRUE, call, type);
      case IS_FALSE -> function(LogicOperator.IS_FALSE, call, type);
      case IS_NOT_FALSE -> function(LogicOperator.IS_NOT_FALSE, call, type);
      case IS_UNKNOWN -> function(LogicOperator.IS_NULL, call, type);
      case EQUALS -> comparison(LogicOperator.EQUAL, call);
      case NOT_EQUALS -> comparison(LogicOperator.NOT_EQUAL, call);
      case LESS_THAN -> comparison(LogicOperator.LESS, call);
      case LESS_THAN_OR_EQUAL -> comparison(LogicOperator.LESS_OR_EQUAL, call);
      case GREATER_THAN -> comparison(LogicOperator.GREATER, call);
      case GREATER_THAN_OR_EQUAL -> comparison(LogicOperator.GREATER_OR_EQUAL, call);
      case IS_DISTINCT_FROM -> comparison(LogicOperator.IS_DISTINCT_FROM, call);
      case IS_NOT_DISTINCT_FROM -> comparison(LogicOperator.IS_NOT_DISTINCT_FROM, call);
      case PLUS -> arithmetic(ArithmeticOperator.ADD, call, type);
      case MINUS ->
          datetimes.isDifference(call)
              ? datetimes.difference(call, type)
              : type.kind() == TypeKind.JSON
                  ? Conversions.ordered(
                      JsonFunction.JSON_REMOVE, operands.stream().map(this::lower).toList(), type)
                  : arithmetic(ArithmeticOperator.SUBTRACT, call, type);
      case TIMES -> arithmetic(ArithmeticOperator.MULTIPLY, call, type);
      case DIVIDE -> arithmetic(ArithmeticOperator.DIVIDE, call, type);
      case MOD -> arithmetic(ArithmeticOperator.MODULO, call, type);
      case MINUS_PREFIX -> withType(ArithmeticOperator.NEGATE, call, type);
      case PLUS_PREFIX -> lower(operands.get(0));
      case CAST, SAFE_CAST ->
          cast(
              lower(operands.get(0)),
              dataType(call.getType()),
              call.getKind() == SqlKind.SAFE_CAST);
      case CASE -> caseOf(call, type);
      case COALESCE -> sameType(LogicOperator.COALESCE, call, type);
      case SEARCH -> search(call);
      case LIKE -> like(call, type);
      case SIMILAR -> function(PatternFunction.SIMILAR_TO, call, type);
      case POSIX_REGEX_CASE_SENSITIVE -> regex(call, type, "");
      case POSIX_REGEX_CASE_INSENSITIVE -> regex(call, type, "i");
      case FLOOR, CEIL -> rounded(call, type);
      case EXTRACT -> function(DatetimeFunction.EXTRACT, call, type);
      case TRIM -> trim(call, type);
      case REINTERPRET -> datetimes.reinterpret(call, type);
      default -> byName(call, type);
    };
  }

  private Expression byName(RexCall call, DataType type) {
    String name = call.getOperator().getName();
    ScalarFunction named = FunctionNames.function(name);
    if (named instanceof MathFunction math) {
      boolean ofTen = math == MathFunction.LOG && call.getOperands().size() == 1;
      List<Expression> arguments = new ArrayList<>();
      for (RexNode operand : call.getOperands()) {
        arguments.add(cast(lower(operand), DataType.DOUBLE, false));
      }
      return cast(
          new Expression.Call(ofTen ? MathFunction.LOG10 : math, arguments, DataType.DOUBLE),
          type,
          false);
    }
    if (name.equalsIgnoreCase("ROUND")
        || name.equalsIgnoreCase("TRUNCATE")
        || name.equalsIgnoreCase("TRUNC")) {
      return digits(
          name.equalsIgnoreCase("ROUND") ? NumberFunction.ROUND : NumberFunction.TRUNCATE,
          call,
          type);
    }
    if (name.equalsIgnoreCase("ABS")) {
      return withType(ArithmeticOperator.ABS, call, type);
    }
    if (name.equalsIgnoreCase("DATE_TRUNC")) {
      return function(DatetimeFunction.DATE_TRUNC, call, type);
    }
    ScalarFunction json = JsonLowering.function(call);
    if (json != null) {
      return JsonLowering.lower(json, lower(JsonLowering.document(call)), call, type);
    }
    return switch (named) {
      case null -> throw new NotNativeException(name);
      case ArrayFunction.ARRAY -> array(call, type);
      case ArrayFunction.ARRAY_ELEMENT -> element(call, type);
      case TextFunction.CONCAT -> {
        List<Expression> parts = new ArrayList<>();
        call.getOperands().forEach(operand -> parts.add(lower(operand)));
        Expression joined = Conversions.concatenation(parts, type);
        yield joined == null ? new Expression.Call(named, parts, type) : joined;
      }
      case ValueFunction.GREATEST, ValueFunction.LEAST -> sameType(named, call, type);
      case TextFunction.POSITION ->
          name.equalsIgnoreCase("STRPOS")
              ? swapped(named, call, type)
              : function(named, call, type);
      default -> function(named, call, type);
    };
  }

  private Expression regex(RexCall call, DataType type, String flags) {
    List<Expression> arguments = new ArrayList<>();
    for (RexNode operand : call.getOperands()) {
      arguments.add(lower(operand));
    }
    arguments.add(
        new Expression.Constant(flags.getBytes(StandardCharsets.UTF_8), DataType.VARCHAR));
    Expression matches =
        new Expression.Call(PatternFunction.REGEXP_LIKE, arguments, DataType.BOOLEAN);
    boolean negated =
        call.getOperator() == SqlStdOperatorTable.NEGATED_POSIX_REGEX_CASE_SENSITIVE
            || call.getOperator() == SqlStdOperatorTable.NEGATED_POSIX_REGEX_CASE_INSENSITIVE;
    return negated
        ? new Expression.Call(LogicOperator.NOT, List.of(matches), DataType.BOOLEAN)
        : matches;
  }

  private Expression swapped(ScalarFunction function, RexCall call, DataType type) {
    return new Expression.Call(
        function,
        List.of(lower(call.getOperands().get(1)), lower(call.getOperands().get(0))),
        type);
  }

  private Expression array(RexCall call, DataType type) {
    DataType component = java.util.Objects.requireNonNull(type.component());
    List<Expression> elements = new ArrayList<>();
    for (RexNode operand : call.getOperands()) {
      elements.add(cast(lower(operand), component, false));
    }
    return new Expression.Call(ArrayFunction.ARRAY, elements, type);
  }

  private List<Expression> arguments(NativeFunction function, List<RexNode> operands) {
    List<Expression> arguments = new ArrayList<>();
    operands.forEach(operand -> arguments.add(lower(operand)));
    if (function.function() == ArrayFunction.ARRAY_SUBSCRIPTS
        && operands.getFirst().getType() instanceof ZeroBasedSqlType) {
      arguments.add(new Expression.Constant(0L, DataType.INTEGER));
    }
    return arguments;
  }

  /** {@code a[i]}: the first element of a few types of PostgreSQL, names too, is at 0. */
  private Expression element(RexCall call, DataType type) {
    if (type.kind() == TypeKind.JSON
        && JsonSqlType.isJson(call.getOperands().getFirst().getType())) {
      return function(JsonFunction.JSON_SUBSCRIPT, call, type);
    }
    if (SqlTypeUtil.inCharFamily(call.getOperands().getFirst().getType())) {
      Expression one = new Expression.Constant(1L, DataType.INTEGER);
      return new Expression.Call(
          TextFunction.SUBSTRING, List.of(lower(call.getOperands().getFirst()), one, one), type);
    }
    if (!(call.getOperands().getFirst().getType() instanceof ZeroBasedSqlType)) {
      return function(ArrayFunction.ARRAY_ELEMENT, call, type);
    }
    Expression position =
        new Expression.Call(
            ArithmeticOperator.ADD,
            List.of(
                cast(lower(call.getOperands().get(1)), DataType.INTEGER, false),
                new Expression.Constant(1L, DataType.INTEGER)),
            DataType.INTEGER);
    return new Expression.Call(
        ArrayFunction.ARRAY_ELEMENT, List.of(lower(call.getOperands().getFirst()), position), type);
  }

  private Expression digits(ScalarFunction function, RexCall call, DataType type) {
    List<Expression> arguments = new ArrayList<>();
    arguments.add(lower(call.getOperands().get(0)));
    for (int i = 1; i < call.getOperands().size(); i++) {
      arguments.add(cast(lower(call.getOperands().get(i)), DataType.INTEGER, false));
    }
    return new Expression.Call(function, arguments, type);
  }

  private Expression function(ScalarFunction function, RexCall call, DataType type) {
    List<Expression> arguments = new ArrayList<>();
    for (RexNode operand : call.getOperands()) {
      arguments.add(lower(operand));
    }
    return new Expression.Call(function, arguments, type);
  }

  private Expression withType(ScalarFunction function, RexCall call, DataType type) {
    return new Expression.Call(
        function, List.of(cast(lower(call.getOperands().get(0)), type, false)), type);
  }

  private Expression sameType(ScalarFunction function, RexCall call, DataType type) {
    List<Expression> arguments = new ArrayList<>();
    for (RexNode operand : call.getOperands()) {
      arguments.add(cast(lower(operand), type, false));
    }
    return new Expression.Call(function, arguments, type);
  }

  private Expression folded(ScalarFunction function, RexCall call) {
    List<Expression> operands = new ArrayList<>();
    for (RexNode operand : call.getOperands()) {
      operands.add(lower(operand));
    }
    Expression list = equalities(function, operands);
    return list != null ? list : balanced(function, operands);
  }

  /** Long chains as trees of little depth: evaluation and EXPLAIN go down them. */
  private static Expression balanced(ScalarFunction function, List<Expression> operands) {
    int size = operands.size();
    if (size == 1) {
      return operands.get(0);
    }
    // The right side stays one operand as long as the chain is short, as it is written.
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
          || (value != null && !value.equals(call.arguments().get(0)))
          || !constant.type().equals(call.arguments().get(0).type())) {
        return null;
      }
      value = call.arguments().get(0);
      constants.add(constant);
    }
    return new Expression.InList(
        java.util.Objects.requireNonNull(value), constants, function == LogicOperator.AND);
  }

  Expression comparison(ScalarFunction function, RexCall call) {
    RexNode left = call.getOperands().get(0);
    RexNode right = call.getOperands().get(1);
    return Comparisons.of(
        function, left, lower(left), right, lower(right), rexBuilder.getTypeFactory());
  }

  private Expression arithmetic(ScalarFunction function, RexCall call, DataType type) {
    RexNode left = call.getOperands().get(0);
    RexNode right = call.getOperands().get(1);
    if (type.kind() == TypeKind.VECTOR) {
      return vectors.arithmetic(function, lower(left), lower(right), type);
    }
    if (DatetimeLowering.isDateTime(call.getType())) {
      return datetimes.shifted(function, left, right, type);
    }
    if (type.kind() == TypeKind.DECIMAL) {
      return new Expression.Call(
          function, List.of(asDecimal(lower(left)), asDecimal(lower(right))), type);
    }
    if (DatetimeLowering.isInterval(type)) {
      return new Expression.Call(
          function, List.of(intervalOperand(left, type), intervalOperand(right, type)), type);
    }
    if (function == ArithmeticOperator.MODULO && type.layout() == Layout.LONG) {
      // The result has the divisor's type; the dividend may not fit it.
      Expression remainder =
          new Expression.Call(
              function,
              List.of(
                  cast(lower(left), DataType.BIGINT, false),
                  cast(lower(right), DataType.BIGINT, false)),
              DataType.BIGINT);
      return cast(remainder, type, false);
    }
    return new Expression.Call(
        function, List.of(cast(lower(left), type, false), cast(lower(right), type, false)), type);
  }

  private Expression intervalOperand(RexNode node, DataType type) {
    Expression lowered = lower(node);
    return switch (lowered.type().kind()) {
      case INTERVAL_MONTH, INTERVAL_MICROS, DECIMAL, REAL, DOUBLE -> lowered;
      default -> cast(lowered, DataType.BIGINT, false);
    };
  }

  private static Expression asDecimal(Expression operand) {
    return switch (operand.type().kind()) {
      case TINYINT, SMALLINT -> cast(operand, DataType.decimal(5, 0), false);
      case INTEGER -> cast(operand, DataType.decimal(10, 0), false);
      case BIGINT -> cast(operand, DataType.decimal(19, 0), false);
      default -> operand;
    };
  }

  private Expression caseOf(RexCall call, DataType type) {
    List<RexNode> operands = call.getOperands();
    List<Expression> conditions = new ArrayList<>();
    List<Expression> results = new ArrayList<>();
    for (int i = 0; i + 1 < operands.size(); i += 2) {
      conditions.add(lower(operands.get(i)));
      results.add(cast(lower(operands.get(i + 1)), type, false));
    }
    Expression otherwise = cast(lower(operands.get(operands.size() - 1)), type, false);
    return new Expression.Case(conditions, results, otherwise, type);
  }

  private Expression search(RexCall call) {
    RexLiteral literal = (RexLiteral) call.getOperands().get(1);
    Sarg<?> sarg = java.util.Objects.requireNonNull(literal.getValueAs(Sarg.class));
    if ((sarg.isPoints() || sarg.isComplementedPoints())
        && sarg.pointCount >= LIST_POINTS
        && sarg.nullAs == org.apache.calcite.rex.RexUnknownAs.UNKNOWN) {
      return list(call.getOperands().get(0), sarg, literal.getType());
    }
    return lower(RexUtil.expandSearch(rexBuilder, null, call));
  }

  @SuppressWarnings({
    "unchecked",
    "rawtypes"
  }) // Calcite's Sarg is generic in a Comparable that only it knows
  private Expression list(RexNode operand, Sarg<?> sarg, RelDataType type) {
    boolean negated = !sarg.isPoints();
    com.google.common.collect.RangeSet points =
        negated ? ((Sarg) sarg).rangeSet.complement() : ((Sarg) sarg).rangeSet;
    Expression value = lower(operand);
    List<Expression> values = new ArrayList<>();
    for (Object range : points.asRanges()) {
      Object point = ((com.google.common.collect.Range) range).lowerEndpoint();
      RexNode literal = rexBuilder.makeLiteral(point, type, true, true);
      values.add(cast(lower(literal), value.type(), false));
    }
    return new Expression.InList(value, values, negated);
  }

  private Expression like(RexCall call, DataType type) {
    boolean ignoringCase =
        call.getOperator().getName().toUpperCase(java.util.Locale.ROOT).contains("ILIKE");
    return function(ignoringCase ? PatternFunction.ILIKE : PatternFunction.LIKE, call, type);
  }

  private Expression rounded(RexCall call, DataType type) {
    boolean floor = call.getKind() == SqlKind.FLOOR;
    if (call.getOperands().size() == 1) {
      Expression operand = lower(call.getOperands().get(0));
      return new Expression.Call(
          floor ? NumberFunction.FLOOR : NumberFunction.CEIL, List.of(operand), type);
    }
    RexLiteral unit = (RexLiteral) call.getOperands().get(1);
    if (!floor || !(unit.getValue() instanceof TimeUnitRange range)) {
      throw new NotNativeException(call.toString());
    }
    Expression field =
        new Expression.Constant(range.name().getBytes(StandardCharsets.UTF_8), DataType.VARCHAR);
    return new Expression.Call(
        DatetimeFunction.DATE_TRUNC, List.of(field, lower(call.getOperands().get(0))), type);
  }

  private Expression trim(RexCall call, DataType type) {
    SqlTrimFunction.Flag flag =
        (SqlTrimFunction.Flag)
            java.util.Objects.requireNonNull(((RexLiteral) call.getOperands().get(0)).getValue());
    ScalarFunction function =
        switch (flag) {
          case BOTH -> TextFunction.TRIM_BOTH;
          case LEADING -> TextFunction.TRIM_LEADING;
          case TRAILING -> TextFunction.TRIM_TRAILING;
        };
    return new Expression.Call(
        function,
        List.of(lower(call.getOperands().get(2)), lower(call.getOperands().get(1))),
        type);
  }

  static Expression cast(Expression operand, DataType type, boolean safe) {
    if (operand.type().equals(type)) {
      return operand;
    }
    if (operand instanceof Expression.Constant constant && constant.value() == null) {
      return new Expression.Constant(null, type);
    }
    if (type.equals(DataType.JSON) && operand.type().equals(DataType.JSONB)) {
      return operand;
    }
    if (type.kind() == TypeKind.VARCHAR
        && type.precision() == DataType.UNBOUNDED
        && operand.type().kind() == TypeKind.VARCHAR) {
      return operand;
    }
    EnumType enumeration = type.enumeration();
    if (enumeration != null
        && !safe
        && operand instanceof Expression.Constant constant
        && constant.value() instanceof byte[] label) {
      return new Expression.Constant(
          enumeration.code(new String(label, StandardCharsets.UTF_8)), type);
    }
    return new Expression.Cast(operand, type, safe);
  }
}
