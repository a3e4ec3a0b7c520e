package io.phenixdb.server.console;

import io.phenixdb.parser.text.TokenCursor;
import java.io.PrintWriter;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Loads what pg_dump has written. Tables, rows and keys have to come in whole; what there is no
 * equal for, such as functions, is left out and named at the end. Foreign keys come last, since the
 * tables of a dump may refer to each other. Confined to one thread.
 */
final class DumpLoader {
  private record Postponed(ScriptReader.Statement statement, String source) {}

  private final Console console;
  private final PrintWriter err;

  private final List<Postponed> foreignKeys = new ArrayList<>();
  private final Map<String, List<String>> changes = new LinkedHashMap<>();
  private final Map<String, List<String>> leftOut = new LinkedHashMap<>();
  private int tables;
  private long rows;

  DumpLoader(Console console, PrintWriter err) {
    this.console = console;
    this.err = err;
  }

  /** Whether a line of a script says that pg_dump wrote it. */
  static boolean isMark(String line) {
    return line.startsWith("--") && line.contains("PostgreSQL database dump");
  }

  /** Runs a statement; false when rows are missing without it. */
  boolean run(ScriptReader.Statement statement, String source) {
    DumpStatement what = DumpStatement.of(statement.text());
    if (isGiven(what, statement.text())) {
      return true;
    }
    if (what.is("ALTER", "TABLE") && what.rest(statement.text()).skipPast("FOREIGN", "KEY")) {
      foreignKeys.add(new Postponed(statement, source));
      return true;
    }
    return load(statement, source);
  }

  /** The default schema exists, strings are always standard, and indexes attach themselves. */
  private static boolean isGiven(DumpStatement what, String sql) {
    return (what.kind().endsWith("SCHEMA")
            && what.name().equals("public")
            && !Set.of("GRANT", "REVOKE").contains(what.verb()))
        || (what.is("SET", "") && what.name().equals("standard_conforming_strings"))
        || (what.is("ALTER", "INDEX") && what.rest(sql).sees("ATTACH", "PARTITION"));
  }

  private boolean load(ScriptReader.Statement statement, String source) {
    DumpStatement what = DumpStatement.of(statement.text());
    String sql = statement.text();
    try {
      long changed = console.runQuietly(statement);
      rows += Set.of("COPY", "INSERT").contains(what.verb()) ? changed : 0;
      tables += what.is("CREATE", "TABLE") ? 1 : 0;
      return true;
    } catch (SQLException e) {
      if (what.holdsRows(sql)
          || what.guardsRows(sql)
          || (what.is("ALTER", "TABLE") && what.rest(sql).sees("ATTACH", "PARTITION"))) {
        ErrorReport.print(err, e, sql, source, statement.line());
        return false;
      }
      // An owner or a comment of what has been left out is not worth a word.
      boolean rights =
          Set.of("GRANT", "REVOKE").contains(what.verb())
              || new TokenCursor(sql).sees("ALTER", "DEFAULT", "PRIVILEGES")
              || what.rest(sql).skipPast("OWNER", "TO");
      if (!rights) {
        note(
            leftOut, reason(e), (what.kind() + " " + what.name()).strip().toLowerCase(Locale.ROOT));
      } else if (!"0A000".equals(e.getSQLState())) {
        note(leftOut, reason(e), "owners and rights");
      }
      return true;
    }
  }

  private static void note(Map<String, List<String>> notes, String reason, String name) {
    notes.computeIfAbsent(reason, unused -> new ArrayList<>()).add(name);
  }

  /** The first sentence, without the place in the text and the name at its end. */
  private static String reason(SQLException failure) {
    return String.valueOf(failure.getMessage())
        .lines()
        .findFirst()
        .orElse("")
        .replaceFirst(" \\(line \\d+, column \\d+\\)", "")
        .replaceFirst("(is not supported): .*", "$1");
  }

  /** Adds the foreign keys and says what was loaded; false when one of them does not hold. */
  boolean finish() {
    boolean succeeded = true;
    for (Postponed key : foreignKeys) {
      succeeded &= load(key.statement(), key.source());
    }
    PrintWriter out = console.format().isData() ? err : console.out();
    out.println("loaded: " + tables + (tables == 1 ? " table, " : " tables, ") + rows + " rows");
    print(out, "changed", changes);
    print(out, "left out", leftOut);
    out.flush();
    return succeeded;
  }

  private static void print(PrintWriter out, String title, Map<String, List<String>> notes) {
    notes.forEach((reason, names) -> out.println(title + ": " + reason + ": " + counted(names)));
  }

  /** Names with how often they come, in their order. */
  private static String counted(List<String> names) {
    Map<String, Long> counts =
        names.stream()
            .collect(
                Collectors.groupingBy(name -> name, LinkedHashMap::new, Collectors.counting()));
    return counts.entrySet().stream()
        .map(entry -> entry.getKey() + (entry.getValue() == 1 ? "" : " (" + entry.getValue() + ")"))
        .collect(Collectors.joining(", "));
  }
}
