package io.phenixdb.server.console;

import io.phenixdb.server.console.ScriptReader.Statement;
import java.util.List;
import java.util.stream.Stream;

/**
 * Gives the statements of a dump without a format number the meaning that they had in release
 * 0.5.0. Used for one script.
 */
final class FirstFormatDump {
  /** The planner translates the definitions of a statement with this comment. */
  private static final String MARK = " /* phenixdb: standard */ ";

  private boolean standard = true;

  private boolean open;

  /** The statements that a comment line of a script stands for. */
  List<Statement> of(String line) {
    boolean begins = line.startsWith("-- PhenixDB dump. Load it");
    if (!begins && !(open && line.startsWith("-- End of the dump."))) {
      return List.of();
    }
    open = begins;
    // A leading minus applies to all fields of the intervals in its rows.
    return Stream.of("intervalstyle = sql_standard", "check_function_bodies = off")
        .map(setting -> begins ? "SET " + setting : "RESET " + setting.replaceFirst(" .*", ""))
        .map(sql -> new Statement(sql, 1, ScriptReader.Kind.SQL))
        .toList();
  }

  /** A statement of the script, with the mark if it may store a definition of such a dump. */
  Statement marked(Statement statement) {
    String sql = statement.text();
    if (sql.startsWith("SET catalog_names = ")) {
      standard = sql.endsWith("standard");
    }
    return open && standard && (sql.startsWith("CREATE ") || sql.startsWith("ALTER "))
        ? new Statement(sql.replaceFirst(" ", MARK), statement.line(), statement.kind())
        : statement;
  }
}
