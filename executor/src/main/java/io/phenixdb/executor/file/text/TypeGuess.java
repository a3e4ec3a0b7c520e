package io.phenixdb.executor.file.text;

import io.phenixdb.executor.value.codec.CastText;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Infers the type of a column from its texts. A column has a type when all its texts are values of
 * it; whatever is left over is text. Confined to one thread.
 */
public final class TypeGuess {
  /** What programs write for a missing value in columns that hold no texts. */
  private static final Set<String> MISSING =
      Set.of("NA", "N/A", "n/a", "#N/A", "NULL", "null", "Null", "None", "\\N", "-");

  private static final Pattern NUMBERED_DATE =
      Pattern.compile("(\\d{1,2})([/.-])(\\d{1,2})\\2(\\d{4}|\\d{2})(?:[ ,T]+(\\d.*))?");
  private static final Pattern TIME =
      Pattern.compile(
          "([01]?\\d|2[0-3]):[0-5]\\d(:[0-5]\\d([.]\\d{1,9})?)?(\\s*[AaPp]\\.?[Mm]\\.?)?");
  private static final int MOST_DATE_CHARACTERS = 48;

  /** More digits behind the point come from binary fractions. */
  private static final int MOST_EXACT_SCALE = 9;

  /** No program writes more for a DOUBLE. */
  private static final int MOST_DOUBLE_DIGITS = 17;

  /** What a text is, or all texts so far are. */
  enum Kind {
    NOTHING,
    BOOLEAN,
    /** {@code t} and {@code f}, as PostgreSQL writes truth; one of them alone is a text. */
    LETTER,
    WHOLE,
    FRACTION,
    FLOATING,
    DATE,
    TIMESTAMP,
    INSTANT,
    TIME,
    TEXT
  }

  private final boolean numbersAnnounced;
  private final List<StyledTimestamps> styled;
  private Kind kind = Kind.NOTHING;
  private boolean trueSeen;
  private boolean falseSeen;

  // Numbers
  private int wholeDigits;
  private int scale;
  private boolean pointFraction;
  private boolean commaFraction;
  private boolean pointUnclear;
  private boolean commaUnclear;
  private boolean grouped;
  private @Nullable String unclearNumber;
  private int significantDigits;

  /** Whether a DOUBLE would change one of the numbers. */
  private boolean exceedsDouble;

  /** Whether there was a text like {@code 12E3} or {@code +49}, and one that is no such code. */
  private boolean numberOrCode;

  private boolean surelyNumber;

  /**
   * Whether there was a text that is a number only among fractions: {@code (3)}, {@code 3-}, or
   * groups of digits as in {@code 192.168.100.101} and {@code 123 456 789}.
   */
  private boolean needsFractions;

  private boolean fractionSeen;

  /**
   * The fewest digits after a point, and the most that end with a zero: 3.9 and 3.10 are versions.
   */
  private int shortestFraction = Integer.MAX_VALUE;

  private int longestPaddedFraction;

  // Dates
  private boolean numbered;
  private boolean dayFirst = true;
  private boolean monthFirst = true;
  private boolean shortYear;
  private @Nullable String unclearDate;

  /** No texts yet. */
  public TypeGuess() {
    this(false, List.of());
  }

  /** A guess for texts that are known to be numbers, such as those of JSON. */
  public static TypeGuess ofNumbers() {
    return new TypeGuess(true, List.of());
  }

  /**
   * No texts yet.
   *
   * @param numbersAnnounced whether the notation of numbers is given, so that no text in it is
   *     taken for an address or a version
   * @param styled ways in which dates or timestamps are said to be written
   */
  TypeGuess(boolean numbersAnnounced, List<StyledTimestamps> styled) {
    this.numbersAnnounced = numbersAnnounced;
    this.styled = styled;
  }

  /** Whether a text means NULL in a column that holds no texts. */
  public static boolean isMissing(String text) {
    return text.isBlank() || MISSING.contains(text.strip());
  }

  /** Takes one more text into account. */
  public void add(String text) {
    String trimmed = text.strip();
    if (isMissing(trimmed)) {
      return;
    }
    styled.forEach(moments -> moments.add(trimmed));
    if (kind == Kind.TEXT) {
      return;
    }
    kind = together(kind, kindOf(trimmed));
  }

  /** Takes a field into account; cheap once the column holds texts. */
  void add(TextRecord record, int field) {
    if (kind != Kind.TEXT || !styled.isEmpty()) {
      add(record.text(field));
    }
  }

  /** What the texts are. */
  Kind kind() {
    for (StyledTimestamps moments : styled) {
      if (moments.fits()) {
        return moments.timed() ? Kind.TIMESTAMP : Kind.DATE;
      }
    }
    boolean oneLetter = kind == Kind.LETTER && !(trueSeen && falseSeen);
    boolean mixedDates = (kind == Kind.DATE || kind == Kind.TIMESTAMP) && !dayFirst && !monthFirst;
    return oneLetter || mixedDates || (isNumber(kind) && mayBeCodes()) ? Kind.TEXT : kind;
  }

