package io.phenixdb.executor.function.json;

import io.phenixdb.executor.value.Errors;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.math.BigDecimal;
import java.math.RoundingMode;

/** The numbers of JSON paths, which are exact and of any scale. Stateless. */
final class PathNumbers {
  /** Beyond these digits a number of a few characters would fill the memory. */
  private static final int MAX_DIGITS = 16_383;

  private static final int QUOTIENT_DIGITS = 16;

  private PathNumbers() {}

  static JsonItem item(BigDecimal value) {
    return JsonItem.of(value.toPlainString());
  }

  /** Reads the digits of a number; 22003 if it is too large or too precise. */
  static BigDecimal parse(String digits) {
    if (digits.length() > 2 * MAX_DIGITS) {
      throw tooLong();
    }
    try {
      BigDecimal number = new BigDecimal(digits);
      if (Math.abs((long) number.scale()) > MAX_DIGITS) {
        throw tooLong();
      }
      return number;
    } catch (NumberFormatException e) { // the exponent overflows
      throw tooLong();
    }
  }

  private static DatabaseException tooLong() {
    return new DatabaseException(
        SqlState.NUMERIC_VALUE_OUT_OF_RANGE,
        "a number in a JSON path has more than " + MAX_DIGITS + " digits");
  }

  /** The result of {@code abs}, {@code floor}, {@code ceiling} or {@code double}. */
  static JsonItem method(String name, JsonItem item) {
    if (name.equals("double") && item.isString()) {
      return item(finite(item.string()));
    }
    if (!item.isNumber()) {
      throw new DatabaseException(
          SqlState.NON_NUMERIC_JSON_ITEM, "." + name + "() in a JSON path wants a number");
    }
    BigDecimal number = parse(item.text());
    return switch (name) {
      case "abs" -> item(number.abs());
      case "floor" -> item(number.setScale(0, RoundingMode.FLOOR));
      case "ceiling" -> item(number.setScale(0, RoundingMode.CEILING));
      default -> {
        finite(item.text());
        yield item;
      }
    };
  }

  private static BigDecimal finite(String text) {
    try {
      return BigDecimal.valueOf(new BigDecimal(text.strip()).doubleValue()).stripTrailingZeros();
    } catch (NumberFormatException e) {
      throw new DatabaseException(
          SqlState.NON_NUMERIC_JSON_ITEM,
          "\"" + text + "\" is no finite double precision number",
          e);
    }
  }

  static BigDecimal apply(char operator, BigDecimal left, BigDecimal right) {
    if ((operator == '/' || operator == '%') && right.signum() == 0) {
      throw Errors.divisionByZero();
    }
    return switch (operator) {
      case '+' -> left.add(right);
      case '-' -> left.subtract(right);
      case '*' -> left.multiply(right);
      case '%' -> left.remainder(right);
      default -> {
        int scale = Math.max(QUOTIENT_DIGITS, Math.max(left.scale(), right.scale()));
        yield left.divide(right, scale, RoundingMode.HALF_UP);
      }
    };
  }
}
