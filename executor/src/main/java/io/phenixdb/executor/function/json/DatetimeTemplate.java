package io.phenixdb.executor.function.json;

import io.phenixdb.executor.value.Errors;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads a string by the template of the path method {@code datetime()}. The fields that the
 * template has decide the type of the value, and its separators must match exactly. Used for one
 * string.
 */
final class DatetimeTemplate {
  private static final Pattern ISO =
      Pattern.compile(
          "(?:(\\d{4,7})-(\\d\\d?)-(\\d\\d?)(?:[ T](?=\\d)|$))?"
              + "(?:(\\d\\d?):(\\d\\d?):(\\d\\d?)(?:\\.(\\d{1,6}))?(?: ?(?:Z|([-+]\\d\\d?)(?::(\\d\\d))?)())?)?");

  /** The group of {@link #ISO} that takes part in a match if it has a zone. */
  private static final int ISO_ZONE = 10;

  /** The fields in the order of the groups of {@link #ISO}. */
  private enum Field {
    YEAR("YYYY", 4),
    MONTH("MM", 2),
    DAY("DD", 2),
    HOUR("HH24", 2),
    MINUTE("MI", 2),
    SECOND("SS", 2),
    FRACTION("FF[1-6]|US|MS", 6),
    ZONE_HOUR("TZH", 2),
    ZONE_MINUTE("TZM", 2);

    private final Pattern code;
    private final int digits;

    Field(String code, int digits) {
      this.code = Pattern.compile(code, Pattern.CASE_INSENSITIVE);
      this.digits = digits;
    }
  }

  private final String text;
  private final Map<Field, String> fields = new EnumMap<>(Field.class);
  private int at;

  private DatetimeTemplate(String text) {
    this.text = text;
  }

  /** Reads a form of ISO 8601; 22031 for any other string. */
  static PathDatetime readIso(String text) {
    Matcher parts = ISO.matcher(text);
    if (text.isEmpty() || !parts.matches()) {
      throw new DatabaseException(
          SqlState.INVALID_JSON_DATETIME,
          "\"" + text + "\" is in no format of ISO 8601; give .datetime() a template");
    }
    DatetimeTemplate reader = new DatetimeTemplate(text);
    for (Field field : Field.values()) {
      String digits = parts.group(field.ordinal() + 1);
      if (digits != null) {
        reader.fields.put(field, digits);
      }
    }
    if (parts.group(ISO_ZONE) != null) {
      reader.fields.putIfAbsent(Field.ZONE_HOUR, "0");
    }
    return reader.value();
  }

  /** Reads a string; 22007 if it does not fit, 0A000 for a field that is not supported. */
  static PathDatetime read(String text, String template) {
    DatetimeTemplate reader = new DatetimeTemplate(text);
    int position = 0;
    while (position < template.length()) {
      position = reader.item(template, position);
    }
    if (!text.substring(reader.at).isBlank() || reader.fields.isEmpty()) {
      throw reader.mismatch();
    }
    return reader.value();
  }

  /** Reads what the template has at a position, and returns the position after it. */
  private int item(String template, int position) {
    for (Field field : Field.values()) {
      Matcher code = field.code.matcher(template).region(position, template.length());
      if (code.lookingAt()) {
        boolean adjacent =
            code.end() < template.length() && Character.isLetter(template.charAt(code.end()));
        number(field, adjacent ? field.digits : field.digits + 3);
        return code.end();
      }
    }
    char c = template.charAt(position);
    if (Character.isLetter(c)) {
      throw Errors.notSupported(
          "the template \""
              + template
              + "\" of .datetime() is not supported; use YYYY, MM, DD, HH24, MI,"
              + " SS, MS, US, FF1 to FF6, TZH and TZM");
    }
    int quote = c == '"' ? template.indexOf('"', position + 1) : -1;
    String literal = quote < 0 ? String.valueOf(c) : template.substring(position + 1, quote);
    if (!text.startsWith(literal, at)) {
      throw mismatch();
    }
    at += literal.length();
    return Math.max(position, quote) + 1;
  }

  private void number(Field field, int maxDigits) {
    int start = at;
    if (field == Field.ZONE_HOUR && (text.startsWith("+", at) || text.startsWith("-", at))) {
      at++;
    }
    int first = at;
    while (at < text.length()
        && at - first < maxDigits
        && text.charAt(at) >= '0'
        && text.charAt(at) <= '9') {
      at++;
    }
    if (at == first) {
      throw mismatch();
    }
    fields.put(field, text.substring(start, at));
  }

  private PathDatetime value() {
    boolean dated = has(Field.YEAR, Field.DAY);
    boolean timed = has(Field.HOUR, Field.FRACTION);
    boolean zoned = has(Field.ZONE_HOUR, Field.ZONE_MINUTE);
    if (zoned && !timed) {
      throw mismatch();
    }
    int nanos = Integer.parseInt(fields.getOrDefault(Field.FRACTION, "") + "000000000", 0, 9, 10);
    int sign = fields.getOrDefault(Field.ZONE_HOUR, "").startsWith("-") ? -1 : 1;
    try {
      return new PathDatetime(
          dated ? LocalDate.of(get(Field.YEAR, 1), get(Field.MONTH, 1), get(Field.DAY, 1)) : null,
          timed
              ? LocalTime.of(get(Field.HOUR, 0), get(Field.MINUTE, 0), get(Field.SECOND, 0), nanos)
              : null,
          zoned
              ? ZoneOffset.ofHoursMinutes(get(Field.ZONE_HOUR, 0), sign * get(Field.ZONE_MINUTE, 0))
              : null);
    } catch (DateTimeException e) {
      throw new DatabaseException(
          SqlState.DATETIME_FIELD_OVERFLOW, "a field of \"" + text + "\" is out of range", e);
    }
  }

  private boolean has(Field first, Field last) {
    return !Collections.disjoint(fields.keySet(), EnumSet.range(first, last));
  }

  private int get(Field field, int otherwise) {
    String digits = fields.get(field);
    return digits == null ? otherwise : Integer.parseInt(digits);
  }

  private DatabaseException mismatch() {
    return new DatabaseException(
        SqlState.INVALID_DATETIME_FORMAT,
        "\"" + text + "\" does not fit the template of .datetime()");
  }
}
