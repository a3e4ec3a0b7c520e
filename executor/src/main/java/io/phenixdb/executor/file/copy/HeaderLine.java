package io.phenixdb.executor.file.copy;

import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Infers the delimiter of a CSV file from its first line. Stateless. */
final class HeaderLine {
  /** A longer line tells nothing. */
  static final int MOST_CHARACTERS = 1 << 16;

  private static final List<Character> DELIMITERS = List.of(';', '\t', '|');

  private HeaderLine() {}

  /**
   * The delimiter that a first line {@code sep=;} names, which is passed, or else the one with
   * which the line holds names of the table's columns alone.
   */
  static char delimiter(BufferedReader text, TableDefinition table, char usual) throws IOException {
    text.mark(MOST_CHARACTERS);
    char[] start = new char[MOST_CHARACTERS - 1];
    int count = Math.max(0, text.read(start, 0, start.length));
    String line = new String(start, 0, count).lines().findFirst().orElse("");
    text.reset();
    if (line.matches("sep=.")) {
      text.readLine();
      return line.charAt(line.length() - 1);
    }
    List<String> columns =
        table.columns().stream()
            .map(ColumnDefinition::name)
            .map(name -> name.toLowerCase(Locale.ROOT))
            .toList();
    for (char delimiter : DELIMITERS) {
      List<String> names =
          Stream.of(line.split("[" + delimiter + "]", -1))
              .map(name -> name.strip().replaceAll("^\"|\"$", "").toLowerCase(Locale.ROOT))
              .toList();
      if (names.size() > 1 && columns.containsAll(names)) {
        return delimiter;
      }
    }
    return usual;
  }
}
