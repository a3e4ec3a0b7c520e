package io.phenixdb.executor.file.text;

import io.phenixdb.executor.value.Errors;
import io.phenixdb.planner.catalog.file.FileOption;
import io.phenixdb.planner.catalog.file.FileOptions;
import io.phenixdb.storage.column.type.DataType;
import org.jspecify.annotations.Nullable;

/**
 * The format of a column's values, where it differs from SQL's. Immutable.
 *
 * @param decimalSeparator before fractions: a point or a comma
 * @param grouped whether thousands may be parted
 * @param dates the way of dates, or null for one that needs no telling
 * @param timestamps the way of timestamps, or null
 */
public record ValueStyle(
    char decimalSeparator,
    boolean grouped,
    @Nullable TimestampStyle dates,
    @Nullable TimestampStyle timestamps) {
  /** The way of SQL. */
  public static final ValueStyle SQL = new ValueStyle('.', false, null, null);

  /** The style that options ask for. */
  public static ValueStyle of(FileOptions options) {
    Character decimal = options.character(FileOption.DECIMAL_SEPARATOR);
    if (decimal != null && decimal != '.' && decimal != ',') {
      throw FileOptions.bad(FileOption.DECIMAL_SEPARATOR, "must be a point or a comma");
    }
    Character thousands = options.character(FileOption.THOUSANDS);
    if (thousands != null && thousands.equals(decimal)) {
      throw FileOptions.bad(FileOption.THOUSANDS, "must differ from decimal_separator");
    }
    char implied = thousands != null && thousands == '.' ? ',' : '.';
    TimestampStyle dates = TimestampStyle.of(options, FileOption.DATE_FORMAT);
    TimestampStyle timestamps = TimestampStyle.of(options, FileOption.TIMESTAMP_FORMAT);
    return new ValueStyle(
        decimal == null ? implied : decimal,
        thousands != null,
        dates,
        timestamps == null ? dates : timestamps);
  }

  /** Whether the values of a type are written in the way of SQL. */
  boolean isPlain(DataType type) {
    return switch (type.kind()) {
      case TINYINT, SMALLINT, INTEGER, BIGINT, REAL, DOUBLE, DECIMAL ->
          decimalSeparator == '.' && !grouped;
      case DATE -> dates == null;
      case TIMESTAMP, TIMESTAMP_TZ -> timestamps == null;
      default -> true;
    };
  }

  /**
   * The text of a value in the way of SQL.
   *
   * @throws io.phenixdb.storage.error.DatabaseException 22P02 or 22007 when it is written otherwise
   */
  String plain(String text, DataType type) {
    return switch (type.kind()) {
      case TINYINT, SMALLINT, INTEGER, BIGINT, REAL, DOUBLE, DECIMAL ->
          number(NumberShape.usual(text.strip()), type);
      case DATE -> dates == null ? text : dates.iso(text);
      case TIMESTAMP, TIMESTAMP_TZ -> timestamps == null ? text : timestamps.iso(text);
      default -> text;
    };
  }

  private String number(String text, DataType type) {
    boolean comma = decimalSeparator == ',';
    boolean fits =
        switch (NumberShape.of(text)) {
          case NONE -> !grouped || NumberShape.hasSoundGroups(text, decimalSeparator);
          case FLOATING, WHOLE -> true;
          case POINT -> !comma;
          case COMMA -> comma;
          case POINT_OR_THOUSANDS -> !comma || grouped;
          case COMMA_OR_THOUSANDS -> comma || grouped;
        };
    if (!fits) {
      throw Errors.badText(text, type);
    }
    StringBuilder plain = new StringBuilder(text.length());
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == decimalSeparator) {
        plain.append('.');
      } else if ((c >= '0' && c <= '9') || c == '-' || c == '+') {
        plain.append(c);
      } else if (c == '\u2212') {
        plain.append('-');
      } else if (!grouped || !(c == '.' || c == ',' || NumberShape.isThousandsMark(c))) {
        return text;
      }
    }
    return plain.toString();
  }
}
