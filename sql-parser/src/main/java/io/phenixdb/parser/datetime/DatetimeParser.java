package io.phenixdb.parser.datetime;

import static io.phenixdb.parser.datetime.DatetimeSyntaxException.format;
import static io.phenixdb.parser.datetime.DatetimeSyntaxException.range;
import static io.phenixdb.parser.datetime.IntervalText.MICROS_PER_DAY;
import static io.phenixdb.parser.datetime.IntervalText.MICROS_PER_HOUR;
import static io.phenixdb.parser.datetime.IntervalText.MICROS_PER_SECOND;

import io.phenixdb.parser.datetime.DatetimeFields.Word;
import io.phenixdb.parser.datetime.DatetimeSyntaxException.Problem;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.Month;
import java.time.ZoneOffset;
import java.time.temporal.JulianFields;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses dates, times and timestamps. A text is a sequence of tokens in any order: a date or its
 * single parts, a time of day, AM or PM, an era, a time zone, a weekday and special words. Each may
 * occur once. An instance is confined to one text.
 */
public final class DatetimeParser {
  /** The longest text that is read. */
  public static final int MAX_CHARACTERS = 1_000;

  private static final String PART = "(\\d++|[a-z]{3,9}+)";
  private static final Pattern DATE = Pattern.compile(PART + "\\.?[-/]" + PART + "\\.?[-/]" + PART);
  private static final Pattern DOTTED_DATE = Pattern.compile(PART + "\\." + PART + "\\." + PART);
  private static final Pattern DAY_OF_YEAR = Pattern.compile("(\\d{4})[-.](\\d{3})(?!\\d)");
  private static final Pattern JULIAN_DAY =
      Pattern.compile("(?:j|jd|julian) ?(\\d{1,9})(\\.\\d+)?");
  private static final Pattern CLOCK =
      Pattern.compile("t?(\\d{1,9}):(\\d{1,9})(?::(\\d{1,9}))?(?:\\.(\\d*))?(?![\\d:])");
  private static final Pattern COMPACT_CLOCK =
      Pattern.compile("t?(\\d\\d)(\\d\\d)(?:(\\d\\d)(?:\\.(\\d*))?)?(?!\\d)");
  private static final Pattern NUMBER = Pattern.compile("\\d++(?![.:])");
  private static final Pattern OFFSET =
      Pattern.compile("([+-]) *(\\d{1,6})(?::(\\d{0,2})(?::(\\d{0,2}))?)?(?![\\d:.])");
  private static final Pattern MERIDIEM = Pattern.compile("([ap])\\.?m\\b\\.?");
  private static final Pattern LETTERS = Pattern.compile("([a-z]+)\\.?");
  private static final Pattern ZONE_NAME = Pattern.compile("[a-z][\\w/+:-]*");

  /** PostgreSQL's form with a letter before each field, as in {@code Y2026M01D31H10M30S00}. */
  private static final Pattern LABELLED =
      Pattern.compile("^y(\\d{4,})m(\\d+)d(\\d+)h(\\d+)mm?(\\d+)s");

  private final String text;
  private final boolean timeOfDay;
  private final Matcher token;
  private int at;

  private final DateParts parts = new DateParts();
  private @Nullable LocalDate julianDate;
  private @Nullable Word word;
  private @Nullable Long timeMicros;
  private @Nullable String meridiem;
  private boolean hasEra;
  private @Nullable ZoneOffset offset;
  private @Nullable String zoneName;

  private DatetimeParser(String written, boolean timeOfDay) {
    if (written.length() > MAX_CHARACTERS) {
      throw format("it is longer than the limit of " + MAX_CHARACTERS + " characters");
    }
    String folded = written.strip().toLowerCase(Locale.ROOT);
    this.text =
        folded.startsWith("y") ? LABELLED.matcher(folded).replaceFirst("$1-$2-$3 $4:$5:") : folded;
    this.timeOfDay = timeOfDay;
    this.token = NUMBER.matcher(text);
  }

  /**
   * Parses a date or a timestamp. The result has a date or a special word.
   *
   * @throws DatetimeSyntaxException when the text is neither
   */
  public static DatetimeFields timestamp(String text, DateOrder order) {
    return new DatetimeParser(text, false).parse(order);
  }

  /**
   * Parses a time of day, which a date may precede. The result has a time or the word NOW.
   *
   * @throws DatetimeSyntaxException when the text is none
   */
  public static DatetimeFields time(String text, DateOrder order) {
    DatetimeFields fields = new DatetimeParser(text, true).parse(order);
    if (fields.timeMicros() == null && fields.word() != Word.NOW) {
      throw format("it needs hours and minutes, as in 10:30");
    }
    return fields;
  }

