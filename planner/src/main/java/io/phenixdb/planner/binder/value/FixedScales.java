package io.phenixdb.planner.binder.value;

import static io.phenixdb.planner.binder.value.Expressions.typeOf;
import static java.util.Objects.requireNonNull;

import io.phenixdb.planner.catalog.builtin.ArithmeticOperator;
import io.phenixdb.planner.catalog.builtin.NumericFunction;
import io.phenixdb.planner.catalog.builtin.ScalarFunction;
import io.phenixdb.planner.catalog.builtin.ValueFunction;
import io.phenixdb.planner.logical.operator.BuiltinOperator;
import io.phenixdb.planner.logical.operator.ConstantOperator;
import io.phenixdb.planner.logical.operator.ConversionOperator;
import io.phenixdb.planner.logical.type.WiderTypes;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Numerics;
import io.phenixdb.storage.column.type.TypeKind;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;

/**
 * Computes a choice among exact numbers of different scales as a DECIMAL. Such a choice is a
 * NUMERIC , but a DECIMAL is much faster, and is what an index on the expression holds. It serves
 * where the scale cannot show, or is computed separately.
 *
 * <pre>
 * NUMERIC   CASE WHEN c THEN price ELSE 0 END
 * value     CASE WHEN c THEN price ELSE 0.00 END
 * scale     CASE WHEN c THEN (CASE WHEN price IS NOT NULL THEN 2 END) ELSE 0 END
 * </pre>
 *
 * <p>Confined to one statement.
 */
public final class FixedScales {
  private final Coercion coercion;
  private final Expressions make;

  /** The values and scales of some NUMERIC columns of the input. */
  private final Map<RexNode, List<RexNode>> columns;

  /** The rewrite over a statement's conversions. */
  public FixedScales(Coercion coercion) {
    this(coercion, Map.of());
  }

  FixedScales(Coercion coercion, Map<RexNode, List<RexNode>> columns) {
    this.coercion = coercion;
    this.make = coercion.make();
    this.columns = columns;
  }

  /** An expression that equals the given one but may have more trailing zeros. */
  public RexNode ofAnyScale(RexNode node) {
    if (DataType.NUMERIC.equals(typeOf(node).component())
        && make.elements(node) instanceof List<RexNode> elements
        && !elements.isEmpty()
        && unified(elements) instanceof List<RexNode> fixed) {
      return make.array(fixed.getFirst().getType(), fixed);
    }
    return isChoice(node) && value(node) instanceof RexNode fixed ? fixed : node;
  }

  /** The {@link #value} and the {@link #scale} of a NUMERIC; null unless it has both. */
  @Nullable List<RexNode> valueAndScale(RexNode numeric) {
    if (RexLiteral.isNullLiteral(numeric)) {
      return List.of(make.nullOf(DataType.INTEGER), make.nullOf(DataType.INTEGER));
    }
    return mayRepeat(numeric)
            && value(numeric) instanceof RexNode fixed
            && scale(numeric) instanceof RexNode scale
        ? List.of(fixed, scale)
        : null;
  }

  /**
   * Splits a choice between the integer 0 and values of one scale; null for any other expression.
   *
   * @return the value, which is NULL in place of 0; and a condition that holds where 0 is chosen,
   *     and else only where the value is not NULL
   */
  @Nullable List<RexNode> valueOrZero(RexNode numeric) {
    if (!(numeric instanceof RexCall call) || !mayRepeat(call)) {
      return null;
    }
    if (call.isA(SqlKind.COALESCE)) {
      return call.getOperands().size() == 2
              && isZero(call.getOperands().getLast())
              && ofOneScale(call.getOperands().subList(0, 1)) instanceof List<RexNode> value
          ? List.of(value.getFirst(), make.truth(true))
          : null;
    }
    List<RexNode> results = new ArrayList<>(call.isA(SqlKind.CASE) ? results(call) : List.of());
    int zero = results.size() == 2 && isZero(results.getFirst()) ? 0 : results.size() - 1;
    if (zero < 0
        || !isZero(results.remove(zero))
        || !(ofOneScale(results) instanceof List<RexNode> values)) {
      return null;
    }
    List<RexNode> branches = new ArrayList<>(values);
    branches.add(zero, make.nullOf(typeOf(values.getFirst())));
    SqlOperator takesZero =
        zero == 0 ? SqlStdOperatorTable.IS_TRUE : SqlStdOperatorTable.IS_NOT_TRUE;
    return List.of(
        make.choice(conditions(call), branches),
        Expressions.anyNullable(values)
            ? make.test(takesZero, make.or(conditions(call)))
            : make.truth(true));
  }

