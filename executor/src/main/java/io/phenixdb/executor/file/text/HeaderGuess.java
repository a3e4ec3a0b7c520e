package io.phenixdb.executor.file.text;

import io.phenixdb.planner.catalog.file.FileOption;
import io.phenixdb.planner.catalog.file.FileOptions;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Tells whether the first record of a CSV file names the columns, by comparing each of its fields
 * with the column below it. Where the columns disagree, or where the table seems to begin further
 * down, it raises 22P04 with the option to set. Confined to one file.
 */
final class HeaderGuess {
  private static final Pattern YEAR = Pattern.compile("(1[89]|20)\\d\\d");

  /**
   * Digits without letters, e-mail addresses and URLs are no names, although their type is text.
   */
  private static final Pattern VALUE = Pattern.compile("(?=.*\\d)\\P{L}*|\\S+@\\S+|\\w+://.*");

  /** A header is looked for among this many records. */
  private static final int MOST_TITLES = 20;

  /** What a field of the first record says. */
  private enum Sign {
    /** A text above numbers, dates or truth values. */
    NAME,
    VALUE,
    /** A year above other values, which may be a name or a value. */
    YEAR,
    /** A field that is empty or repeated, as names rarely are. */
    ODD,
    NONE
  }

  private final CsvHead head;
  private final List<List<String>> records;
  private final FileOptions options;
  private final String file;

  /** A guess from at least one record. */
  HeaderGuess(CsvHead head, FileOptions options, String file) {
    this.head = head;
    this.records = head.records();
    this.options = options;
    this.file = file;
  }

  /** Whether the types of the columns prove that the first record is a header. */
  static boolean isCertain(List<List<String>> records) {
    Set<Sign> signs = signs(records);
    return signs.contains(Sign.NAME) && !signs.contains(Sign.VALUE) && !signs.contains(Sign.YEAR);
  }

  /** The number of columns. Empty fields after the last name of a header are none. */
  int width(boolean header) {
    List<String> names = records.getFirst();
    int width = header ? Math.max(head.width(), names.size()) : head.width();
    while (header && width > 1 && isEmptyColumn(width - 1)) {
      width--;
    }
    return width;
  }

  private boolean isEmptyColumn(int column) {
    return records.stream().allMatch(record -> field(record, column).isEmpty());
  }

  boolean hasHeader() {
    boolean given = options.has(FileOption.HEADER);
    boolean placed =
        Stream.of(FileOption.SKIP, FileOption.COLUMNS, FileOption.NAMES).anyMatch(options::has);
    if (!placed && (!given || options.wantsHeader())) {
      requireNoTitle();
    }
    return given ? options.wantsHeader() : guess();
  }

  private boolean guess() {
    Set<Sign> signs = signs(records);
    if (isCertain(records) || signs.equals(EnumSet.of(Sign.NONE))) {
      return true;
    }
    if (signs.contains(Sign.VALUE) && !signs.contains(Sign.NAME)) {
      return false;
    }
    if (!signs.contains(Sign.VALUE) && areYearsInSequence(records.getFirst())) {
      return true;
    }
    throw refused(
        0, "may be a header or a row; set header true or header false, or skip for titles");
  }

  private static boolean areYearsInSequence(List<String> record) {
    int[] years =
        record.stream()
            .map(String::strip)
            .filter(YEAR.asMatchPredicate())
            .mapToInt(Integer::parseInt)
            .toArray();
    return years.length > 1
        && IntStream.range(1, years.length).allMatch(i -> years[i] == years[i - 1] + 1);
  }

  private static Set<Sign> signs(List<List<String>> records) {
    List<String> first = records.getFirst();
    List<List<String>> rows = records.subList(1, records.size());
    Set<Sign> signs = EnumSet.of(Sign.NONE);
    Set<String> names = new HashSet<>();
    for (int i = 0; i < first.size(); i++) {
      String field = field(first, i);
      List<String> below = column(rows, i);
      if (YEAR.matcher(field).matches() && !below.stream().allMatch(YEAR.asMatchPredicate())) {
        signs.add(Sign.YEAR);
      } else if (isValue(field)) {
        signs.add(Sign.VALUE);
      } else if (!TypeGuess.isMissing(field) && isTyped(below)) {
        signs.add(Sign.NAME);
      } else if (field.isEmpty()
          // The index column of a data frame has no name.
          ? i > 0 && !below.stream().allMatch(String::isEmpty)
          : !names.add(field.toLowerCase(Locale.ROOT)) || below.contains(field)) {
        signs.add(Sign.ODD);
      }
    }
    return signs;
  }

  /** Refuses a first record that is too short, and a later one that has names or units. */
  private void requireNoTitle() {
    int width = width(true);
    boolean padded = options.flag(FileOption.NULL_PADDING, false);
    if (records.getFirst().size() < width && !(padded && signs(records).contains(Sign.VALUE))) {
      int full =
          IntStream.range(0, records.size())
              .filter(i -> records.get(i).size() >= width)
              .findFirst()
              .orElseThrow();
      throw refused(
          0,
          "has fewer fields than the lines below; if it is a title, set skip %s, or else give the names of all %s columns with the option names"
              .formatted(head.lines().get(full) - 1, width));
    }
    if (options.flag(FileOption.ALL_VARCHAR, false) || width < 2) {
      return;
    }
    for (int i = Math.min(MOST_TITLES, records.size() - 2); i > 0; i--) {
      if (standsAboveValues(i, width)) {
        throw refused(
            i,
            "has only words where the lines below have numbers or dates; set skip %s if it is the header, skip %s and names if it holds units, or skip 0 if it is a row"
                .formatted(head.lines().get(i) - 1, head.lines().get(i + 1) - 1));
      }
    }
  }

  /**
   * Whether a record without values has words above typed columns. One such word beside other
   * texts, below a regular header, is an ordinary row.
   */
  private boolean standsAboveValues(int index, int width) {
    List<String> record = records.get(index);
    if (record.stream().anyMatch(field -> isValue(field.strip()))) {
      return false;
    }
    List<List<String>> rows = records.subList(index + 1, records.size());
    int[] filled =
        IntStream.range(0, width).filter(i -> !TypeGuess.isMissing(field(record, i))).toArray();
    long words = Arrays.stream(filled).filter(i -> isTyped(column(rows, i))).count();
    return words > 1
        || (words == 1 && (filled.length == 1 || !signs(records).equals(EnumSet.of(Sign.NONE))));
  }

  private static boolean isValue(String field) {
    return isTyped(List.of(field)) || VALUE.matcher(field).matches();
  }

  private static boolean isTyped(List<String> fields) {
    TypeGuess guess = new TypeGuess();
    fields.forEach(guess::add);
    return guess.isTyped();
  }

  private static List<String> column(List<List<String>> records, int column) {
    return records.stream().map(record -> field(record, column)).toList();
  }

  private static String field(List<String> record, int column) {
    return column < record.size() ? record.get(column).strip() : "";
  }

  private DatabaseException refused(int record, String why) {
    return new DatabaseException(
        SqlState.BAD_COPY_FILE_FORMAT,
        "line " + head.lines().get(record) + " of " + file + " " + why);
  }
}
