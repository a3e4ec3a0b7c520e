package io.phenixdb.executor.function.datetime;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A format of dates and times as PostgreSQL's to_char and to_timestamp take it: fields, each with
 * its modifiers, and text between them. Immutable.
 *
 * @param exact whether FX makes each character between fields stand for exactly one
 */
public record TimestampFormat(String text, List<Part> parts, boolean exact) {
  /** Longest first, so that a field is not taken for a shorter one. */
  private static final List<String> FIELDS =
      List.of(
          "SSSSS", "Y,YYY", "MONTH", "IYYY", "IDDD", "YYYY", "HH24", "HH12", "SSSS", "A.D.", "B.C.",
          "A.M.", "P.M.", "DDD", "MON", "DAY", "IYY", "YYY", "TZH", "TZM", "FF1", "FF2", "FF3",
          "FF4", "FF5", "FF6", "YY", "IY", "MM", "DD", "DY", "HH", "MI", "SS", "MS", "US", "AM",
          "PM", "WW", "IW", "CC", "ID", "AD", "BC", "RM", "TZ", "OF", "D", "I", "J", "Q", "W", "Y");

  /** Fields that may be written with a capital in front of small letters. */
  private static final Set<String> NAMES = Set.of("MONTH", "MON", "DAY", "DY");

  /** A part of a format. */
  public sealed interface Part {}

  /**
   * A field.
   *
   * @param name in capitals
   * @param written as it stands in the format, whose case the names of months and days take
   * @param padded whether it has its full width: neither FM nor TM stands before it
   * @param suffix TH, th or nothing
   */
  record Field(String name, String written, boolean padded, String suffix) implements Part {}

  /** Text; between quotes it is no separator. */
  record Literal(String text, boolean quoted) implements Part {}

  /** Parses a format. */
  public static TimestampFormat of(String format) {
    List<Part> parts = new ArrayList<>();
    boolean padded = true;
    boolean exact = false;
    int at = 0;
    while (at < format.length()) {
      char c = format.charAt(at);
      String prefix =
          format.substring(at, Math.min(at + 2, format.length())).toUpperCase(Locale.ROOT);
      String field = fieldAt(format, at);
      if (prefix.equals("FM") || prefix.equals("TM") || prefix.equals("FX")) {
        padded &= prefix.equals("FX");
        exact |= prefix.equals("FX");
        at += 2;
      } else if (c == '"') {
        StringBuilder quoted = new StringBuilder();
        for (at++; at < format.length() && format.charAt(at) != '"'; at++) {
          // A backslash takes the next character as it is.
          at += format.charAt(at) == '\\' && at + 1 < format.length() ? 1 : 0;
          quoted.append(format.charAt(at));
        }
        parts.add(new Literal(quoted.toString(), true));
        at++;
      } else if (!field.isEmpty()) {
        int end = at + field.length();
        boolean ordinal = format.startsWith("TH", end) || format.startsWith("th", end);
        String suffix = ordinal ? format.substring(end, end + 2) : "";
        parts.add(new Field(field, format.substring(at, end), padded, suffix));
        padded = true;
        at = end + suffix.length();
      } else {
        boolean escaped = c == '\\' && at + 1 < format.length() && format.charAt(at + 1) == '"';
        parts.add(new Literal(escaped ? "\"" : Character.toString(c), false));
        at += escaped ? 2 : 1;
      }
    }
    return new TimestampFormat(format, List.copyOf(parts), exact);
  }

  /** The names of the fields that match a regular expression. */
  static Set<String> fields(String expression) {
    return Set.copyOf(
        FIELDS.stream().filter(Pattern.compile(expression).asMatchPredicate()).toList());
  }

  private static String fieldAt(String format, int at) {
    for (String field : FIELDS) {
      int end = at + field.length();
      if (format.regionMatches(true, at, field, 0, field.length())) {
        String written = format.substring(at, end);
        if (written.equals(field)
            || written.equals(field.toLowerCase(Locale.ROOT))
            || (NAMES.contains(field)
                && written.substring(1).equals(field.substring(1).toLowerCase(Locale.ROOT)))) {
          return field;
        }
      }
    }
    return "";
  }
}
