package io.phenixdb.planner.validate;

import io.phenixdb.planner.type.PhenixTypeFactory;
import io.phenixdb.storage.type.DataType;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlUtil;
import org.apache.calcite.sql.fun.SqlCase;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.type.SqlTypeName;
import org.apache.calcite.sql.util.SqlBasicVisitor;
import org.apache.calcite.sql.validate.SqlValidator;
import org.apache.calcite.sql.validate.SqlValidatorScope;
import org.jspecify.annotations.Nullable;

/**
 * Types of parameters that Calcite's functions do not tell: from the places that they have in a
 * function, and from the other results of a CASE or COALESCE. Stateless.
 */
public final class ParameterContext {
  private static final DataType NUMBER = DataType.DOUBLE;
  private static final DataType EXACT = DataType.decimal(DataType.MAX_DECIMAL_PRECISION, 10);

  private ParameterContext() {}

  /** Gives the parameters among a call's operands their types, as far as the call tells them. */
  static void infer(SqlValidator validator, SqlValidatorScope scope, SqlCall call) {
    if (call instanceof SqlCase choice) {
      List<SqlNode> results = new ArrayList<>(choice.getThenOperands());
      if (choice.getElseOperand() != null) {
        results.add(choice.getElseOperand());
      }
      inferResults(validator, scope, results, choice.getWhenOperands());
      return;
    }
    List<SqlNode> operands = call.getOperandList();
    switch (call.getOperator().getName().toUpperCase(Locale.ROOT)) {
      case "COALESCE", "NULLIF", "GREATEST", "LEAST", "MOD", "%" -> {
        inferResults(validator, scope, operands, List.of());
        return;
      }
      default -> {}
    }
    if (operands.stream().noneMatch(SqlDynamicParam.class::isInstance)) {
      return;
    }
    List<DataType> types = places(call);
    for (int i = 0; i < Math.min(types.size(), operands.size()); i++) {
      if (operands.get(i) instanceof SqlDynamicParam parameter) {
        PhenixTypeFactory factory = (PhenixTypeFactory) validator.getTypeFactory();
        validator.setValidatedNodeType(parameter, factory.of(types.get(i), true));
      }
    }
  }

  /** Whether there is a parameter in an expression. */
  static boolean hasParameter(SqlNode node) {
    boolean[] found = new boolean[1];
    node.accept(
        new SqlBasicVisitor<@Nullable Void>() {
          @Override
          public @Nullable Void visit(SqlDynamicParam parameter) {
            found[0] = true;
            return null;
          }
        });
    return found[0];
  }

  /**
   * COALESCE as the CASE that Calcite makes of it, where it copies parameters: the copies would get
   * types of their own.
   */
  public static SqlNode coalesce(SqlParserPos position, List<SqlNode> values) {
    SqlNodeList when = new SqlNodeList(position);
    SqlNodeList then = new SqlNodeList(position);
    for (SqlNode value : values.subList(0, values.size() - 1)) {
      when.add(SqlStdOperatorTable.IS_NOT_NULL.createCall(position, value));
      then.add(value);
    }
    return new SqlCase(position, null, when, then, values.getLast());
  }

  private static List<DataType> places(SqlCall call) {
    int count = call.operandCount();
    return switch (call.getOperator().getName().toUpperCase(Locale.ROOT)) {
      case "SUBSTRING", "SUBSTR" -> List.of(DataType.VARCHAR, DataType.INTEGER, DataType.INTEGER);
      case "LEFT", "RIGHT", "REPEAT" -> List.of(DataType.VARCHAR, DataType.INTEGER);
      case "LPAD", "RPAD" -> List.of(DataType.VARCHAR, DataType.INTEGER, DataType.VARCHAR);
      case "SPLIT_PART" -> List.of(DataType.VARCHAR, DataType.VARCHAR, DataType.INTEGER);
      case "OVERLAY" ->
          List.of(DataType.VARCHAR, DataType.VARCHAR, DataType.INTEGER, DataType.INTEGER);
      case "CHR", "TO_HEX" -> List.of(DataType.INTEGER);
      case "ROUND", "TRUNC", "TRUNCATE" ->
          count == 1 ? List.of(NUMBER) : List.of(EXACT, DataType.INTEGER);
      case "ABS", "SIGN", "FLOOR", "CEIL", "CEILING", "SQRT", "CBRT", "EXP", "LN", "LOG10" ->
          List.of(NUMBER);
      case "SIN", "COS", "TAN", "COT", "ASIN", "ACOS", "ATAN", "DEGREES", "RADIANS" ->
          List.of(NUMBER);
      case "POWER", "ATAN2", "LOG" -> List.of(NUMBER, NUMBER);
      case "-", "+" -> count == 1 ? List.of(NUMBER) : List.of();
      case "DATE_TRUNC" -> List.of(DataType.VARCHAR, DataType.TIMESTAMP);
      case "APPROX_QUANTILE", "PERCENTILE_AGG" -> List.of(NUMBER, NUMBER);
      case "HYPERLOGLOG" -> count == 2 ? List.of(DataType.INTEGER) : List.of();
      case "ANOMALY_SCORE" -> List.of(NUMBER, DataType.INTERVAL_MICROS);
      case "LAST_DAY" -> List.of(DataType.DATE);
      case "TIME_BUCKET" -> List.of(DataType.INTERVAL_MICROS, DataType.TIMESTAMP);
      case "TO_CHAR" -> List.of(DataType.TIMESTAMP, DataType.VARCHAR);
      default -> List.of();
    };
  }

  /** Parameters among several results are of the type of the first result that has one. */
  private static void inferResults(
      SqlValidator validator,
      SqlValidatorScope scope,
      List<SqlNode> results,
      List<? extends @Nullable SqlNode> conditions) {
    if (results.stream().noneMatch(SqlDynamicParam.class::isInstance)) {
      return;
    }
    RelDataType known = known(validator, scope, results);
    if (known == null) {
      return;
    }
    RelDataType type = validator.getTypeFactory().createTypeWithNullability(known, true);
    for (SqlNode result : results) {
      if (result instanceof SqlDynamicParam parameter) {
        validator.setValidatedNodeType(parameter, type);
        conditions.forEach(condition -> setSame(validator, condition, parameter, type));
      }
    }
  }

  /** COALESCE asks for each of its values whether it is NULL: {@code ? IS NOT NULL}. */
  private static void setSame(
      SqlValidator validator,
      @Nullable SqlNode condition,
      SqlDynamicParam parameter,
      RelDataType type) {
    if (condition instanceof SqlCall call
        && call.operandCount() == 1
        && call.operand(0) instanceof SqlDynamicParam other
        && other.getIndex() == parameter.getIndex()) {
      validator.setValidatedNodeType(other, type);
    }
  }

  private static @Nullable RelDataType known(
      SqlValidator validator, SqlValidatorScope scope, List<SqlNode> results) {
    for (SqlNode result : results) {
      if (!(result instanceof SqlDynamicParam) && !SqlUtil.isNullLiteral(result, true)) {
        RelDataType type = validator.deriveType(scope, result);
        if (type.getSqlTypeName() != SqlTypeName.NULL
            && type.getSqlTypeName() != SqlTypeName.UNKNOWN) {
          return type;
        }
      }
    }
    return null;
  }
}