  /** Some NUMERIC values in one type, if all of them have its scale; else null. */
  private @Nullable List<RexNode> ofOneScale(List<RexNode> numerics) {
    List<RexNode> values = new ArrayList<>();
    for (RexNode numeric : numerics) {
      if (!(numeric instanceof RexCall call)
          || !(beforeConversion(call) instanceof RexNode number)) {
        return null;
      }
      values.add(number);
    }
    return values.stream().map(each -> typeOf(each).scale()).distinct().count() == 1
        ? inOneType(values)
        : null;
  }

  private boolean isZero(RexNode numeric) {
    return numeric instanceof RexCall call
        && beforeConversion(call) instanceof RexLiteral number
        && typeOf(number).scale() == 0
        && BigDecimal.ZERO.equals(number.getValue());
  }

  private static boolean mayRepeat(RexNode node) {
    return RexUtil.isDeterministic(node) && RexUtil.SubQueryFinder.find(node) == null;
  }

  /** The NUMERIC of a value and a scale. */
  RexNode withScale(RexNode value, RexNode scale) {
    return make.call(
        NumericFunction.NUMERIC_ROUND,
        DataType.NUMERIC,
        coercion.convert(value, DataType.NUMERIC),
        scale);
  }

  /** Whether a NUMERIC is a choice among values, or arithmetic over one. */
  static boolean isChoice(RexNode node) {
    if (!(node instanceof RexCall call) || !typeOf(call).equals(DataType.NUMERIC)) {
      return false;
    }
    if (call.isA(SqlKind.CASE)) {
      List<RexNode> values =
          results(call).stream().filter(result -> !RexLiteral.isNullLiteral(result)).toList();
      return values.size() > 1 || values.stream().anyMatch(FixedScales::isChoice);
    }
    return picksAnOperand(call)
        || (arithmeticOf(call) != null
            && call.getOperands().stream().anyMatch(FixedScales::isChoice));
  }

  private static boolean picksAnOperand(RexCall call) {
    ScalarFunction function = BuiltinOperator.functionOf(call);
    return call.isA(SqlKind.COALESCE)
        || function == ValueFunction.GREATEST
        || function == ValueFunction.LEAST;
  }

  private static @Nullable ArithmeticOperator arithmeticOf(RexCall call) {
    return switch (BuiltinOperator.functionOf(call)) {
      case NumericFunction function when function == NumericFunction.NUMERIC_ADD ->
          ArithmeticOperator.ADD;
      case NumericFunction function when function == NumericFunction.NUMERIC_SUBTRACT ->
          ArithmeticOperator.SUBTRACT;
      case NumericFunction function when function == NumericFunction.NUMERIC_MULTIPLY ->
          ArithmeticOperator.MULTIPLY;
      case null, default -> null;
    };
  }

  /** A NUMERIC as a DECIMAL or an integer that holds all of its values; null if there is none. */
  private @Nullable RexNode value(RexNode node) {
    if (columns.get(node) instanceof List<RexNode> parts) {
      return parts.getFirst();
    }
    if (!(node instanceof RexCall call) || !typeOf(node).equals(DataType.NUMERIC)) {
      return null;
    }
    if (call.isA(SqlKind.CASE)) {
      List<RexNode> results = unified(results(call));
      return results == null ? null : make.choice(conditions(call), results);
    }
    if (picksAnOperand(call)) {
      List<RexNode> values = unified(call.getOperands());
      return values == null
          ? null
          : make.call(
              BuiltinOperator.functionOf(call) instanceof ScalarFunction function
                  ? new BuiltinOperator(function, typeFor(call, values))
                  : call.getOperator(),
              typeFor(call, values),
              values);
    }
    return arithmeticOf(call) instanceof ArithmeticOperator operator
        ? computed(operator, call)
        : beforeConversion(call);
  }

  private RelDataType typeFor(RexCall call, List<RexNode> values) {
    return make.type(values.getFirst().getType(), call.getType().isNullable());
  }

  /** The exact number that a constant is, or that a conversion has made a NUMERIC of; or null. */
  private @Nullable RexNode beforeConversion(RexCall call) {
    RexNode number = null;
    if (call.getOperator() instanceof ConstantOperator known
        && known.constant().value() instanceof byte[] bytes
        && Numerics.decode(bytes) instanceof BigDecimal finite) {
      number = coercion.literals().number(finite, true);
    } else if (ConversionOperator.isConversion(call)) {
      number = call.getOperands().getFirst();
    }
    return number != null && WiderTypes.asDecimal(typeOf(number)).kind() == TypeKind.DECIMAL
        ? number
        : null;
  }

  /** A result with all 38 digits could overflow where the NUMERIC does not. */
  private @Nullable RexNode computed(ArithmeticOperator operator, RexCall call) {
    if (!(value(call.getOperands().getFirst()) instanceof RexNode left)
        || !(value(call.getOperands().getLast()) instanceof RexNode right)) {
      return null;
    }
    RexNode result =
        new Arithmetic(coercion)
            .apply(operator, coercion.convert(left, WiderTypes.asDecimal(typeOf(left))), right);
    return result != null
            && typeOf(result).kind() == TypeKind.DECIMAL
            && typeOf(result).precision() < DataType.MAX_DECIMAL_PRECISION
        ? result
        : null;
  }

