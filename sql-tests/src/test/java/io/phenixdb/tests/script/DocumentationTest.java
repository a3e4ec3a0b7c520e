package io.phenixdb.tests.script;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The SQL examples of the manual do what their pages say. All examples of a page run in order, if
 * any of them states a result.
 *
 * <p>A statement may span lines; it ends with a line that ends in a semicolon outside of dollar
 * quotes. A comment {@code -- =>} behind the semicolon or on the next line states its result:
 * columns separated by commas and rows by {@code |}, or {@code error} and an SQLSTATE.
 */
class DocumentationTest {
  private static final String RESULT = "-- => ";
  private static final Pattern FILE = Pattern.compile("```[a-z]+ data/(.+)");

  @TempDir private Path folder;

  static List<String> pages() throws IOException {
    List<String> pages = new ArrayList<>();
    for (Path page : Manual.pages()) {
      if (Files.readString(page).contains("; " + RESULT)
          || Files.readString(page).contains(";\n" + RESULT)) {
        pages.add(Manual.ROOT.relativize(page).toString());
      }
    }
    assertTrue(pages.size() >= 13, pages.toString());
    return pages.stream()
        .filter(page -> page.contains(System.getProperty("phenix.page", "")))
        .toList();
  }

  @ParameterizedTest
  @MethodSource("pages")
  void theExamplesOfAPageHaveTheResultsBehindThem(String page) throws Exception {
    run(page, Files.readAllLines(Manual.ROOT.resolve(page)));
  }

  static List<Path> furtherExamples() throws IOException {
    try (Stream<Path> files = Files.list(Path.of("src/test/resources/examples"))) {
      return files.sorted().toList();
    }
  }

  /** Examples in the same form, of which the manual shows only some. */
  @ParameterizedTest
  @MethodSource("furtherExamples")
  void furtherExamplesHaveTheResultsBehindThem(Path file) throws Exception {
    run(file.toString(), Files.readAllLines(file));
  }

  private void run(String page, List<String> lines) throws Exception {
    int examples = 0;
    boolean code = false;
    try (Databases database =
            Databases.open(Databases.Way.EMBEDDED, "docs-" + page.replace('/', '-'));
        Connection connection = database.connect()) {
      for (int i = 0; i < lines.size(); i++) {
        String line = lines.get(i);
        Matcher file = FILE.matcher(line);
        if (file.matches()) {
          i = writeFile(file.group(1), lines, i);
        } else if (line.startsWith("```")) {
          code = line.equals("```sql");
        } else if (code && !line.isBlank() && !line.startsWith("--")) {
          String place = page + ":" + (i + 1);
          int end = endOfStatement(lines, i, place);
          String example = String.join("\n", lines.subList(i, end + 1));
          check(connection, example.replace("'data/", "'" + folder + "/"), place);
          examples++;
          i = end;
        }
      }
    }
    assertTrue(examples > 5, page + " has " + examples + " examples");
  }

  /** The last line of the statement that begins at a line, with its result. */
  private static int endOfStatement(List<String> lines, int start, String place) {
    boolean quoted = false;
    for (int i = start; !lines.get(i).startsWith("```"); i++) {
      String line = lines.get(i);
      quoted ^= line.split("\\$\\$", -1).length % 2 == 0;
      if (!quoted && line.contains("; " + RESULT)) {
        return i;
      } else if (!quoted && line.endsWith(";")) {
        return lines.get(i + 1).startsWith(RESULT) ? i + 1 : i;
      }
    }
    throw new AssertionError(place + ": the statement does not end with a semicolon");
  }

  /** Writes a file that the page shows; returns where its text ends. */
  private int writeFile(String name, List<String> lines, int start) throws IOException {
    int end = start + 1;
    while (!lines.get(end).equals("```")) {
      end++;
    }
    Files.write(folder.resolve(name), lines.subList(start + 1, end));
    return end;
  }

  private static void check(Connection connection, String line, String place) throws Exception {
    int result = line.indexOf(RESULT);
    String sql = (result < 0 ? line : line.substring(0, result)).strip().replaceFirst(";$", "");
    Outcomes.Outcome outcome = Outcomes.run(connection, sql);
    String expected = result < 0 ? "" : line.substring(result + RESULT.length());
    if (expected.startsWith("error ")) {
      assertEquals(expected.substring("error ".length()), outcome.state(), place);
      return;
    }
    assertEquals("", outcome.state(), place + " " + outcome.message());
    if (result >= 0) {
      String found =
          outcome.rows().stream()
              .map(row -> row.replace("|", ", "))
              .collect(Collectors.joining(" | "));
      assertEquals(expected, found, place);
    }
  }
}
