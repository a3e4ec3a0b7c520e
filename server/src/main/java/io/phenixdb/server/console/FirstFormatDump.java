package io.phenixdb.server.console;

import io.phenixdb.server.console.ScriptReader.Statement;
import org.jspecify.annotations.Nullable;

/**
 * Gives the statements of a dump without a format number the meaning that they had in release
 * 0.5.0. Used for one script.
 */
final class FirstFormatDump {
  /** The planner translates the definitions of a statement with this comment. */
  private static final String MARK = " /* phenixdb: standard */ ";

  private boolean standard = true;

  private boolean open;

  /** The statement that a comment line of a script stands for, or null. */
  @Nullable Statement of(String line) {
    boolean begins = line.startsWith("-- PhenixDB dump. Load it");
    if (!begins && !(open && line.startsWith("-- End of the dump."))) {
      return null;
    }
    open = begins;
    // A leading minus applies to all fields of the intervals in its rows.
    return new Statement(
        begins ? "SET intervalstyle = sql_standard" : "RESET intervalstyle",
        1,
        ScriptReader.Kind.SQL);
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
