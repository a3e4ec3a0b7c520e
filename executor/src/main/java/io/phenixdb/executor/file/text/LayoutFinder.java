package io.phenixdb.executor.file.text;

import io.phenixdb.planner.catalog.file.FileOption;
import io.phenixdb.planner.catalog.file.FileOptions;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds how a CSV file is written from its beginning, where no option says it:
 *
 * <ol>
 *   <li>lines with {@code #} at the top are comments if they lack the number of fields of a record;
 *   <li>the delimiter is the one that gives most records the same number of fields;
 *   <li>{@link HeaderGuess} tells whether the first record names the columns.
 * </ol>
 *
 * No record is left out: what may be a title is an error that names the option SKIP. Confined to
 * one file.
 */
final class LayoutFinder {
  private static final char[] DELIMITERS = {',', ';', '\t', '|'};
  private static final Pattern SEPARATOR_LINE = Pattern.compile("sep=(.)(\\R|$)");

  /** Fields of other dialects are compared when the records of both are regular. */
  private static final double SAME = 1e-9;

  private final String text;
  private final boolean whole;
  private final FileOptions options;
  private final String file;

  /**
   * A finder.
   *
   * @param text the beginning of the file
   * @param whole whether it is the whole file
   * @param file its name, for messages
   */
  LayoutFinder(String text, boolean whole, FileOptions options, String file) {
    this.file = file;
    this.text = text;
    this.whole = whole;
    this.options = options;
  }

  CsvLayout find() {
    long skipped = options.number(FileOption.SKIP, 0);
    Character delimiter = options.character(FileOption.DELIMITER);
    Matcher separator = SEPARATOR_LINE.matcher(text);
    if (skipped == 0 && separator.lookingAt()) {
      delimiter = delimiter == null ? Character.valueOf(separator.group(1).charAt(0)) : delimiter;
      skipped = 1;
    }
    Character given = options.character(FileOption.COMMENT);
    if (options.has(FileOption.COMMENT)) {
      return layout(best(delimiter, given == null ? CsvDialect.NONE : given, skipped), skipped);
    }
    List<String> lines = text.lines().skip(skipped).toList();
    List<String> top =
        lines.stream().takeWhile(line -> line.isBlank() || line.startsWith("#")).toList();
    CsvLayout commented =
        top.size() == lines.size() || top.stream().allMatch(String::isBlank)
            ? null
            : belowComments(top, best(delimiter, CsvDialect.NONE, skipped + top.size()), skipped);
    return commented != null
        ? commented
        : layout(best(delimiter, CsvDialect.NONE, skipped), skipped);
  }

  /**
   * The layout if the lines at the top are comments, or null if they are records. The last comment
   * may name the columns.
   *
   * @param head the records below those lines
   */
  private @Nullable CsvLayout belowComments(List<String> top, CsvHead head, long skipped) {
    List<CsvHead> comments =
        top.stream()
            .filter(line -> !line.isBlank())
            .map(line -> CsvHead.of(line.substring(1).strip(), head.dialect(), 0, true))
            .toList();
    long fitting = comments.stream().filter(line -> line.width() == head.width()).count();
    if (fitting == 0) {
      return layout(head, skipped + top.size());
    }
    CsvHead last = comments.getLast();
    if (fitting == 1 && last.width() == head.width() && !options.has(FileOption.HEADER)) {
      List<String> names = last.records().getFirst();
      List<List<String>> records = new ArrayList<>(head.records());
      records.addFirst(names);
      if (HeaderGuess.isCertain(records)) {
        return new CsvLayout(head.dialect(), skipped + top.size(), names, false, head.width());
      }
    }
    if (fitting == comments.size() && top.stream().noneMatch(line -> line.startsWith("# "))) {
      return null;
    }
    throw new DatabaseException(
        SqlState.BAD_COPY_FILE_FORMAT,
        file
            + " begins with lines that may be comments or records; set comment '#' to leave out the lines that begin with #, or comment '' to read them");
  }

  private CsvLayout layout(CsvHead head, long skipped) {
    if (head.records().isEmpty()) {
      return new CsvLayout(head.dialect(), skipped, null, false, 1);
    }
    HeaderGuess guess = new HeaderGuess(head, options, file);
    boolean header = guess.hasHeader();
    return new CsvLayout(
        head.dialect(),
        skipped,
        header ? head.records().getFirst() : null,
        header,
        guess.width(header));
  }

  private CsvHead best(@Nullable Character delimiter, char comment, long skipped) {
    List<CsvHead> heads = new ArrayList<>();
    for (char quote : quotes()) {
      for (char escape : escapes(quote)) {
        if (delimiter != null) {
          heads.add(head(delimiter, quote, escape, comment, skipped));
        } else {
          for (char candidate : DELIMITERS) {
            heads.add(head(candidate, quote, escape, comment, skipped));
          }
        }
      }
    }
    CsvHead best = heads.getFirst();
    for (CsvHead other : heads) {
      best = isBetter(other, best) ? other : best;
    }
    if (delimiter == null && best.width() < 2) {
      CsvDialect blanks = new CsvDialect(' ', quotes()[0], quotes()[0], nullTexts(), comment, true);
      CsvHead numbers = CsvHead.of(text, blanks, skipped, whole);
      // Texts have blanks too: only numbers side by side are fields.
      if (numbers.width() > 1 && numbers.regularity() == 1 && numbers.typedFields() == 1) {
        return numbers;
      }
    }
    return withoutBlanks(best, skipped);
  }

  private static boolean isBetter(CsvHead one, CsvHead other) {
    if (one.broken() != other.broken()) {
      return other.broken();
    }
    if (one.width() < 2 || other.width() < 2) {
      return one.width() > other.width();
    }
    double difference = one.regularity() - other.regularity();
    if (Math.abs(difference) > SAME) {
      return difference > 0;
    }
    return Comparator.comparingDouble(CsvHead::typedFields)
            .thenComparingInt(CsvHead::width)
            .compare(one, other)
        > 0;
  }

  private CsvHead head(char delimiter, char quote, char escape, char comment, long skipped) {
    CsvDialect dialect = new CsvDialect(delimiter, quote, escape, nullTexts(), comment, false);
    return CsvHead.of(text, dialect, skipped, whole);
  }

  private List<String> nullTexts() {
    return options.has(FileOption.NULL) ? options.list(FileOption.NULL) : List.of("");
  }

  private char[] quotes() {
    if (options.has(FileOption.QUOTE)) {
      Character quote = options.character(FileOption.QUOTE);
      return new char[] {quote == null ? CsvDialect.NONE : quote};
    }
    return text.indexOf('"') < 0 && text.matches("(?s)'[^'\\n]*'[,;\\t|].*")
        ? new char[] {'\''}
        : new char[] {'"'};
  }

  private char[] escapes(char quote) {
    if (options.has(FileOption.ESCAPE)) {
      Character escape = options.character(FileOption.ESCAPE);
      return new char[] {escape == null ? quote : escape};
    }
    return text.contains("\\" + quote) ? new char[] {quote, '\\'} : new char[] {quote};
  }

  /**
   * Without the blanks after delimiters, if the first record has one after each, and most fields
   * do.
   */
  private CsvHead withoutBlanks(CsvHead head, long skipped) {
    List<String> fields =
        head.records().stream()
            .flatMap(record -> record.stream().skip(1))
            .filter(field -> !field.isEmpty())
            .toList();
    boolean spaced =
        2 * fields.stream().filter(field -> field.startsWith(" ")).count() > fields.size()
            && head.records().getFirst().stream()
                .skip(1)
                .allMatch(field -> field.isEmpty() || field.startsWith(" "));
    if (!spaced) {
      return head;
    }
    return CsvHead.of(text, head.dialect().withSkippedBlanks(true), skipped, whole);
  }
}
