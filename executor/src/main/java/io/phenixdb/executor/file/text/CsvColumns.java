package io.phenixdb.executor.file.text;

import io.phenixdb.executor.file.ColumnNames;
import io.phenixdb.planner.catalog.file.FileColumn;
import io.phenixdb.planner.catalog.file.FileOption;
import io.phenixdb.planner.catalog.file.FileOptions;
import io.phenixdb.planner.catalog.file.FileRequest;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds names and types of the columns of CSV files: names from their headers, types from their
 * first rows, what options say before both. Confined to one request.
 */
final class CsvColumns {
  /** How much text is looked at for types, unless an option counts rows. */
  private static final long SAMPLE_CHARACTERS = 32L << 20;

  private static final long LEAST_CHARACTERS = 1L << 16;

  private final List<CsvPart> parts;
  private final FileRequest request;
  private final FileOptions options;
  private final Map<String, TypeGuess> guesses = new LinkedHashMap<>();

  /** For each file, the column of each field. */
  private final List<List<String>> names = new ArrayList<>();

  private long sampledCharacters;
  private long sampledRows;

  CsvColumns(List<CsvPart> parts, FileRequest request) {
    this.parts = List.copyOf(parts);
    this.request = request;
    this.options = request.options();
  }

  /** The files as one table. */
  CsvTable table() {
    for (CsvPart part : parts) {
      List<String> found = names(part);
      found.forEach(name -> guesses.computeIfAbsent(name, key -> newGuess()));
      names.add(found);
      if (!options.flag(FileOption.ALL_VARCHAR, false)) {
        sample(part, found);
      }
    }
    requireSameColumns();
    requireKnown();
    List<TextColumn> columns = new ArrayList<>();
    TextColumn.Nulls.requireKnown(options, guesses.keySet());
    int place = 0;
    for (Map.Entry<String, TypeGuess> column : guesses.entrySet()) {
      columns.add(column(column.getKey(), place++, column.getValue()));
    }
    long bytes = parts.stream().mapToLong(part -> part.file().contentBytes()).sum();
    double rows = sampledRows * Math.max(1.0, (double) bytes / Math.max(1, sampledCharacters));
    return new CsvTable(parts, names, columns, options, rows);
  }

  private TypeGuess newGuess() {
    ValueStyle said = ValueStyle.of(options);
    return new TypeGuess(
        options.has(FileOption.DECIMAL_SEPARATOR) || options.has(FileOption.THOUSANDS),
        Stream.of(said.dates(), said.timestamps())
            .filter(Objects::nonNull)
            .distinct()
            .map(StyledTimestamps::new)
            .toList());
  }

  private List<String> names(CsvPart part) {
    CsvLayout layout = part.layout();
    List<String> given =
        options.has(FileOption.COLUMNS)
            ? request.types().stream().map(FileColumn::name).toList()
            : options.list(FileOption.NAMES);
    List<String> written = layout.names() == null ? List.of() : layout.names();
    List<String> all = new ArrayList<>();
    for (int i = 0; i < Math.max(layout.width(), given.size()); i++) {
      all.add(i < given.size() ? given.get(i) : i < written.size() ? written.get(i) : "");
    }
    return ColumnNames.of(all);
  }

  /** Adds the fields of the first records to the guesses of their columns. */
  private void sample(CsvPart part, List<String> columns) {
    long rows = options.number(FileOption.SAMPLE_SIZE, 0);
    long most = Math.max(LEAST_CHARACTERS, SAMPLE_CHARACTERS / parts.size());
    List<TypeGuess> fields = columns.stream().map(guesses::get).toList();
    long characters = 0;
    long read = 0;

    try (CsvReader reader = part.open(options)) {
      while ((rows == 0 ? characters < most : rows < 0 || read < rows) && next(reader)) {
        TextRecord record = reader.record();

        for (int i = 0; i < record.size(); i++) {
          if (i < fields.size() && !reader.isNull(i)) {
            fields.get(i).add(record, i);
          }
          characters += record.length(i) + 1;
        }
        read++;
      }
    }
    sampledCharacters += characters;
    sampledRows += read;
  }

