package io.phenixdb.planner.rewrite.call;

import io.phenixdb.parser.expression.FunctionOperator;
import io.phenixdb.parser.expression.IntervalLiterals;
import io.phenixdb.parser.type.JsonTypeNameSpec;
import io.phenixdb.planner.error.StatementErrors;
import io.phenixdb.planner.function.Aggregates;
import io.phenixdb.planner.function.ConversionCall;
import io.phenixdb.planner.function.DateTimeOperators;
import io.phenixdb.planner.function.TimeBucketFunction;
import io.phenixdb.planner.function.VectorArithmetic;
import io.phenixdb.planner.syntax.Selects;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.apache.calcite.sql.SqlBasicTypeNameSpec;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlIntervalQualifier;
import org.apache.calcite.sql.SqlJsonConstructorNullClause;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlNumericLiteral;
import org.apache.calcite.sql.SqlTypeNameSpec;
import org.apache.calcite.sql.fun.SqlQuantifyOperator;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.type.SqlTypeName;

/** Functions of PostgreSQL that are other spellings of functions that exist. Stateless. */
public final class FunctionSpellings {
  private FunctionSpellings() {}

  /** The call that a call stands for: itself for most. */
  public static SqlCall of(SqlCall call) {
    SqlCall composed = ComposedFunctions.of(call);
    if (composed != null) {
      return composed;
    }
    SqlParserPos position = call.getParserPosition();
    List<SqlNode> operands = call.getOperandList();
    if (call.getKind() == SqlKind.EXTRACT
        && operands.size() == 2
        && operands.get(0) instanceof SqlIntervalQualifier unit) {
      String field = unit.timeFrameName == null ? unit.getUnit().name() : unit.timeFrameName;
      return extraction(field, call, operands.get(1));
    }
    if (Periods.handles(call)) {
      return Periods.overlap(call);
    }
    if (RowComparisons.handles(call)) {
      return RowComparisons.of(call);
    }
    if (call.getOperator() == SqlStdOperatorTable.ARRAY_QUERY
        && SqlKind.SET_QUERY.contains(operands.get(0).getKind())) {
      return (SqlCall)
          SqlStdOperatorTable.ARRAY_QUERY.createCall(position, Selects.around(operands.get(0)));
    }
    if (call.getOperator() == SqlStdOperatorTable.JSON_OBJECT
        || call.getOperator() == SqlStdOperatorTable.JSON_ARRAY) {
      return constructor(call);
    }
    if (call.getOperator() == SqlStdOperatorTable.PERCENTILE_CONT) {
      return (SqlCall) Aggregates.PERCENTILE_CONT.createCall(position, operands);
    }
    if (call.getOperator() == SqlStdOperatorTable.PERCENTILE_DISC) {
      return (SqlCall) Aggregates.PERCENTILE_DISC.createCall(position, operands);
    }
    if (call.getOperator() instanceof SqlQuantifyOperator quantified) {
      return inArray(call, quantified);
    }
    return switch (call.getOperator().getName().toLowerCase(Locale.ROOT)) {
      case "coalesce", "greatest", "least" ->
          (SqlCall) call.getOperator().createCall(position, withTextParameters(operands));
      case "date_part" ->
          operands.size() == 2
                  && operands.get(0) instanceof SqlLiteral field
                  && field.getTypeName() == SqlTypeName.CHAR
              ? extraction(field.getValueAs(String.class), call, operands.get(1))
              : (SqlCall) DateTimeOperators.EXTRACTION.createCall(position, operands);
      case "time_bucket" -> TimeBucketFunction.arranged(call);
      case "date_trunc" ->
          operands.size() == 3
              ? FunctionOperator.call("date_trunc_in_zone", position, operands)
              : call;
      case "date" ->
          operands.size() == 1
              ? (SqlCall)
                  SqlStdOperatorTable.CAST.createCall(
                      position,
                      operands.getFirst(),
                      new SqlDataTypeSpec(
                          new SqlBasicTypeNameSpec(SqlTypeName.DATE, position), position))
              : call;
      case "bit_length" ->
          operands.size() == 1
              ? (SqlCall)
                  VectorArithmetic.TIMES.createCall(
                      position,
                      SqlStdOperatorTable.OCTET_LENGTH.createCall(position, operands),
                      SqlLiteral.createExactNumeric("8", position))
              : call;
      case "trim_scale" ->
          throw StatementErrors.unsupported(
              call,
              "trim_scale is not supported, since a DECIMAL has the digits of its type; use"
                  + " to_char(x, 'FM9990.999') for a text",
              null);
      case "json_extract_path", "jsonb_extract_path" -> path("json_path", call);
      case "json_extract_path_text", "jsonb_extract_path_text" -> path("json_path_text", call);
      case "sum", "min", "max", "count", "avg", "bool_and", "bool_or", "every", "any_value" ->
          // The order of rows makes no difference to them.
          operands.size() == 2 && operands.get(1) instanceof SqlNodeList
              ? (SqlCall)
                  call.getOperator()
                      .createCall(call.getFunctionQuantifier(), position, operands.getFirst())
              : call;
      default -> {
        SqlCall json = JsonAggregates.of(call);
        yield json == call ? FilteredAggregates.guarded(JsonAggregates.lifted(call)) : json;
      }
    };
  }