  /** Whether texts that all look like numbers have another ordinary reading. */
  private boolean mayBeCodes() {
    boolean doubtful =
        (needsFractions && !fractionSeen) || longestPaddedFraction > shortestFraction;
    return (numberOrCode && !surelyNumber)
        || (pointFraction && commaFraction)
        || (doubtful && !numbersAnnounced);
  }

  /** Whether fractions begin with a comma, as far as this column tells. */
  boolean tellsComma() {
    return commaFraction && isNumber();
  }

  /** Whether fractions begin with a point, as far as this column tells. */
  boolean tellsPoint() {
    return pointFraction && isNumber();
  }

  /** Whether there were texts, all of them numbers, dates, times or truth values. */
  boolean isTyped() {
    return kind != Kind.NOTHING && kind() != Kind.TEXT;
  }

  private boolean isNumber() {
    return isNumber(kind());
  }

  /** Whether no number has a comma that may be a thousands separator. */
  boolean hasOnlyPoints() {
    return !commaUnclear;
  }

  /** Whether a DOUBLE keeps the digits of all numbers. */
  public boolean fitsDouble() {
    return !exceedsDouble;
  }

  /** A number that is one or a thousand times as much, or null. */
  @Nullable String unclearNumber() {
    return isNumber() && !(pointFraction || commaFraction) ? unclearNumber : null;
  }

  /** A date whose month could be its day, or null. */
  public @Nullable String unclearDate() {
    boolean date = kind() == Kind.DATE || kind() == Kind.TIMESTAMP;
    return date && numbered && ((dayFirst && monthFirst) || shortYear) ? unclearDate : null;
  }

  /** The order in which the dates have day and month, or null when they need none. */
  public @Nullable TimestampStyle order() {
    return !numbered ? null : dayFirst ? TimestampStyle.DAY_FIRST : TimestampStyle.MONTH_FIRST;
  }

  /** Whether thousands are parted, when fractions begin with a character. */
  boolean grouped(char decimalSeparator) {
    return grouped || (decimalSeparator == ',' ? pointUnclear : commaUnclear);
  }

  /** The narrowest type that has all values. */
  public DataType type(char decimalSeparator) {
    return switch (kind()) {
      case NOTHING, TEXT -> DataType.VARCHAR;
      case BOOLEAN, LETTER -> DataType.BOOLEAN;
      case WHOLE, FRACTION -> number(decimalSeparator);
      case FLOATING -> exceedsDouble ? DataType.VARCHAR : DataType.DOUBLE;
      case DATE -> DataType.DATE;
      case TIMESTAMP -> DataType.TIMESTAMP;
      case INSTANT -> DataType.TIMESTAMP_TZ;
      case TIME -> DataType.TIME;
    };
  }

  private DataType number(char decimalSeparator) {
    boolean thousands = decimalSeparator == ',' ? pointUnclear : commaUnclear;
    int places = Math.max(scale, (decimalSeparator == ',' ? commaUnclear : pointUnclear) ? 3 : 0);
    int digits = wholeDigits + (thousands ? 3 : 0);
    if (places == 0) {
      return digits <= DataType.MAX_LONG_DECIMAL_PRECISION
          ? DataType.BIGINT
          : digits <= DataType.MAX_DECIMAL_PRECISION
              ? DataType.decimal(DataType.MAX_DECIMAL_PRECISION, 0)
              : DataType.VARCHAR;
    }
    boolean binary = places > MOST_EXACT_SCALE && significantDigits <= MOST_DOUBLE_DIGITS;
    boolean tooLong = digits + places > DataType.MAX_DECIMAL_PRECISION;
    if ((binary || tooLong) && !exceedsDouble) {
      return DataType.DOUBLE;
    }
    if (tooLong) {
      return DataType.VARCHAR;
    }
    return digits + places <= DataType.MAX_LONG_DECIMAL_PRECISION
        ? DataType.decimal(DataType.MAX_LONG_DECIMAL_PRECISION, places)
        : DataType.decimal(DataType.MAX_DECIMAL_PRECISION, places);
  }

  private static Kind together(Kind one, Kind other) {
    if (one == other || one == Kind.NOTHING) {
      return other;
    }
    boolean numbers = isNumber(one) && isNumber(other);
    boolean days =
        (one == Kind.DATE || one == Kind.TIMESTAMP)
            && (other == Kind.DATE || other == Kind.TIMESTAMP);
    return numbers ? (one.compareTo(other) > 0 ? one : other) : days ? Kind.TIMESTAMP : Kind.TEXT;
  }

  private static boolean isNumber(Kind kind) {
    return kind == Kind.WHOLE || kind == Kind.FRACTION || kind == Kind.FLOATING;
  }