  /** Whether a text is valid and its value depends on the current time, as that of "today" does. */
  public static boolean isRelative(String text) {
    DatetimeFields fields = tryTimestamp(text, DateOrder.YMD);
    return fields != null && fields.isRelative();
  }

  /** Whether the value of a text depends on the current time or on the setting DateStyle. */
  public static boolean dependsOnSession(String text) {
    DatetimeFields monthFirst = tryTimestamp(text, DateOrder.MDY);
    return isRelative(text)
        || !Objects.equals(tryTimestamp(text, DateOrder.DMY), monthFirst)
        || (monthFirst == null && tryTimestamp(text, DateOrder.YMD) != null);
  }

  /** Whether a text is the same instant in every session: it has an offset, or is infinite. */
  public static boolean isFixedInstant(String text) {
    DatetimeFields fields = tryTimestamp(text, DateOrder.YMD);
    return fields != null
        && !dependsOnSession(text)
        && (fields.word() != null
            || fields.offset() != null
            || "z".equals(fields.zoneName())
            || "utc".equals(fields.zoneName()));
  }

  private static @Nullable DatetimeFields tryTimestamp(String text, DateOrder order) {
    try {
      return timestamp(text, order);
    } catch (DatetimeSyntaxException e) {
      return null;
    }
  }

  private DatetimeFields parse(DateOrder order) {
    Word alone =
        switch (text) {
          case "infinity", "+infinity" -> Word.INFINITY;
          case "-infinity" -> Word.NEGATIVE_INFINITY;
          case "epoch" -> Word.EPOCH;
          case "now", "now()" -> Word.NOW;
          default -> null;
        };
    if (alone != null) {
      return new DatetimeFields(alone, null, null, null, null);
    }
    // ISO 8601 puts a plus sign before a year of more than four digits.
    at = text.startsWith("+") ? 1 : 0;
    while (at < text.length()) {
      if (Character.isWhitespace(text.charAt(at)) || text.charAt(at) == ',') {
        at++;
      } else {
        readToken();
      }
    }
    return new DatetimeFields(word, date(order), timeOn24HourClock(), offset, zoneName);
  }

  private @Nullable LocalDate date(DateOrder order) {
    boolean replaced = word != null || julianDate != null;
    if (replaced && (!parts.isEmpty() || hasEra)) {
      throw format("it has two dates");
    }
    return replaced || (timeOfDay && parts.isEmpty()) ? julianDate : parts.date(order);
  }

  private @Nullable Long timeOn24HourClock() {
    if (meridiem == null) {
      return timeMicros;
    }
    if (timeMicros == null) {
      throw format("AM and PM need a time of day");
    }
    if (timeMicros >= 13 * MICROS_PER_HOUR) {
      throw range("there is no such time of day");
    }
    long halfDay = MICROS_PER_DAY / 2;
    return timeMicros % halfDay + (meridiem.equals("p") ? halfDay : 0);
  }

  private boolean sees(Pattern pattern) {
    return token.usePattern(pattern).region(at, text.length()).lookingAt();
  }

  private boolean hasDate() {
    return parts.isComplete() || word != null || julianDate != null;
  }

  /** Reads the token at the current position. Each branch leaves its match in {@link #token}. */
  private void readToken() {
    if (sees(CLOCK) || (hasDate() && sees(COMPACT_CLOCK))) {
      readClock();
    } else if (parts.isEmpty() && (sees(DATE) || sees(DOTTED_DATE)) && arePartsOfDate()) {
      readDate();
    } else if (timeOfDay && parts.isEmpty() && sees(COMPACT_CLOCK)) {
      readClock();
    } else if (parts.isEmpty() && sees(DAY_OF_YEAR)) {
      parts.addNumber(token.group(1));
      parts.addNumber(token.group(2));
    } else if (sees(NUMBER)) {
      readNumber(token.group());
    } else if (!hasDate() && sees(JULIAN_DAY)) {
      readJulianDay();
    } else if (isHyphenInDate()) {
      at++;
      return;
    } else if (sees(OFFSET)) {
      readOffset();
    } else if (meridiem == null && sees(MERIDIEM)) {
      meridiem = token.group(1);
    } else if (!(sees(LETTERS) && readKeyword(token.group(1)))) {
      if (!sees(ZONE_NAME)) {
        throw format("character " + (at + 1) + " begins no field of a date or time");
      }
      requireNoZone();
      zoneName = token.group();
    }
    at = token.end();
  }

  /** Whether a hyphen joins two parts of a date, as in {@code 31-Jan 2024}. */
  private boolean isHyphenInDate() {
    return text.charAt(at) == '-'
        && !parts.isEmpty()
        && !hasDate()
        && timeMicros == null
        && Character.isLetterOrDigit(text.charAt(at - 1));
  }

