package io.phenixdb.planner.printer.postgres;

import io.phenixdb.parser.CanonicalText;
import java.util.Locale;
import java.util.Objects;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlIntervalLiteral;
import org.apache.calcite.sql.SqlIntervalQualifier;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNumericLiteral;
import org.apache.calcite.util.DateString;
import org.jspecify.annotations.Nullable;

/** Literals as PostgreSQL writes them. Stateless. */
final class LiteralText {
  private LiteralText() {}

  static String of(SqlLiteral literal) {
    return switch (literal) {
      case SqlCharStringLiteral text ->
          "'" + Objects.requireNonNull(text.toValue()).replace("'", "''") + "'";
      case SqlNumericLiteral number -> number.toString();
      case SqlIntervalLiteral interval -> interval(interval);
      default ->
          switch (literal.getTypeName()) {
            case NULL -> "NULL";
            case BOOLEAN -> literal.toString().toLowerCase(Locale.ROOT);
            case DATE -> "'" + literal.getValueAs(DateString.class) + "'::date";
            default -> CanonicalText.of(literal);
          };
    };
  }

  /** A string as a value of a type that is printed as it is read; null for any other type. */
  static @Nullable String typed(SqlCharStringLiteral literal, String type) {
    String text = of(literal);
    return switch (type) {
      case OperandTypes.TEXT, OperandTypes.VARCHAR, "regconfig" -> text + "::" + type;
      case "text[]" ->
          (text.matches("'\\{[\\w, ]*}'") ? text.replaceAll(" *([{,}]) *", "$1") : text)
              + "::text[]";
      default -> null;
    };
  }

  /** An interval without the number of its digits, which PostgreSQL does not know. */
  private static String interval(SqlIntervalLiteral literal) {
    var value = literal.getValueAs(SqlIntervalLiteral.IntervalValue.class);
    SqlIntervalQualifier unit = value.getIntervalQualifier();
    String text = (value.getSign() < 0 ? "-" : "") + value.getIntervalLiteral();
    return unit.timeUnitRange.endUnit == null
        ? "'" + text + " " + unit.timeUnitRange.name().toLowerCase(Locale.ROOT) + "'::interval"
        : "INTERVAL '"
            + text
            + "' "
            + unit.timeUnitRange.startUnit
            + " TO "
            + unit.timeUnitRange.endUnit;
  }
}