  /**
   * Goes to the next record that can be read; reading the table tells what is wrong with others.
   */
  private static boolean next(CsvReader reader) {
    while (true) {
      try {
        return reader.next();
      } catch (DatabaseException e) {
        if (!reader.isComplete()) {
          return false;
        }
      }
    }
  }

  private void requireSameColumns() {
    for (int i = 0; i < parts.size() && !options.flag(FileOption.UNION_BY_NAME, false); i++) {
      if (names.get(i).size() < guesses.size()) {
        List<String> missing = new ArrayList<>(guesses.keySet());
        missing.removeAll(names.get(i));
        throw new DatabaseException(
            SqlState.BAD_COPY_FILE_FORMAT,
            parts.get(i).file().name()
                + " has no column "
                + String.join(", ", missing)
                + ", which other files have; set union_by_name true to read NULL for it");
      }
    }
  }

  private TextColumn column(String name, int place, TypeGuess guess) {
    DataType given = given(name, place);
    ValueStyle said = ValueStyle.of(options);
    if (given != null || options.flag(FileOption.ALL_VARCHAR, false)) {
      return column(name, given == null ? DataType.VARCHAR : given, said, false);
    }
    char separator = separator(name, guess, said);
    TimestampStyle dates = said.dates() == null ? guess.order() : said.dates();
    TimestampStyle timestamps = said.timestamps() == null ? guess.order() : said.timestamps();
    ValueStyle style =
        new ValueStyle(separator, said.grouped() || guess.grouped(separator), dates, timestamps);
    TextColumn column = column(name, guess.type(separator), style, true);
    return said.dates() == null && said.timestamps() == null
        ? column.unclear(guess.unclearDate())
        : column;
  }

  private TextColumn column(String name, DataType type, ValueStyle style, boolean found) {
    return new TextColumn(
        name, TextColumn.NO_FIELD, type, style, TextColumn.Nulls.of(options, name), found, null);
  }

  private @Nullable DataType given(String name, int place) {
    for (int i = 0; i < request.types().size(); i++) {
      FileColumn column = request.types().get(i);
      if (column.name().isEmpty() ? i == place : column.name().equalsIgnoreCase(name)) {
        return column.type();
      }
    }
    return null;
  }

  /**
   * The decimal separator of a column, which its own values or an option give. Other columns never
   * decide it, but a decimal comma in one of them makes {@code 1.250} ambiguous.
   */
  private char separator(String name, TypeGuess guess, ValueStyle said) {
    if (guess.tellsComma() || guess.tellsPoint()) {
      return guess.tellsComma() ? ',' : '.';
    }
    String unclear = guess.unclearNumber();
    if (unclear == null
        || options.has(FileOption.DECIMAL_SEPARATOR)
        || options.has(FileOption.THOUSANDS)) {
      return said.decimalSeparator();
    }
    if (guess.hasOnlyPoints()
        && parts.stream().noneMatch(part -> part.layout().dialect().delimiter() == ';')
        && guesses.values().stream().noneMatch(TypeGuess::tellsComma)) {
      return '.';
    }
    throw new DatabaseException(
        SqlState.DATA_EXCEPTION,
        "column "
            + name
            + " has numbers like "
            + unclear
            + ", which may be a thousand times as much: set decimal_separator '.' or"
            + " decimal_separator ','");
  }

  /** A type for a column that no file has is most likely a wrong name. */
  private void requireKnown() {
    for (FileColumn column : request.types()) {
      String name = column.name().toLowerCase(Locale.ROOT);
      if (!name.isEmpty() && !guesses.containsKey(name)) {
        throw new DatabaseException(
            SqlState.UNDEFINED_COLUMN,
            "the file has no column " + name + "; it has " + String.join(", ", guesses.keySet()));
      }
    }
  }
}
