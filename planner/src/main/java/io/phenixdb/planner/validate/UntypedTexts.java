package io.phenixdb.planner.validate;

import io.phenixdb.parser.datetime.DateOrder;
import io.phenixdb.parser.datetime.DatetimeFields;
import io.phenixdb.parser.datetime.DatetimeParser;
import io.phenixdb.parser.datetime.DatetimeSyntaxException;
import io.phenixdb.planner.function.ConversionCall;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlUtil;
import org.apache.calcite.sql.fun.SqlCase;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.type.SqlTypeName;
import org.apache.calcite.sql.validate.SqlValidator;
import org.apache.calcite.sql.validate.SqlValidatorScope;
import org.jspecify.annotations.Nullable;

/**
 * Strings among the results of a CASE, COALESCE, GREATEST or LEAST and in the columns of VALUES:
 * {@code COALESCE(changed, '2024-02-29')} is a timestamp where {@code changed} is one, as in
 * PostgreSQL. A string that is no value of the other type leaves all of them texts. Stateless.
 */
final class UntypedTexts {
  private static final Set<String> FUNCTIONS = Set.of("COALESCE", "GREATEST", "LEAST");
  private static final Set<String> TRUTHS = Set.of("true", "false", "t", "f");
  private static final Pattern WHOLE = Pattern.compile("-?\\d{1,9}");
  private static final Pattern NUMBER = Pattern.compile("-?\\d{1,9}(?:\\.\\d{1,6})?");

  private UntypedTexts() {}

  /** Reads the strings among a call's results as values of the type of the others. */
  static void read(SqlValidator validator, SqlValidatorScope scope, SqlCall call) {
    read(validator, scope, results(call), (i, value) -> replace(call, i, value));
  }

  /** Reads the strings in each column of VALUES. */
  static void readRows(SqlValidator validator, SqlValidatorScope scope, SqlCall values) {
    List<SqlCall> rows = values.getOperandList().stream().map(SqlCall.class::cast).toList();
    int columns = rows.stream().mapToInt(SqlCall::operandCount).min().orElse(0);
    for (int i = 0; i < columns; i++) {
      int column = i;
      List<@Nullable SqlNode> cells = new ArrayList<>();
      rows.forEach(row -> cells.add(row.operand(column)));
      read(validator, scope, cells, (row, value) -> rows.get(row).setOperand(column, value));
    }
  }

  /** Makes an array of strings alone one of texts, whatever the lengths of the strings are. */
  static void readArray(RelDataTypeFactory types, SqlCall array) {
    List<SqlNode> elements = array.getOperandList();
    if (elements.stream()
        .allMatch(
            each -> each instanceof SqlCharStringLiteral || SqlUtil.isNullLiteral(each, false))) {
      RelDataType text = types.createSqlType(SqlTypeName.VARCHAR);
      for (int i = 0; i < elements.size(); i++) {
        if (elements.get(i) instanceof SqlCharStringLiteral literal) {
          array.setOperand(i, cast(literal, text));
        }
      }
    }
  }

  /** Puts a value in the place of a string. */
  @FunctionalInterface
  private interface Place {
    void put(int index, SqlNode value);
  }

  private static void read(
      SqlValidator validator,
      SqlValidatorScope scope,
      List<@Nullable SqlNode> results,
      Place place) {
    if (results.stream().noneMatch(SqlCharStringLiteral.class::isInstance)) {
      return;
    }
    RelDataType type = common(validator, scope, results);
    if (type == null) {
      return;
    }
    List<@Nullable SqlNode> values = new ArrayList<>();
    for (SqlNode result : results) {
      SqlNode value = result instanceof SqlCharStringLiteral text ? value(text, type) : result;
      if (result != null && value == null) {
        return;
      }
      values.add(value);
    }
    for (int i = 0; i < values.size(); i++) {
      SqlNode value = values.get(i);
      if (value != null && value != results.get(i)) {
        validator.deriveType(scope, value);
        place.put(i, value);
      }
    }
  }

  private static List<@Nullable SqlNode> results(SqlCall call) {
    if (call instanceof SqlCase choice) {
      List<@Nullable SqlNode> results = new ArrayList<>(choice.getThenOperands());
      results.add(choice.getElseOperand());
      return results;
    }
    boolean one = FUNCTIONS.contains(call.getOperator().getName().toUpperCase(Locale.ROOT));
    return one ? new ArrayList<>(call.getOperandList()) : List.of();
  }

  private static void replace(SqlCall call, int result, SqlNode value) {
    if (!(call instanceof SqlCase choice)) {
      call.setOperand(result, value);
    } else if (result < choice.getThenOperands().size()) {
      SqlNodeList then = choice.getThenOperands();
      then.set(result, value);
    } else {
      choice.setOperand(3, value);
    }
  }

  /** The type of the results that have one of their own; null where there is none or several. */
  private static @Nullable RelDataType common(
      SqlValidator validator, SqlValidatorScope scope, List<@Nullable SqlNode> results) {
    List<RelDataType> types = new ArrayList<>();
    for (SqlNode result : results) {
      if (result != null
          && !(result instanceof SqlCharStringLiteral)
          && !SqlUtil.isNullLiteral(result, true)) {
        types.add(validator.deriveType(scope, result));
      }
    }
    return types.isEmpty() ? null : validator.getTypeFactory().leastRestrictive(types);
  }

  /** A string as a value of a type, or null where it is none or would lose something. */
  private static @Nullable SqlNode value(SqlCharStringLiteral literal, RelDataType type) {
    String text = literal.getValueAs(String.class).strip();
    SqlParserPos position = literal.getParserPosition();
    return switch (type.getSqlTypeName()) {
      case DATE -> isMoment(text, false) ? cast(literal, type) : null;
      case TIMESTAMP, TIMESTAMP_TZ, TIMESTAMP_WITH_LOCAL_TIME_ZONE ->
          isMoment(text, true) ? cast(literal, type) : null;
      case BOOLEAN -> TRUTHS.contains(text.toLowerCase(Locale.ROOT)) ? cast(literal, type) : null;
      case TINYINT, SMALLINT, INTEGER, BIGINT ->
          WHOLE.matcher(text).matches() ? SqlLiteral.createExactNumeric(text, position) : null;
      case DECIMAL, REAL, FLOAT, DOUBLE ->
          NUMBER.matcher(text).matches() ? SqlLiteral.createExactNumeric(text, position) : null;
      default -> null;
    };
  }

  private static SqlNode cast(SqlNode text, RelDataType type) {
    return ConversionCall.to(type).createCall(text.getParserPosition(), text);
  }

  private static boolean isMoment(String text, boolean withTime) {
    for (DateOrder order : DateOrder.values()) {
      try {
        DatetimeFields fields = DatetimeParser.timestamp(text, order);
        // Without a time of day, a further word is more likely a remark than a zone.
        return fields.timeMicros() == null ? fields.zoneName() == null : withTime;
      } catch (DatetimeSyntaxException e) {
        // The session may have another field order.
      }
    }
    return false;
  }
}
