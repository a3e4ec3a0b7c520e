package io.phenixdb.torture.schema;

import io.phenixdb.server.console.ConsoleCommand;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;

/** The database under test, which moves to a new folder with each restore and reload. */
final class Subject implements AutoCloseable {
  /** How rows show NULL. */
  static final String NULL = "<null>";

  /** An answer that differs from the model's. */
  static final class Mismatch extends RuntimeException {
    private static final long serialVersionUID = 1;

    Mismatch(String message) {
      super(message);
    }
  }

  private final Path work;
  private final List<String> history = new ArrayList<>();
  private int folders;
  private Path folder;
  private Connection connection;

  Subject(Path work) throws SQLException {
    this.work = work;
    this.folder = work.resolve("database");
    this.connection = connect(folder);
  }

  private static String url(Path folder) {
    return "jdbc:phenix:" + folder;
  }

  private static Connection connect(Path folder) throws SQLException {
    Connection opened = DriverManager.getConnection(url(folder));
    try (Statement statement = opened.createStatement()) {
      statement.execute("SET TIME ZONE 'UTC'");
    }
    return opened;
  }

  /** All that was done, as a script. */
  String history() {
    return String.join(";\n", history);
  }

  void run(String sql) throws SQLException {
    history.add(sql);
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  /** Runs a statement that must fail with a SQLSTATE and a message without internal names. */
  void refuse(String sql, String state) {
    try {
      run(sql);
    } catch (SQLException e) {
      if (!state.equals(e.getSQLState()) || String.valueOf(e.getMessage()).contains("$")) {
        throw new Mismatch("expected " + state + ", got " + e.getSQLState() + " " + e.getMessage());
      }
      return;
    }
    throw new Mismatch("expected " + state + ", but the statement succeeded");
  }

  List<String> rows(String query) throws SQLException {
    List<String> rows = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet result = statement.executeQuery(query)) {
      while (result.next()) {
        StringJoiner row = new StringJoiner("|");
        for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
          row.add(Objects.requireNonNullElse(result.getString(i), NULL));
        }
        rows.add(row.toString());
      }
    }
    return rows;
  }

  void require(String query, List<String> expected) throws SQLException {
    List<String> found = rows(query);
    if (!found.equals(expected)) {
      throw new Mismatch(query + "\nexpected " + expected + "\nfound    " + found);
    }
  }

  private void moveTo(Path other) throws SQLException {
    connection.close();
    folder = other;
    connection = connect(folder);
  }

  private Path newPath() {
    return work.resolve("copy" + ++folders);
  }

  void reopen() throws SQLException {
    history.add("-- reopen");
    moveTo(folder);
  }

  void backUpAndRestore() throws SQLException {
    Path backup = newPath();
    Path restored = newPath();
    run("BACKUP DATABASE TO '" + backup + "'");
    run("RESTORE DATABASE FROM '" + backup + "' TO '" + restored + "'");
    moveTo(restored);
  }

  void dumpAndReload() throws SQLException {
    history.add("-- dump and reload");
    List<String> definitions = rows("SELECT statement FROM sys.dump ORDER BY step");
    Path file = newPath();
    console(folder, "-e", ".dump > " + file);
    moveTo(newPath());
    console(folder, "-f", file.toString());
    require("SELECT statement FROM sys.dump ORDER BY step", definitions);
  }

  private static void console(Path database, String option, String value) {
    StringWriter err = new StringWriter();
    int exitCode =
        ConsoleCommand.run(
            InputStream.nullInputStream(),
            new PrintWriter(Writer.nullWriter()),
            new PrintWriter(err, true),
            List.of(url(database), option, value));
    if (exitCode != 0) {
      throw new Mismatch("the console failed: " + err);
    }
  }

  @Override
  public void close() throws SQLException {
    connection.close();
  }
}
