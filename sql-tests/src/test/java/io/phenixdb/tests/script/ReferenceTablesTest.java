package io.phenixdb.tests.script;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.planner.catalog.builtin.Declaration;
import io.phenixdb.planner.catalog.builtin.Parameters;
import io.phenixdb.planner.catalog.builtin.ResultType;
import io.phenixdb.planner.catalog.builtin.ScalarFunction;
import io.phenixdb.planner.catalog.system.SystemTable;
import io.phenixdb.planner.catalog.system.SystemTableDefinitions;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The tables of the reference agree with the code. A failure shows the rows that are right. */
class ReferenceTablesTest {
  private static final Pattern CODE = Pattern.compile("`([^`(]+)([^`]*)`");

  /**
   * The rows of a page's tables that begin with names in code font, by name. A row with several
   * names counts once for each, and a name without arguments has those of the name before it.
   */
  private static Map<String, List<String>> rows(String page) throws IOException {
    Map<String, List<String>> rows = new TreeMap<>();
    for (String line : Manual.prose(Manual.ROOT.resolve("reference").resolve(page))) {
      if (line.startsWith("| `")) {
        List<String> cells =
            Stream.of(line.substring(1).split("(?<!\\\\)\\|")).map(String::strip).toList();
        Matcher code = CODE.matcher(cells.getFirst());
        String arguments = "";
        while (code.find()) {
          arguments = code.group(2).isEmpty() ? arguments : code.group(2);
          List<String> row = new ArrayList<>(cells);
          row.set(0, '`' + code.group(1) + arguments + '`');
          rows.put(code.group(1), row);
        }
      }
    }
    return rows;
  }

  private static List<List<String>> query(String sql) throws Exception {
    try (Databases database = Databases.open(Databases.Way.REMOTE, "reference");
        Connection connection = database.connect();
        Statement statement = connection.createStatement();
        ResultSet result = statement.executeQuery(sql)) {
      List<List<String>> rows = new ArrayList<>();
      while (result.next()) {
        rows.add(List.of(result.getString(1), String.valueOf(result.getString(2))));
      }
      return rows;
    }
  }

  @Test
  void everySystemTableIsListedWithItsColumns() throws IOException {
    Map<String, String> expected = new TreeMap<>();
    for (SystemTable table : SystemTableDefinitions.all()) {
      if (table.schema().equals("sys")) {
        expected.put(
            "sys." + table.name(),
            table.visibleColumns().stream()
                .map(column -> '`' + column.name() + "` " + column.type())
                .collect(Collectors.joining(", ")));
      }
    }
    Map<String, List<String>> listed = rows("system-tables.md");
    assertEquals(expected.keySet(), listed.keySet());
    expected.forEach((name, columns) -> assertEquals(columns, listed.get(name).getLast(), name));
  }

  /** A default that depends on the machine is described in words, not in code font. */
  @Test
  void everySettingIsListedWithItsDefault() throws Exception {
    Map<String, List<String>> listed = rows("settings.md");
    Map<String, String> defaults = new TreeMap<>();
    query("SELECT name, default_setting FROM sys.settings")
        .forEach(row -> defaults.put(row.get(0), row.get(1)));
    Set<String> missing = new TreeSet<>(defaults.keySet());
    missing.removeAll(listed.keySet());
    assertEquals(Set.of(), missing);
    defaults.forEach((name, value) -> {
      String written = listed.get(name).get(1);
      if (written.startsWith("`")) {
        assertEquals('`' + value + '`', written, name);
      }
    });
  }

  @Test
  void everyFunctionIsListedWithItsSignature() throws Exception {
    Map<String, List<String>> listed = rows("function-signatures.md");
    Set<String> missing = new TreeSet<>();
    query("SELECT function_name, function_kind FROM sys.functions")
        .forEach(row -> missing.add(row.getFirst()));
    missing.removeAll(listed.keySet());
    String extended =
        String.join(
            "\n", Manual.prose(Manual.ROOT.resolve("reference").resolve("extended-types.md")));
    missing.removeIf(
        name -> extended.contains('`' + name + '`') || extended.contains('`' + name + '('));
    assertEquals(Set.of(), missing);
    List<String> wrong = new ArrayList<>();
    for (ScalarFunction function : ScalarFunction.all()) {
      Declaration declaration = function.declaration();
      /* A function with several signatures is described in words. */
      for (String written :
          declaration.variants().size() == 1 ? declaration.written() : List.<String>of()) {
        String name = written.toLowerCase(Locale.ROOT);
        Declaration.Variant variant = declaration.variants().getFirst();
        List<String> row = listed.get(name);
        String result = row.get(1).replaceFirst(" \\*\\((stable|volatile)\\)\\*$", "");
        List<String> cells =
            List.of(
                '`' + name + variant.parameters() + '`',
                variant.result() instanceof ResultType.Fixed fixed
                    ? Parameters.nameOf(fixed.type())
                    : result);
        if (!List.of(row.getFirst(), result).equals(cells)) {
          wrong.add(String.join(" | ", cells));
        }
      }
    }
    assertEquals("", String.join("\n", wrong));
  }
}