  /** Some NUMERIC values in one type that holds them all; null if there is none. */
  private @Nullable List<RexNode> unified(List<RexNode> numerics) {
    List<RexNode> values = new ArrayList<>();
    for (RexNode numeric : numerics) {
      RexNode fixed =
          RexLiteral.isNullLiteral(numeric) ? make.nullOf(DataType.NULL) : value(numeric);
      if (fixed == null) {
        return null;
      }
      values.add(fixed);
    }
    return inOneType(values);
  }

  /** Some exact numbers in one type that holds them all; null if there is none. */
  @Nullable List<RexNode> inOneType(List<RexNode> values) {
    DataType common = DataType.NULL;
    for (RexNode fixed : values) {
      if (Comparisons.exceedsDecimal(common, typeOf(fixed))) {
        return null;
      }
      common = requireNonNull(WiderTypes.of(common, typeOf(fixed)));
    }
    DataType type = common;
    return type.kind() == TypeKind.NULL
        ? null
        : values.stream().map(fixed -> coercion.convert(fixed, type)).toList();
  }

  /**
   * The scale of a NUMERIC that has a {@link #value}, as an INTEGER that is NULL for NULL. Null if
   * only a comparison of the operands would tell it.
   */
  private @Nullable RexNode scale(RexNode node) {
    if (columns.get(node) instanceof List<RexNode> parts) {
      return parts.getLast();
    }
    if (!(node instanceof RexCall call)) {
      return make.nullOf(DataType.INTEGER);
    }
    if (beforeConversion(call) instanceof RexNode number) {
      RexNode scale = make.integer(typeOf(number).scale());
      RexNode known = isKnown(number);
      return known.isAlwaysTrue() ? scale : make.when(known, scale);
    }
    List<RexNode> scales = new ArrayList<>();
    for (RexNode operand : call.isA(SqlKind.CASE) ? results(call) : call.getOperands()) {
      if (!(scale(operand) instanceof RexNode scale)) {
        return null;
      }
      scales.add(scale);
    }
    if (call.isA(SqlKind.CASE)) {
      return make.choice(conditions(call), scales);
    }
    return call.isA(SqlKind.COALESCE)
        ? firstKnown(scales)
        : arithmeticOf(call) instanceof ArithmeticOperator operator
            ? scaleOfResult(operator, scales)
            : null;
  }

  /** COALESCE of scales. One CASE is faster than a COALESCE of a CASE. */
  private RexNode firstKnown(List<RexNode> scales) {
    return scales.size() == 2
            && scales.getFirst() instanceof RexCall choice
            && choice.isA(SqlKind.CASE)
            && choice.getOperands().size() == 3
            && RexLiteral.isNullLiteral(choice.getOperands().getLast())
            && !choice.getOperands().get(1).getType().isNullable()
        ? make.choice(conditions(choice), List.of(choice.getOperands().get(1), scales.getLast()))
        : make.coalesce(scales);
  }

  private RexNode scaleOfResult(ArithmeticOperator operator, List<RexNode> scales) {
    RelDataType type = make.type(DataType.INTEGER, Expressions.anyNullable(scales));
    if (operator == ArithmeticOperator.MULTIPLY) {
      return make.call(ArithmeticOperator.ADD, type, scales);
    }
    // GREATEST skips NULL.
    RexNode known = make.and(scales.stream().map(this::isKnown).toList());
    RexNode larger = make.call(ValueFunction.GREATEST, type, scales);
    return known.isAlwaysTrue() ? larger : make.when(known, larger);
  }

  /** IS NOT NULL, without computing the arithmetic in a number again. */
  private RexNode isKnown(RexNode number) {
    if (!number.getType().isNullable()) {
      return make.truth(true);
    }
    return number instanceof RexCall call
            && (call.isA(SqlKind.CAST)
                || BuiltinOperator.functionOf(call) instanceof ArithmeticOperator)
        ? make.and(call.getOperands().stream().map(this::isKnown).toList())
        : make.test(SqlStdOperatorTable.IS_NOT_NULL, number);
  }

  private static List<RexNode> conditions(RexCall choice) {
    return operands(choice, true);
  }

  private static List<RexNode> results(RexCall choice) {
    return operands(choice, false);
  }

  private static List<RexNode> operands(RexCall choice, boolean conditions) {
    return IntStream.range(0, choice.getOperands().size())
        .filter(i -> RexUtil.isCasePredicate(choice, i) == conditions)
        .mapToObj(choice.getOperands()::get)
        .toList();
  }
}
