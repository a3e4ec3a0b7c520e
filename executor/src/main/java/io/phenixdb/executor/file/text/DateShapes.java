package io.phenixdb.executor.file.text;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The spellings from which a column of a file is taken for dates or timestamps. A cast accepts many
 * more, but {@code J2451187}, {@code 2024.031} and {@code today} are as likely codes or words.
 * Stateless.
 */
final class DateShapes {
  private static final String DATE =
      "\\+?\\d{4,6}-\\d\\d?-\\d\\d?|\\d{4,6}/\\d\\d?/\\d\\d?|\\d{8}"
          + "|[a-z]{3,9}\\.? +\\d\\d?,? +\\d{4}|\\d\\d?[ -][a-z]{3,9}\\.?[ -]\\d{4}"
          + "|\\d\\d?\\.\\d\\d?\\.\\d{4}|\\d\\d?/\\d\\d?/\\d{4}";
  private static final String TIME =
      "(?:[01]?\\d|2[0-3]):\\d\\d?(?::[0-5]?\\d(?:\\.\\d{1,9})?)?(?:\\s*[ap]\\.?m\\.?)?";
  private static final String ZONE = "[+-]\\d\\d?(?::?\\d\\d(?::?\\d\\d)?)?|z|utc|gmt";
  private static final Pattern SHAPE =
      Pattern.compile(
          "(?:"
              + DATE
              + ")(?:[ t]\\s*"
              + TIME
              + "(?:\\s*(?<zone>"
              + ZONE
              + "))?)?(?:\\s+(?:ad|bc))?",
          Pattern.CASE_INSENSITIVE);

  private static final Pattern NANOSECONDS = Pattern.compile(":\\d\\d?[.,]\\d{6}0*[1-9]");

  private DateShapes() {}

  /** Whether a text has such a spelling and ends with a zone. */
  static boolean hasZone(String text) {
    Matcher shape = SHAPE.matcher(text);
    return shape.matches() && shape.group("zone") != null;
  }

  /** Whether a time has digits below the microseconds, which no type keeps. */
  static boolean hasNanoseconds(String text) {
    return NANOSECONDS.matcher(text).find();
  }

  /** Whether a text has such a spelling; its fields may still be out of range. */
  static boolean matches(String text) {
    return SHAPE.matcher(text).matches();
  }
}
