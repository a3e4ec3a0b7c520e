package io.phenixdb.planner.catalog.builtin;

import org.jspecify.annotations.Nullable;

/** How the functions that are written as operators are spelled. Stateless. */
public final class OperatorSymbols {
  private OperatorSymbols() {}

  /** What follows the operand of a test, with a leading blank; null for other functions. */
  public static @Nullable String postfix(ScalarFunction function) {
    return switch (function) {
      case LogicOperator.IS_NULL -> " IS NULL";
      case LogicOperator.IS_NOT_NULL -> " IS NOT NULL";
      case LogicOperator.IS_TRUE -> " IS TRUE";
      case LogicOperator.IS_NOT_TRUE -> " IS NOT TRUE";
      case LogicOperator.IS_FALSE -> " IS FALSE";
      case LogicOperator.IS_NOT_FALSE -> " IS NOT FALSE";
      default -> null;
    };
  }

  /** What stands between two operands; null for other functions. */
  public static @Nullable String infix(ScalarFunction function) {
    return switch (function) {
      case LogicOperator.OR -> "OR";
      case LogicOperator.AND -> "AND";
      case LogicOperator.EQUAL -> "=";
      case LogicOperator.NOT_EQUAL -> "<>";
      case LogicOperator.LESS -> "<";
      case LogicOperator.LESS_OR_EQUAL -> "<=";
      case LogicOperator.GREATER -> ">";
      case LogicOperator.GREATER_OR_EQUAL -> ">=";
      case LogicOperator.IS_DISTINCT_FROM -> "IS DISTINCT FROM";
      case LogicOperator.IS_NOT_DISTINCT_FROM -> "IS NOT DISTINCT FROM";
      case PatternFunction.LIKE -> "LIKE";
      case PatternFunction.ILIKE -> "ILIKE";
      case PatternFunction.SIMILAR_TO -> "SIMILAR TO";
      case TextFunction.CONCAT -> "||";
      case ArithmeticOperator.ADD,
          DatetimeFunction.DATETIME_PLUS,
          DatetimeFunction.DAYS_PLUS,
          VectorFunction.VECTOR_ADD ->
          "+";
      case ArithmeticOperator.SUBTRACT,
          DatetimeFunction.DATETIME_MINUS,
          DatetimeFunction.DATETIME_DIFFERENCE,
          VectorFunction.VECTOR_SUBTRACT ->
          "-";
      case ArithmeticOperator.MULTIPLY, VectorFunction.VECTOR_MULTIPLY -> "*";
      case ArithmeticOperator.DIVIDE -> "/";
      case ArithmeticOperator.MODULO -> "%";
      case VectorFunction.EUCLIDEAN_DISTANCE -> "<->";
      case VectorFunction.COSINE_DISTANCE -> "<=>";
      case VectorFunction.DOT_DISTANCE -> "<#>";
      case VectorFunction.MANHATTAN_DISTANCE -> "<+>";
      case VectorFunction.HAMMING_DISTANCE -> "<~>";
      case VectorFunction.JACCARD_DISTANCE -> "<%>";
      default -> null;
    };
  }
}