  /** A text where an interval has to be, as that interval; any other node as it is. */
  public static SqlNode interval(SqlNode width) {
    return width instanceof SqlCharStringLiteral text
        ? IntervalLiterals.of(text.getParserPosition(), text.getValueAs(String.class))
        : width;
  }

  /**
   * Parameters beside a text literal as text without a limit: alone they would take the type of the
   * literal, with its length.
   */
  public static List<SqlNode> withTextParameters(List<SqlNode> values) {
    boolean text = values.stream().anyMatch(SqlCharStringLiteral.class::isInstance);
    return text && values.stream().anyMatch(SqlDynamicParam.class::isInstance)
        ? values.stream()
            .map(value -> value instanceof SqlDynamicParam ? text(value) : value)
            .toList()
        : values;
  }

  private static SqlNode text(SqlNode value) {
    SqlParserPos position = value.getParserPosition();
    SqlTypeNameSpec name = new SqlBasicTypeNameSpec(SqlTypeName.VARCHAR, position);
    return new ConversionCall(new SqlDataTypeSpec(name, position), false)
        .createCall(position, value);
  }

  /** {@code x < ANY (array)} and its kin; comparisons with a query or a list stay. */
  private static SqlCall inArray(SqlCall call, SqlQuantifyOperator quantified) {
    if (!(call.operand(1) instanceof SqlNodeList list)
        || list.size() != 1
        || list.get(0).isA(SqlKind.QUERY)
        || list.get(0) instanceof SqlNumericLiteral) {
      return call;
    }
    SqlParserPos position = call.getParserPosition();
    SqlNode array = ArrayLiterals.read(list.get(0));
    boolean all = quantified.kind == SqlKind.ALL;
    if (quantified.comparisonKind != (all ? SqlKind.NOT_EQUALS : SqlKind.EQUALS)) {
      SqlNode symbol = SqlLiteral.createCharString(quantified.comparisonKind.sql, position);
      return FunctionOperator.call(
          "array_comparison",
          position,
          List.of(array, call.operand(0), symbol, SqlLiteral.createBoolean(all, position)));
    }
    SqlCall contains =
        FunctionOperator.call("array_contains", position, List.of(array, call.operand(0)));
    return all ? (SqlCall) SqlStdOperatorTable.NOT.createCall(position, contains) : contains;
  }

  private static SqlCall extraction(String field, SqlCall call, SqlNode moment) {
    if (moment instanceof SqlCall age && age.getOperator().getName().equalsIgnoreCase("age")) {
      List<SqlNode> parts = new ArrayList<>();
      parts.add(SqlLiteral.createCharString(field, call.getParserPosition()));
      parts.addAll(age.getOperandList());
      return FunctionOperator.call("age_part", call.getParserPosition(), parts);
    }
    return DateTimeOperators.extraction(call.getParserPosition(), field, moment);
  }

  private static SqlCall path(String function, SqlCall call) {
    if (call.operandCount() < 2) {
      return call;
    }
    SqlParserPos position = call.getParserPosition();
    List<SqlNode> steps = call.getOperandList().subList(1, call.operandCount());
    SqlNode path = SqlStdOperatorTable.ARRAY_VALUE_CONSTRUCTOR.createCall(position, steps);
    return FunctionOperator.call(function, position, List.of(call.operand(0), path));
  }

  /** JSON_OBJECT and JSON_ARRAY: their first operand says what happens to NULLs. */
  private static SqlCall constructor(SqlCall call) {
    boolean object = call.getOperator() == SqlStdOperatorTable.JSON_OBJECT;
    boolean withoutNulls =
        call.operand(0) instanceof SqlLiteral clause
            && clause.getValue() == SqlJsonConstructorNullClause.ABSENT_ON_NULL;
    List<SqlNode> values = new ArrayList<>();
    for (SqlNode operand : call.getOperandList().subList(1, call.operandCount())) {
      boolean json = operand.getKind() == SqlKind.JSON_VALUE_EXPRESSION;
      values.add(json ? json(((SqlCall) operand).operand(0)) : scalar(operand));
    }
    String function =
        withoutNulls
            ? object ? "json_object_without_nulls" : "json_array_without_nulls"
            : object ? "json_build_object" : "json_build_array";
    return FunctionOperator.call(function, call.getParserPosition(), values);
  }

  /** A value, also when a subquery gives it: Calcite looks for these in few places. */
  public static SqlNode scalar(SqlNode value) {
    return value.isA(SqlKind.QUERY)
        ? SqlStdOperatorTable.SCALAR_QUERY.createCall(value.getParserPosition(), value)
        : value;
  }

  /** {@code value FORMAT JSON}. */
  private static SqlNode json(SqlNode value) {
    SqlParserPos position = value.getParserPosition();
    return SqlStdOperatorTable.CAST.createCall(
        position, value, new SqlDataTypeSpec(new JsonTypeNameSpec(position), position));
  }
}