  private Kind kindOf(String text) {
    String number = NumberShape.usual(text);
    NumberShape shape = NumberShape.of(number);
    if (shape != NumberShape.NONE) {
      boolean usual = number.equals(text);
      boolean code =
          NumberShape.mayBeCode(number) || (shape == NumberShape.WHOLE && number.startsWith("+"));
      grouped |= !usual;
      needsFractions |= !usual && number.startsWith("-");
      numberOrCode |= code;
      surelyNumber |= !code && (shape != NumberShape.WHOLE || number.startsWith("-"));
      exceedsDouble = exceedsDouble || !FoundTypes.fitsDouble(number, shape);
      return ofNumber(number, shape);
    }
    char first = text.charAt(0);
    if (first == 't' || first == 'f' || first == 'T' || first == 'F') {
      String lower = text.toLowerCase(Locale.ROOT);
      trueSeen |= text.equals("t");
      falseSeen |= text.equals("f");
      return lower.equals("true") || lower.equals("false")
          ? Kind.BOOLEAN
          : text.equals("t") || text.equals("f") ? Kind.LETTER : Kind.TEXT;
    }
    return text.length() > MOST_DATE_CHARACTERS || DateShapes.hasNanoseconds(text)
        ? Kind.TEXT
        : ofMoment(text);
  }

  private Kind ofNumber(String text, NumberShape shape) {
    if (shape == NumberShape.FLOATING) {
      return Kind.FLOATING;
    }
    int mark = Math.max(text.lastIndexOf('.'), text.lastIndexOf(','));
    int digits = digits(text, 0, mark < 0 ? text.length() : mark);
    int places = mark < 0 ? 0 : text.length() - 1 - mark;
    significantDigits = Math.max(significantDigits, significantDigits(text));
    boolean severalMarks = mark >= 0 && text.indexOf(text.charAt(mark)) < mark;
    switch (shape) {
      case POINT -> pointFraction = true;
      case COMMA -> commaFraction = true;
      case POINT_OR_THOUSANDS -> {
        pointUnclear = true;
        unclearNumber = text;
      }
      case COMMA_OR_THOUSANDS -> {
        commaUnclear = true;
        unclearNumber = text;
      }
      default -> {}
    }
    int end = mark < 0 ? text.length() : mark;
    grouped |=
        text.charAt(0) == '\u2212'
            || severalMarks
            || digits < end - (Character.isDigit(text.charAt(0)) ? 0 : 1);
    boolean unclear =
        shape == NumberShape.POINT_OR_THOUSANDS || shape == NumberShape.COMMA_OR_THOUSANDS;
    wholeDigits = Math.max(wholeDigits, severalMarks ? digits + places : digits);
    if (!unclear && !severalMarks) {
      scale = Math.max(scale, places);
    }
    boolean fraction = mark >= 0 && !severalMarks;
    fractionSeen |= fraction && !unclear;
    needsFractions |= severalMarks || text.indexOf(' ') > 0;
    if (fraction && text.charAt(mark) == '.' && digits == mark) {
      shortestFraction = Math.min(shortestFraction, places);
      longestPaddedFraction = Math.max(longestPaddedFraction, text.endsWith("0") ? places : 0);
    }
    return fraction ? Kind.FRACTION : Kind.WHOLE;
  }

  private static int significantDigits(String text) {
    int first = 0;
    while (first < text.length() && (text.charAt(first) < '1' || text.charAt(first) > '9')) {
      first++;
    }
    return digits(text, first, text.length());
  }

  private static int digits(String text, int start, int end) {
    int digits = 0;
    for (int i = start; i < end; i++) {
      digits += Character.isDigit(text.charAt(i)) ? 1 : 0;
    }
    return digits;
  }

  private Kind ofMoment(String text) {
    Matcher date = NUMBERED_DATE.matcher(text);
    if (date.matches()) {
      return ofNumberedDate(text, date);
    }
    if (TIME.matcher(text).matches()) {
      return Kind.TIME;
    }
    if (!DateShapes.matches(text)) {
      return Kind.TEXT;
    }
    boolean zoned = DateShapes.hasZone(text);
    boolean timed = text.indexOf(':') > 0;
    DataType type = zoned ? DataType.TIMESTAMP_TZ : timed ? DataType.TIMESTAMP : DataType.DATE;
    try {
      CastText.parse(text, type, ZoneOffset.UTC);
    } catch (DatabaseException e) {
      return Kind.TEXT;
    }
    return zoned ? Kind.INSTANT : timed ? Kind.TIMESTAMP : Kind.DATE;
  }

  private Kind ofNumberedDate(String text, Matcher date) {
    int first = Integer.parseInt(date.group(1));
    int second = Integer.parseInt(date.group(3));
    boolean points = date.group(2).equals(".");
    boolean short2 = date.group(4).length() == 2;
    if (first < 1 || second < 1 || Math.max(first, second) > 31 || Math.min(first, second) > 12) {
      return Kind.TEXT;
    }
    if (short2 && date.group(2).equals("-")) {
      return Kind.TEXT; // as likely a code as a date
    }
    numbered = true;
    shortYear |= short2;
    dayFirst &= second <= 12;
    monthFirst &= first <= 12 && !points;
    unclearDate = text;
    return date.group(5) == null ? Kind.DATE : Kind.TIMESTAMP;
  }
}
