package io.phenixdb.executor.file.text;

import io.phenixdb.planner.catalog.file.FileOption;
import io.phenixdb.planner.catalog.file.FileOptions;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How the records of a CSV file are written: RFC 4180 with a choice of characters. A character that
 * is {@link #NONE} does not occur.
 *
 * @param delimiter between fields
 * @param quote around fields that hold a delimiter, a quote or a line end
 * @param escape before a quote that belongs to the field; the quote itself for doubled quotes
 * @param nullTexts what fields without quotes hold for NULL
 * @param comment the prefix of comment lines
 * @param skipsBlanks whether blanks behind a delimiter belong to no field; with a blank as the
 *     delimiter several of them are one
 */
public record CsvDialect(
    char delimiter,
    char quote,
    char escape,
    List<String> nullTexts,
    char comment,
    boolean skipsBlanks) {
  /** No character at all. */
  public static final char NONE = '\uFFFF';

  /** Commas, double quotes, nothing for NULL. */
  public static final CsvDialect STANDARD = of(',');

  public CsvDialect {
    nullTexts = List.copyOf(nullTexts);
    if (delimiter == quote || isLineEnd(delimiter) || isLineEnd(quote) || isLineEnd(escape)) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT,
          "delimiter and quote of a CSV file must differ and be no line ends");
    }
    for (String text : nullTexts) {
      if (text.indexOf(delimiter) >= 0 || text.indexOf(quote) >= 0) {
        throw new DatabaseException(
            SqlState.INVALID_ARGUMENT,
            "the null text '" + text + "' must not hold the delimiter or the quote");
      }
    }
  }

  /** The standard with another delimiter. */
  public static CsvDialect of(char delimiter) {
    return new CsvDialect(delimiter, '"', '"', List.of(""), NONE, false);
  }

  /** The standard but for what options say. */
  public static CsvDialect of(FileOptions options) {
    char delimiter = or(options.character(FileOption.DELIMITER), ',');
    char quote =
        or(options.character(FileOption.QUOTE), options.has(FileOption.QUOTE) ? NONE : '"');
    return new CsvDialect(
        delimiter,
        quote,
        or(options.character(FileOption.ESCAPE), quote),
        options.has(FileOption.NULL) ? options.list(FileOption.NULL) : List.of(""),
        or(options.character(FileOption.COMMENT), NONE),
        false);
  }

  /** The same with another delimiter. */
  public CsvDialect withDelimiter(char other) {
    return other == delimiter
        ? this
        : new CsvDialect(other, quote, escape, nullTexts, comment, skipsBlanks);
  }

  /** This dialect, in which blanks after a delimiter are skipped or belong to the field. */
  public CsvDialect withSkippedBlanks(boolean skipped) {
    return new CsvDialect(delimiter, quote, escape, nullTexts, comment, skipped);
  }

  private static char or(@Nullable Character given, char otherwise) {
    return given == null ? otherwise : given;
  }

  static boolean isLineEnd(char character) {
    return character == '\n' || character == '\r';
  }
}
