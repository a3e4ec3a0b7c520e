package io.phenixdb.planner.catalog.file;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Every option of COPY and of the functions that read files, by its name here and by those that
 * PostgreSQL, DuckDB and others give it. Each format documents the values that it accepts.
 */
public enum FileOption {
  /** What kind of file it is. */
  FORMAT("format"),
  /** Whether the first record names the columns; {@code match} asks for the table's names. */
  HEADER("header"),
  /** What parts fields. */
  DELIMITER("delimiter", "delim", "sep", "delimiters"),
  /** What stands around fields. */
  QUOTE("quote"),
  /** What stands before a quote that belongs to a field. */
  ESCAPE("escape"),
  /** Texts that mean NULL. */
  NULL("null", "nullstr", "na_values"),
  /** The character set. */
  ENCODING("encoding", "charset"),
  /** Lines to pass over at the beginning. */
  SKIP("skip"),
  /** What a line begins with that is a comment. */
  COMMENT("comment"),
  /** All columns and their types: names and types by turns. */
  COLUMNS("columns"),
  /** The types of some columns: names and types by turns, or types in the order of the file. */
  TYPES("types", "dtypes", "column_types"),
  /** Names in the order of the file. */
  NAMES("names", "column_names"),
  /** How dates are written, as {@code %d/%m/%Y} or {@code DD/MM/YYYY}. */
  DATE_FORMAT("dateformat", "date_format"),
  /** How timestamps are written. */
  TIMESTAMP_FORMAT("timestampformat", "timestamp_format"),
  /** The point or comma before fractions. */
  DECIMAL_SEPARATOR("decimal_separator", "decimal"),
  /** What parts thousands. */
  THOUSANDS("thousands"),
  /** Whether all columns are texts. */
  ALL_VARCHAR("all_varchar"),
  /** How many rows the types are found from; -1 for all. */
  SAMPLE_SIZE("sample_size"),
  /** How the file is compressed. */
  COMPRESSION("compression"),
  /** Whether a column tells the file that a row comes from. */
  FILE_NAME("filename"),
  /** Whether folders named {@code key=value} give columns. */
  HIVE_PARTITIONING("hive_partitioning"),
  /** Whether files may lack columns that others have. */
  UNION_BY_NAME("union_by_name"),
  /** Whether records may lack fields at their end, which are NULL then. */
  NULL_PADDING("null_padding"),
  /** Whether records of nothing but delimiters are left out, or are rows of NULLs. */
  SKIP_EMPTY_ROWS("skip_empty_rows"),
  /** Whether records that do not fit are skipped. */
  ON_ERROR("on_error", "ignore_errors"),
  /** Columns in which a quoted text may mean NULL too. */
  FORCE_NULL("force_null"),
  /** Columns in which no text means NULL. */
  FORCE_NOT_NULL("force_not_null"),
  /** Columns whose values are always quoted. */
  FORCE_QUOTE("force_quote"),
  /** Whether texts that a spreadsheet would compute have an apostrophe before them in the file. */
  ESCAPE_FORMULAS("escape_formulas");

  private final List<String> names;

  FileOption(String... names) {
    this.names = List.of(names);
  }

  /** The name that messages and documentation use. */
  public String text() {
    return names.getFirst();
  }

  /** The option of a name in any case, or null. */
  public static @Nullable FileOption named(String name) {
    String lower = name.toLowerCase(Locale.ROOT);
    return Arrays.stream(values())
        .filter(option -> option.names.contains(lower))
        .findFirst()
        .orElse(null);
  }

  /** The names of options, for messages. */
  public static String list(Iterable<FileOption> options) {
    List<String> texts = new ArrayList<>();
    options.forEach(option -> texts.add(option.text()));
    return String.join(", ", texts);
  }
}
