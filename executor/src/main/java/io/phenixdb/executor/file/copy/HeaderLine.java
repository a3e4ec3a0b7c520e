package io.phenixdb.executor.file.copy;

import io.phenixdb.executor.file.text.CsvDialect;
import io.phenixdb.planner.catalog.file.FileOption;
import io.phenixdb.planner.catalog.file.FileOptions;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Reads the delimiter of a CSV file from a line that names the table's columns. Stateless. */
final class HeaderLine {
  /** Only this much of the beginning is looked at. */
  static final int MOST_CHARACTERS = 1 << 16;

  private static final int MOST_LINES = 20;
  private static final List<Character> DELIMITERS = List.of(',', ';', '\t', '|');

  private HeaderLine() {}

  /**
   * The dialect that the options give. Without the option DELIMITER, a first line {@code sep=;}
   * names the delimiter and is passed, or else the header shows it, with a blank after it or
   * without.
   *
   * @throws DatabaseException 22P04 if the option HEADER would take a title for the header
   */
  static CsvDialect dialect(BufferedReader text, Command.CopyFrom copy, String file)
      throws IOException {
    FileOptions options = copy.options();
    CsvDialect dialect = CsvDialect.of(options);
    boolean given = options.has(FileOption.DELIMITER);
    long skipped = options.number(FileOption.SKIP, 0);
    List<String> lines = firstLines(text);
    if (!given && skipped == 0 && !lines.isEmpty() && lines.getFirst().matches("sep=.")) {
      text.readLine();
      return dialect.withDelimiter(lines.getFirst().charAt("sep=".length()));
    }
    boolean first = true;
    for (int i = Math.clamp(skipped, 0, lines.size());
        i < lines.size() && (first || options.wantsHeader());
        i++) {
      String line = lines.get(i);
      if (line.isBlank() || line.charAt(0) == dialect.comment()) {
        continue;
      }
      for (char delimiter : given ? List.of(dialect.delimiter()) : DELIMITERS) {
        List<String> fields = List.of(line.split(Pattern.quote(String.valueOf(delimiter)), -1));
        if (!namesColumns(fields, copy.table())) {
          continue;
        }
        if (!first && !options.has(FileOption.SKIP)) {
          throw new DatabaseException(
              SqlState.BAD_COPY_FILE_FORMAT,
              "line %s of %s names the columns; set skip %s to leave out the lines above it"
                  .formatted(i + 1, file, i));
        }
        boolean spaced = fields.stream().skip(1).allMatch(field -> field.startsWith(" "));
        return given || !first
            ? dialect
            : dialect.withDelimiter(delimiter).withSkippedBlanks(spaced);
      }
      first = false;
    }
    return dialect;
  }

  private static List<String> firstLines(BufferedReader text) throws IOException {
    text.mark(MOST_CHARACTERS);
    char[] start = new char[MOST_CHARACTERS - 1];
    int count = Math.max(0, text.read(start, 0, start.length));
    text.reset();
    return new String(start, 0, count).lines().limit(MOST_LINES).toList();
  }

  private static boolean namesColumns(List<String> fields, TableDefinition table) {
    List<String> names =
        fields.stream().map(field -> field.strip().replaceAll("^\"|\"$", "")).toList();
    return names.size() > 1
        && Set.copyOf(names).size() == names.size()
        && names.stream()
            .allMatch(name ->
                table.columns().stream().anyMatch(column -> column.name().equalsIgnoreCase(name)));
  }
}
