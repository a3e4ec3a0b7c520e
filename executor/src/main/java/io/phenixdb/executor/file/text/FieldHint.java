package io.phenixdb.executor.file.text;

import io.phenixdb.storage.column.type.DataType;
import java.util.regex.Pattern;

/** Finds the option that would help a text which is no value of its column's type. Stateless. */
final class FieldHint {
  private static final Pattern NUMBERED_DATE =
      Pattern.compile("\\d{1,2}([/.-])\\d{1,2}\\1\\d{2,4}.*");

  private FieldHint() {}

  /**
   * A half sentence that names the option, or nothing.
   *
   * @param line of the text; the first one may not be of the table
   */
  static String of(String text, DataType type, long line) {
    String trimmed = text.strip();
    if (trimmed.startsWith("#")) {
      return "; for comments set comment '#'";
    }
    if (line == 1 && !type.isCharacter() && trimmed.matches("[\\p{L}_][\\p{L}\\d _-]*")) {
      return "; for a line that names the columns set header, for one to pass over skip 1";
    }
    if (trimmed.isEmpty()) {
      return type.isCharacter() ? "" : "; an empty field in quotes is NULL with force_null";
    }
    return switch (type.kind()) {
      case TINYINT, SMALLINT, INTEGER, BIGINT, REAL, DOUBLE, DECIMAL ->
          switch (NumberShape.of(trimmed)) {
            case COMMA -> "; for a decimal comma set decimal_separator ','";
            case COMMA_OR_THOUSANDS ->
                "; for a decimal comma set decimal_separator ',', for thousands set thousands ','";
            case POINT_OR_THOUSANDS -> "; for a thousands separator set thousands '.'";
            case POINT, WHOLE ->
                trimmed.matches("[-+]?\\d*\\.?\\d*")
                    ? ""
                    : "; for a thousands separator set thousands, as in thousands ','";
            case NONE, FLOATING -> missing(trimmed);
          };
      case DATE, TIMESTAMP, TIMESTAMP_TZ ->
          NUMBERED_DATE.matcher(trimmed).matches()
              ? "; set dateformat to how it is written: '%d/%m/%Y' has the day first, '%m/%d/%Y' the"
                  + " month"
              : missing(trimmed);
      default -> missing(trimmed);
    };
  }

  private static String missing(String text) {
    return !text.isBlank() && TypeGuess.isMissing(text)
        ? "; for a missing value set null '" + text + "'"
        : "";
  }
}
