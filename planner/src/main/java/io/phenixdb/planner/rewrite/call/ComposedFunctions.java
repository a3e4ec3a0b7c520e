package io.phenixdb.planner.rewrite.call;

import io.phenixdb.parser.expression.FunctionOperator;
import io.phenixdb.planner.function.Concatenation;
import io.phenixdb.planner.function.ConversionCall;
import io.phenixdb.storage.type.DataType;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlUserDefinedTypeNameSpec;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** Functions of PostgreSQL that are made of other functions. Stateless. */
final class ComposedFunctions {
  private ComposedFunctions() {}

  /** What a call stands for, or null for a call of any other function. */
  static @Nullable SqlCall of(SqlCall call) {
    if (SqlKind.COMPARISON.contains(call.getKind()) && call.operandCount() == 2) {
      return comparedAges(call);
    }
    SqlParserPos position = call.getParserPosition();
    List<SqlNode> operands = call.getOperandList();
    String name = call.getOperator().getName().toLowerCase(Locale.ROOT);
    return switch (operands.size()) {
      case 1 -> ofOne(name, operands.getFirst(), position);
      case 2 -> ofTwo(name, operands, position);
      default ->
          name.equals("make_timestamptz") && operands.size() >= 6
              ? moment(operands, position)
              : null;
    };
  }

  private static @Nullable SqlCall ofOne(String name, SqlNode operand, SqlParserPos position) {
    return switch (name) {
      case "to_regclass",
          "to_regtype",
          "to_regproc",
          "to_regprocedure",
          "to_regnamespace",
          "to_regrole" ->
          named(name.substring("to_".length()), operand, position);
      case "bitnot" -> function("bitxor", position, operand, number("-1", position));
      case "quote_nullable" ->
          (SqlCall)
              SqlStdOperatorTable.COALESCE.createCall(
                  position,
                  function("quote_literal", position, operand),
                  SqlLiteral.createCharString("NULL", position));
      case "pg_typeof" ->
          operand instanceof SqlLiteral literal && literal.getValue() == null
              ? (SqlCall)
                  SqlStdOperatorTable.LOWER.createCall(
                      position, SqlLiteral.createCharString("unknown", position))
              : null;
      default -> null;
    };
  }

  /** The object that a text names, or NULL: a cast that does not fail. */
  private static SqlCall named(String type, SqlNode text, SqlParserPos position) {
    SqlIdentifier name = new SqlIdentifier(type, position);
    SqlDataTypeSpec target =
        new SqlDataTypeSpec(new SqlUserDefinedTypeNameSpec(name, position), position);
    return (SqlCall) new ConversionCall(target, true).createCall(position, text);
  }

  private static @Nullable SqlCall ofTwo(
      String name, List<SqlNode> operands, SqlParserPos position) {
    SqlNode first = operands.get(0);
    SqlNode second = operands.get(1);
    return switch (name) {
      case "&" -> function("bitand", position, first, second);
      case "json_path_found" -> silent("jsonb_path_exists", first, second, position);
      case "json_path_matched" ->
          TextOperators.isOne(first, second)
              ? TextOperators.matches(position, first, second)
              : null;
      case "substring" ->
          second instanceof SqlCharStringLiteral
              ? (SqlCall)
                  SqlStdOperatorTable.ITEM.createCall(
                      position,
                      function("regexp_match", position, first, second),
                      number("1", position))
              : null;
      default -> null;
    };
  }

  /** A function of JSON and a path for which errors of the values are nothing found. */
  private static SqlCall silent(
      String function, SqlNode json, SqlNode path, SqlParserPos position) {
    return function(
        function,
        position,
        json,
        path,
        SqlLiteral.createCharString("{}", position),
        SqlLiteral.createBoolean(true, position));
  }

  /** The parts of a moment in a zone, which is that of the session where none is given. */
  private static SqlCall moment(List<SqlNode> operands, SqlParserPos position) {
    SqlNode local = FunctionOperator.call("make_timestamp", position, operands.subList(0, 6));
    if (operands.size() > 6) {
      // Read as the text of a moment, where a bare offset has the sign of ISO 8601.
      SqlNode text = ConversionCall.assignment(DataType.VARCHAR).createCall(position, local);
      SqlNode blank =
          Concatenation.INSTANCE.createCall(
              position, text, SqlLiteral.createCharString(" ", position));
      local = Concatenation.INSTANCE.createCall(position, blank, operands.get(6));
    }
    return ConversionCall.assignment(DataType.TIMESTAMP_TZ).createCall(position, local);
  }

  /** Ages and intervals are compared by their lengths, in which a month has 30 days. */
  private static @Nullable SqlCall comparedAges(SqlCall call) {
    boolean ages = isAge(call.operand(0)) || isAge(call.operand(1));
    if (!ages) {
      return null;
    }
    List<SqlNode> lengths = new ArrayList<>();
    for (SqlNode operand : call.getOperandList()) {
      SqlParserPos position = operand.getParserPosition();
      lengths.add(
          isAge(operand)
              ? FunctionOperator.call("age_length", position, ((SqlCall) operand).getOperandList())
              : function("interval_length", position, operand));
    }
    return (SqlCall) call.getOperator().createCall(call.getParserPosition(), lengths);
  }

  private static boolean isAge(SqlNode node) {
    return node instanceof SqlCall call && call.getOperator().getName().equalsIgnoreCase("age");
  }

  private static SqlCall function(String name, SqlParserPos position, SqlNode... operands) {
    return FunctionOperator.call(name, position, List.of(operands));
  }

  private static SqlNode number(String value, SqlParserPos position) {
    return SqlLiteral.createExactNumeric(value, position);
  }
}
