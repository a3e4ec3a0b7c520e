package io.phenixdb.executor.function.json;

import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.codec.CastText;
import io.phenixdb.executor.value.codec.DateTimes;
import io.phenixdb.executor.value.codec.DatetimeInput;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Applies a method of a JSON path that converts an item to another type. */
record PathConversions(PathExpression.Conversion method, JsonItem item) {
  /** The methods, and how many arguments each may have. */
  static final Map<String, Integer> MAX_ARGUMENTS =
      Map.ofEntries(
          Map.entry("bigint", 0),
          Map.entry("boolean", 0),
          Map.entry("date", 0),
          Map.entry("decimal", 2),
          Map.entry("integer", 0),
          Map.entry("number", 0),
          Map.entry("string", 0),
          Map.entry("time", 1),
          Map.entry("time_tz", 1),
          Map.entry("timestamp", 1),
          Map.entry("timestamp_tz", 1));

  private static final int MAX_PRECISION = 1_000;
  private static final int MAX_SECOND_DIGITS = 6;

  /** The converted item; {@code zone} is null if the session's must not be used. */
  JsonItem convert(@Nullable ZoneId zone) {
    return switch (method.type()) {
      case "string" ->
          item.first() == '"' ? JsonItem.of(item.text()) : JsonItem.of('"' + scalarText() + '"');
      case "boolean" ->
          JsonItem.of(
              read(scalarText(), item.isNumber() ? DataType.INTEGER : DataType.BOOLEAN) != 0);
      case "integer" -> whole(DataType.INTEGER);
      case "bigint" -> whole(DataType.BIGINT);
      case "number", "decimal" -> PathNumbers.item(decimal());
      default -> JsonItem.of(datetime(zone));
    };
  }

  private String scalarText() {
    if (item.isArray() || item.isObject() || item.first() == 'n') {
      throw invalid();
    }
    return item.isString() ? item.string() : item.text();
  }

  private long read(String text, DataType type) {
    try {
      return (Long) CastText.parse(text, type, DatetimeInput.in(ZoneOffset.UTC));
    } catch (DatabaseException e) {
      throw invalid();
    }
  }

  private JsonItem whole(DataType type) {
    String digits =
        item.isNumber()
            ? decimal().setScale(0, RoundingMode.HALF_UP).toPlainString()
            : scalarText();
    return JsonItem.of(Long.toString(read(digits, type)));
  }

  private BigDecimal decimal() {
    BigDecimal number;
    try {
      number = PathNumbers.parse(scalarText().strip());
    } catch (DatabaseException e) {
      throw invalid();
    }
    if (method.arguments().isEmpty()) {
      return number;
    }
    BigDecimal rounded =
        number.setScale(
            method.arguments().size() > 1 ? argument(1, -MAX_PRECISION, MAX_PRECISION) : 0,
            RoundingMode.HALF_UP);
    if (rounded.precision() > argument(0, 1, MAX_PRECISION)) {
      throw invalid();
    }
    return rounded;
  }

  private int argument(int index, int min, int max) {
    double value = method.arguments().get(index).doubleValue();
    if (value < min || value > max) {
      throw Errors.invalidArgument(
          "argument "
              + (index + 1)
              + " of ."
              + method.type()
              + "() must be between "
              + min
              + " and "
              + max);
    }
    return (int) value;
  }

  private PathDatetime datetime(@Nullable ZoneId zone) {
    PathDatetime given = Objects.requireNonNull(PathEvaluation.datetime(item, null).datetime());
    boolean hasTime = !method.type().equals("date");
    boolean hasDate = !hasTime || method.type().startsWith("timestamp");
    boolean zoned = method.type().endsWith("_tz");
    if (hasDate
        ? given.date() == null
        : given.time() == null || (zoned && given.date() != null && given.offset() == null)) {
      throw new DatabaseException(
          SqlState.INVALID_JSON_DATETIME,
          "." + method.type() + "() cannot convert a " + given.typeName());
    }
    boolean changesZone = zoned != (given.offset() != null);
    if (changesZone && zone == null) {
      throw Errors.notSupported(
          "."
              + method.type()
              + "() of a "
              + given.typeName()
              + " needs the time zone; use the functions whose names end in _tz");
    }
    OffsetDateTime value = given.zoned(changesZone ? zone : ZoneOffset.UTC);
    if (given.date() != null && given.offset() != null && !(hasDate && zoned)) {
      value = value.atZoneSameInstant(zone == null ? ZoneOffset.UTC : zone).toOffsetDateTime();
    }
    if (!method.arguments().isEmpty()) {
      int digits = Math.min(argument(0, 0, Integer.MAX_VALUE), MAX_SECOND_DIGITS);
      value =
          value
              .withNano(0)
              .plusNanos(1000 * DateTimes.roundToPrecision(value.getNano() / 1000, digits));
    }
    return new PathDatetime(
        hasDate ? value.toLocalDate() : null,
        hasTime ? value.toLocalTime() : null,
        zoned ? value.getOffset() : null);
  }

  private DatabaseException invalid() {
    return new DatabaseException(
        SqlState.NON_NUMERIC_JSON_ITEM,
        "." + method.type() + "() in a JSON path cannot convert " + item.text());
  }
}