  /** Tells {@code 31/Jan/2024} from {@code America/Indiana/Knox}. */
  private boolean arePartsOfDate() {
    for (int i = 1; i <= 3; i++) {
      if (!isDigits(token.group(i)) && month(token.group(i)) == 0) {
        return false;
      }
    }
    return true;
  }

  private static boolean isDigits(String part) {
    return part.charAt(0) <= '9';
  }

  private void readDate() {
    if (token.pattern().equals(DOTTED_DATE)) {
      parts.setDotted();
    }
    for (int i = 1; i <= 3; i++) {
      String part = token.group(i);
      if (isDigits(part)) {
        parts.addNumber(part);
      } else {
        parts.addMonth(month(part));
      }
    }
  }

  private void readNumber(String digits) {
    if (parts.isEmpty() && digits.length() >= 6) {
      parts.addCompact(digits);
    } else {
      parts.addNumber(digits);
    }
  }

  private void readJulianDay() {
    julianDate = LocalDate.EPOCH.with(JulianFields.JULIAN_DAY, Long.parseLong(token.group(1)));
    if (token.group(2) != null) {
      setTime(Math.round(Double.parseDouble(token.group(2)) * MICROS_PER_DAY));
    }
  }

  private void readClock() {
    // Two fields with a fraction are minutes and seconds.
    boolean withoutHours = token.group(3) == null && token.group(4) != null;
    long hours = withoutHours ? 0 : number(1);
    long minutes = number(withoutHours ? 1 : 2);
    long seconds = number(withoutHours ? 2 : 3);
    long micros = ((hours * 60 + minutes) * 60 + seconds) * MICROS_PER_SECOND + fraction();
    // Second 60 is a leap second, which counts as the first second of the next minute.
    if (hours > 24 || minutes > 59 || seconds > 60 || micros > MICROS_PER_DAY) {
      throw range("there is no such time of day");
    }
    setTime(micros);
  }

  private int number(int group) {
    String digits = token.group(group);
    return digits == null || digits.isEmpty() ? 0 : Integer.parseInt(digits);
  }

  /** The digits after the point of a clock, rounded to microseconds. */
  private long fraction() {
    String digits = token.group(4);
    return digits == null ? 0 : (Long.parseLong((digits + "0000000").substring(0, 7)) + 5) / 10;
  }

  private void setTime(long micros) {
    if (timeMicros != null) {
      throw format("it has two times of day");
    }
    timeMicros = micros;
  }

  private void readOffset() {
    requireNoZone();
    int sign = token.group(1).equals("-") ? -1 : 1;
    int digits = token.group(2).length();
    int hhmmss =
        token.group(3) != null && digits <= 2
            ? number(2) * 10_000 + number(3) * 100 + number(4)
            : digits <= 2
                ? number(2) * 10_000
                : digits <= 4 ? number(2) * 100 + number(3) : number(2);
    try {
      offset =
          ZoneOffset.ofHoursMinutesSeconds(
              sign * (hhmmss / 10_000), sign * (hhmmss / 100 % 100), sign * (hhmmss % 100));
    } catch (DateTimeException e) {
      throw new DatetimeSyntaxException(Problem.OFFSET_RANGE, "its UTC offset is out of range");
    }
  }

  private void requireNoZone() {
    if (offset != null || zoneName != null) {
      throw format("it has two time zones, or a word that is not known");
    }
  }

  /** Reads a word with a meaning of its own; false for any other, which may be a time zone. */
  private boolean readKeyword(String keyword) {
    switch (keyword) {
      case "today" -> setWord(Word.TODAY);
      case "tomorrow" -> setWord(Word.TOMORROW);
      case "yesterday" -> setWord(Word.YESTERDAY);
      case "allballs" -> {
        requireNoZone();
        setTime(0);
        offset = ZoneOffset.UTC;
      }
      case "ad", "bc" -> {
        if (hasEra) {
          throw format("it has two eras");
        }
        hasEra = true;
        if (keyword.equals("bc")) {
          parts.setBeforeChrist();
        }
      }
      case "at", "on", "t", "weds" -> {}
      default -> {
        int month = month(keyword);
        if (month == 0) {
          return ordinal(keyword, DayOfWeek.values()) > 0;
        }
        parts.addMonth(month);
      }
    }
    return true;
  }

  private void setWord(Word day) {
    if (word != null || julianDate != null) {
      throw format("it has two dates");
    }
    word = day;
  }

  private static int month(String name) {
    return ordinal(name, Month.values());
  }

  /** The position, from 1, of the name that begins with three or more letters; 0 for none. */
  private static int ordinal(String letters, Enum<?>[] names) {
    for (int i = 0; i < names.length && letters.length() >= 3; i++) {
      if (names[i].name().regionMatches(true, 0, letters, 0, letters.length())) {
        return i + 1;
      }
    }
    return 0;
  }
}
