package io.phenixdb.executor.file.text;

import io.phenixdb.planner.catalog.file.FileOption;
import io.phenixdb.planner.catalog.file.FileOptions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds how a CSV file is written from its beginning, where no option says it:
 *
 * <ol>
 *   <li>lines with {@code #} at the top are comments, the last one names the columns if it fits;
 *   <li>the delimiter is the one that gives most records the same number of fields;
 *   <li>what stands above a record that can name the columns, and has no such record's shape, is a
 *       title;
 *   <li>the first record names the columns when it has names where others have values.
 * </ol>
 *
 * Confined to one file.
 */
final class LayoutFinder {
  static final char[] DELIMITERS = {',', ';', '\t', '|'};
  private static final Pattern SEPARATOR_LINE = Pattern.compile("sep=(.)(\\R|$)");
  private static final Pattern YEAR = Pattern.compile("(1[89]|20)\\d\\d");

  /** Fields of other dialects are compared when the records of both are regular. */
  private static final double SAME = 1e-9;

  private final String text;
  private final boolean whole;
  private final FileOptions options;

  /**
   * A finder.
   *
   * @param text the beginning of the file
   * @param whole whether it is the whole file
   */
  LayoutFinder(String text, boolean whole, FileOptions options) {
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
    CommentLines comments = new CommentLines(text, skipped);
    Character given = options.character(FileOption.COMMENT);
    char comment =
        given != null
            ? given
            : options.has(FileOption.COMMENT) ? CsvDialect.NONE : comments.character();
    CsvHead head = best(delimiter, comment, skipped);
    List<String> commented =
        comment == CsvDialect.NONE ? null : commentedNames(head, comments.last());
    boolean named = options.has(FileOption.HEADER);
    boolean wanted = named && isHeaderWanted(options);
    int title =
        options.has(FileOption.SKIP) || commented != null || (named && !wanted) ? 0 : title(head);
    boolean header = named ? wanted : commented == null && namesColumns(head, title);
    return layout(head, skipped, title, header, commented);
  }

  /** Whether the option HEADER is on; it may ask for the names of a table, too. */
  static boolean isHeaderWanted(FileOptions options) {
    return "match".equalsIgnoreCase(options.text(FileOption.HEADER))
        || options.flag(FileOption.HEADER, false);
  }

  private static CsvLayout layout(
      CsvHead head, long skipped, int title, boolean header, @Nullable List<String> commented) {
    List<List<String>> records = head.records();
    List<String> names = header && records.size() > title ? records.get(title) : commented;
    int width = Math.max(1, head.width());
    // An empty field behind the last delimiter of every record is none.
    boolean trailing =
        names != null
            && head.width() > 1
            && (names.size() < width || names.getLast().isBlank())
            && records.stream()
                .allMatch(record -> record.size() < width || record.getLast().isEmpty());
    return new CsvLayout(
        head.dialect(),
        title == 0 ? skipped : head.lines().get(title) - 1,
        names,
        header,
        trailing ? width - 1 : width);
  }

  /** The names in the last comment at the top, when it has as many as records have fields. */
  private static @Nullable List<String> commentedNames(CsvHead head, @Nullable String last) {
    if (last == null || head.width() < 2 || namesColumns(head, 0)) {
      return null;
    }
    CsvDialect dialect = head.dialect();
    CsvHead names = CsvHead.of(last, withComment(dialect, CsvDialect.NONE), 0, true);
    return names.records().size() == 1 && names.records().getFirst().size() == head.width()
        ? names.records().getFirst()
        : null;
  }

  private static CsvDialect withComment(CsvDialect dialect, char comment) {
    return new CsvDialect(
        dialect.delimiter(),
        dialect.quote(),
        dialect.escape(),
        dialect.nullTexts(),
        comment,
        dialect.skipsBlanks());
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

  /** Without the blanks behind delimiters, when there is one behind each. */
  private CsvHead withoutBlanks(CsvHead head, long skipped) {
    boolean spaced =
        head.width() > 1
            && !head.records().isEmpty()
            && head.records().stream()
                .flatMap(record -> record.subList(1, record.size()).stream())
                .allMatch(field -> field.startsWith(" ") || field.isEmpty())
            && head.records().stream()
                .flatMap(record -> record.subList(1, record.size()).stream())
                .anyMatch(field -> field.startsWith(" "));
    if (!spaced) {
      return head;
    }
    CsvDialect found = head.dialect();
    return CsvHead.of(
        text,
        new CsvDialect(
            found.delimiter(),
            found.quote(),
            found.escape(),
            found.nullTexts(),
            found.comment(),
            true),
        skipped,
        whole);
  }

  /** How many records at the top are titles: none unless names of columns follow them. */
  private static int title(CsvHead head) {
    int title = 0;
    while (title < head.records().size() && head.width() > 1 && isTitle(head, title)) {
      title++;
    }
    return title > 0 && title < head.records().size() && namesColumns(head, title) ? title : 0;
  }

  /**
   * Whether a record stands above the table: it has fewer fields, or most of them are empty. The
   * second may be a row with many NULLs, so that columns of numbers or dates have to tell.
   */
  private static boolean isTitle(CsvHead head, int index) {
    List<String> record = head.records().get(index);
    int width = head.width();
    long filled = record.stream().filter(field -> !field.isBlank()).count();
    return record.size() < width
        || (width > 2 && filled * 2 <= width && hasTypedColumn(head, index + 1));
  }

  /** Whether in the last records behind one some column has numbers, dates or truth alone. */
  private static boolean hasTypedColumn(CsvHead head, int index) {
    List<List<String>> records = head.records();
    int from = Math.max(index, records.size() - Math.max(1, records.size() / 3));
    for (int column = 0; column < head.width(); column++) {
      TypeGuess guess = new TypeGuess();
      for (List<String> record : records.subList(from, records.size())) {
        guess.add(column < record.size() ? record.get(column) : "");
      }
      if (!guess.isEmpty() && guess.kind() != TypeGuess.Kind.TEXT) {
        return true;
      }
    }
    return false;
  }

  /**
   * Whether a record names the columns: its fields are different texts, or years above what are
   * none. Where all columns hold texts nothing tells names apart, and files have them as a rule.
   */
  private static boolean namesColumns(CsvHead head, int index) {
    if (index >= head.records().size()) {
      return false;
    }
    List<String> first = head.records().get(index);
    Set<String> names = new HashSet<>();
    int unnamed = 0;
    int years = 0;
    for (int i = 0; i < first.size(); i++) {
      String field = first.get(i).strip();
      TypeGuess guess = new TypeGuess();
      guess.add(field);
      boolean year = YEAR.matcher(field).matches() && !hasYears(head, index + 1, i);
      if (field.isEmpty()) {
        unnamed++;
      } else if (!(guess.kind() == TypeGuess.Kind.TEXT || year)
          || !names.add(field.toLowerCase(Locale.ROOT))) {
        return false;
      }
      years += year ? 1 : 0;
    }
    return 2 * unnamed <= first.size() && years < Math.max(1, first.size());
  }

  private static boolean hasYears(CsvHead head, int from, int column) {
    List<List<String>> records = head.records();
    return from >= records.size()
        || records.subList(from, records.size()).stream()
            .filter(record -> record.size() > column)
            .allMatch(record -> YEAR.matcher(record.get(column).strip()).matches());
  }
}
