package io.phenixdb.executor.file.text;

import io.phenixdb.executor.file.RecordText;
import io.phenixdb.executor.value.codec.ValueText;
import io.phenixdb.planner.catalog.file.FileColumn;
import io.phenixdb.planner.catalog.file.FileOption;
import io.phenixdb.planner.catalog.file.FileOptions;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import java.time.ZoneId;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Rows as records of CSV. */
final class CsvText implements RecordText {
  /** The options that say something about a file that is written. */
  static final Set<FileOption> OPTIONS =
      EnumSet.of(
          FileOption.HEADER,
          FileOption.DELIMITER,
          FileOption.QUOTE,
          FileOption.ESCAPE,
          FileOption.NULL,
          FileOption.ENCODING,
          FileOption.COMPRESSION,
          FileOption.FORCE_QUOTE,
          FileOption.ESCAPE_FORMULAS);

  private final List<FileColumn> columns;
  private final CsvDialect dialect;
  private final boolean header;
  private final boolean[] quoted;
  private final boolean escapesFormulas;
  private final ZoneId zone;

  CsvText(List<FileColumn> columns, FileOptions options, ZoneId zone) {
    options.requireOnly(OPTIONS, "a CSV file that is written");
    this.columns = columns;
    this.dialect = CsvDialect.of(options);
    this.header = options.flag(FileOption.HEADER, false);
    this.escapesFormulas = options.flag(FileOption.ESCAPE_FORMULAS, false);
    this.zone = zone;
    options.requireColumns(FileOption.FORCE_QUOTE, columns.stream().map(FileColumn::name).toList());
    this.quoted = new boolean[columns.size()];
    for (int i = 0; i < quoted.length; i++) {
      quoted[i] = options.names(FileOption.FORCE_QUOTE, columns.get(i).name());
    }
  }

  @Override
  public String lineEnd() {
    return "\r\n";
  }

  @Override
  public @Nullable String header() {
    return header
        ? columns.stream()
            .map(column ->
                field(escapesFormulas ? Formulas.escaped(column.name()) : column.name(), false))
            .collect(Collectors.joining(String.valueOf(dialect.delimiter())))
        : null;
  }

  @Override
  public void append(Batch batch, int row, StringBuilder out) {
    for (int i = 0; i < batch.width(); i++) {
      if (i > 0) {
        out.append(dialect.delimiter());
      }
      ColumnVector column = batch.column(i);
      String text = ValueText.exact(column, row, zone);
      if (text == null) {
        out.append(dialect.nullTexts().getFirst());
      } else {
        boolean escaped = escapesFormulas && !isNumber(column.type(), text);
        out.append(field(escaped ? Formulas.escaped(text) : text, quoted[i]));
      }
    }
  }

  /** A spreadsheet takes -Infinity for a formula. */
  private static boolean isNumber(DataType type, String text) {
    return type.isNumeric() && Character.isDigit(text.charAt(text.length() - 1));
  }

  private String field(String text, boolean always) {
    if (!always && !needsQuotes(text)) {
      return text;
    }
    String quote = String.valueOf(dialect.quote());
    String escape = String.valueOf(dialect.escape());
    String escaped = escape.equals(quote) ? text : text.replace(escape, escape + escape);
    return quote + escaped.replace(quote, escape + quote) + quote;
  }

  private boolean needsQuotes(String text) {
    // Text that reads like NULL is quoted, so that it comes back as text.
    if (dialect.nullTexts().contains(text) || text.equals("\\.")) {
      return true;
    }
    for (int i = 0; i < text.length(); i++) {
      char character = text.charAt(i);
      if (character == dialect.delimiter()
          || character == dialect.quote()
          || CsvDialect.isLineEnd(character)
          // A spreadsheet may split at these, and find a formula behind one.
          || (escapesFormulas && (character == ';' || character == '\t'))) {
        return true;
      }
    }
    // Readers drop blanks and a byte order mark, and take what begins with # for a comment.
    return !text.isEmpty() && (" #\uFEFF".indexOf(text.charAt(0)) >= 0 || text.endsWith(" "));
  }
}
