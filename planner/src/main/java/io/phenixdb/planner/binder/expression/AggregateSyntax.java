package io.phenixdb.planner.binder.expression;

import io.phenixdb.planner.logical.operator.Registry;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlSelectKeyword;
import org.jspecify.annotations.Nullable;

/**
 * A call of an aggregate or window function with the clauses around it.
 *
 * @param name in upper case
 * @param order its ORDER BY, inside the call or in WITHIN GROUP
 * @param within whether it has WITHIN GROUP
 * @param window what follows OVER: a window or its name; null without OVER
 */
public record AggregateSyntax(
    SqlCall call,
    String name,
    List<SqlNode> arguments,
    List<SqlNode> order,
    boolean within,
    @Nullable SqlNode filter,
    boolean ignoreNulls,
    @Nullable SqlNode window) {
  private static final Set<String> COMPOSED =
      Set.of(
          "XMLAGG",
          "RANGE_AGG",
          "RANGE_INTERSECT_AGG",
          "JSON_AGG_STRICT",
          "JSONB_AGG_STRICT",
          "JSON_OBJECT_AGG_STRICT",
          "JSONB_OBJECT_AGG_STRICT",
          "JSON_AGG",
          "JSONB_AGG",
          "JSON_OBJECT_AGG",
          "JSONB_OBJECT_AGG",
          "JSON_ARRAYAGG",
          "JSON_OBJECTAGG");

  /** Whether a call is one of an aggregate function, without the clauses around it. */
  public static boolean isAggregate(SqlCall call) {
    String name = nameOf(call);
    return call.getOperator() instanceof SqlFunction
        && (Registry.AGGREGATES.has(name) || COMPOSED.contains(name));
  }

  private static String nameOf(SqlCall call) {
    return switch (call.getKind()) {
      case JSON_ARRAYAGG, JSON_OBJECTAGG -> call.getKind().name();
      default -> CallBinder.nameOf(call);
    };
  }

  /** The parts of a call. */
  static AggregateSyntax of(SqlCall whole) {
    SqlCall call = whole;
    SqlNode window = null;
    SqlNode filter = null;
    List<SqlNode> order = List.of();
    boolean ignoreNulls = false;
    while (isClause(call)) {
      switch (call.getKind()) {
        case OVER -> window = call.operand(1);
        case FILTER -> filter = call.operand(1);
        case WITHIN_GROUP -> order = call.<SqlNodeList>operand(1);
        default -> ignoreNulls = call.getKind() == SqlKind.IGNORE_NULLS;
      }
      if (!(call.operand(0) instanceof SqlCall inner)) {
        throw StatementErrors.at(
            whole,
            SqlState.SYNTAX_ERROR,
            call.getOperator().getName() + " must follow a function call");
      }
      call = inner;
    }

    boolean within = !order.isEmpty();
    List<SqlNode> arguments = new ArrayList<>();
    for (SqlNode operand : call.getOperandList()) {
      if (operand instanceof SqlNodeList keys) {
        order = keys;
      } else if (operand != null) {
        arguments.add(
            operand.getKind() == SqlKind.SEPARATOR ? ((SqlCall) operand).operand(0) : operand);
      }
    }
    return new AggregateSyntax(
        call, nameOf(call), arguments, order, within, filter, ignoreNulls, window);
  }

  /** Whether a call is OVER, FILTER or another clause around a function. */
  public static boolean isClause(SqlCall call) {
    return switch (call.getKind()) {
      case OVER, FILTER, WITHIN_GROUP, IGNORE_NULLS, RESPECT_NULLS -> true;
      default -> false;
    };
  }

  /** The call with nothing but its arguments. */
  SqlCall bare() {
    return call.getOperator()
        .createCall(call.getParserPosition(), isOfAllRows() ? List.of() : arguments);
  }

  boolean isDistinct() {
    return call.getFunctionQuantifier() != null
        && call.getFunctionQuantifier().getValue() == SqlSelectKeyword.DISTINCT;
  }

  /** Whether the argument is {@code *}. */
  boolean isOfAllRows() {
    return arguments.size() == 1
        && arguments.getFirst() instanceof SqlIdentifier star
        && star.isStar()
        && star.names.size() == 1;
  }

  String lowerCaseName() {
    return name.toLowerCase(Locale.ROOT);
  }
}
