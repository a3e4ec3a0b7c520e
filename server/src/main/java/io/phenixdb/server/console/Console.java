package io.phenixdb.server.console;

import io.phenixdb.jdbc.spi.CopyPart;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.sql.Types;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs statements on one connection and prints what they return, in the current format. The part
 * that terminal and scripts share. Confined to one thread, but for {@link #cancel} and {@link
 * #running}.
 */
final class Console {
  private static final int DATA_FETCH_ROWS = 10_000;

  private final Connection connection;
  private final PrintWriter out;
  private final PrintWriter err;
  private final ConsoleCommands commands = new ConsoleCommands(this);
  private final UserTransaction transaction;
  private OutputFormat format;
  private boolean timing;
  private int width = Integer.MAX_VALUE;
  private int height = Integer.MAX_VALUE;
  private int rowLimit;
  private boolean more;

  /** When the last row of a result had come: what follows is the reader's time. */
  private long lastRowNanos;

  /** The COPY whose rows a script is giving, and when it began. */
  private @Nullable CopyLoad load;

  private long loadStartNanos;

  /** Whether that COPY has failed, so that the rest of its rows is passed over. */
  private boolean loadFailed;

  private boolean quit;
  private volatile @Nullable Statement running;

  Console(
      Connection connection,
      PrintWriter out,
      PrintWriter err,
      OutputFormat format,
      boolean timing) {
    this.connection = connection;
    this.transaction = new UserTransaction(connection);
    this.out = out;
    this.err = err;
    this.format = format;
    this.timing = timing;
  }

  Connection connection() {
    return connection;
  }

  PrintWriter out() {
    return out;
  }

  OutputFormat format() {
    return format;
  }

  void setFormat(OutputFormat format) {
    this.format = format;
  }

  boolean timing() {
    return timing;
  }

  void setTiming(boolean timing) {
    this.timing = timing;
  }

  /** The terminal's size in characters; without one, nothing is cut and nothing scrolls. */
  void setSize(int columns, int lines) {
    width = columns;
    height = lines;
  }

  /** Rows that are shown of a result; 0 for all. */
  int rowLimit() {
    return rowLimit;
  }

  void setRowLimit(int rows) {
    rowLimit = rows;
  }

  /** Names of the commands, without what they begin with. */
  Stream<String> commandNames() {
    return commands.names();
  }

  /** Runs a script, up to its first error; returns whether all of it succeeded. */
  boolean runFile(String file) throws IOException {
    return new ScriptRunner(this, err, false).runFile(file);
  }

  /** Writes the whole database as a script. */
  void dump(String argument) throws SQLException {
    new DumpCommand(this, err).run(argument);
  }

  /** Whether statements run in a transaction of the user's. */
  boolean inTransaction() throws SQLException {
    return transaction.isOpen();
  }

  /** Whether the user has asked to leave. */
  boolean isQuit() {
    return quit;
  }

  void quit() {
    quit = true;
  }

  /** The statement that runs, or null; callable from any thread. */
  @Nullable Statement running() {
    return running;
  }

  /** Cancels the statement that runs, if any; callable from a signal's thread. */
  void cancel() {
    Statement statement = running;
    if (statement == null) {
      return;
    }
    try {
      statement.cancel();
    } catch (SQLException e) {
      err.println("cannot cancel: " + e.getMessage());
      err.flush();
    }
  }

  /**
   * Runs a statement or a command of the console.
   *
   * @param source name of the script for error messages, empty at a terminal
   * @return whether it succeeded
   */
  boolean run(ScriptReader.Statement statement, String source) {
    try {
      switch (statement.kind()) {
        case COMMAND -> commands.run(statement.text());
        case SQL -> {
          execute(statement.text());
          transaction.ran(statement.text());
        }
        case ROWS, LAST_ROWS -> {
          long rows = copyRows(statement);
          if (rows >= 0) {
            summary(outcome("COPY", rows), loadStartNanos);
          }
        }
      }
      return true;
    } catch (SQLException e) {
      ErrorReport.print(err, e, statement.text(), source, statement.line());
      return false;
    } finally {
      out.flush();
    }
  }

  private void execute(String sql) throws SQLException {
    long start = System.nanoTime();
    try (Statement statement = connection.createStatement()) {
      statement.setFetchSize(DATA_FETCH_ROWS);
      running = statement;
      boolean rows = statement.execute(sql);
      printWarnings(statement.getWarnings());
      if (rows) {
        try (ResultSet result = statement.getResultSet()) {
          if (isCopy(sql)) {
            printRecords(result, out);
            return;
          }
          long count = print(result);
          String shown = count == 1 ? "1 row" : count + " rows";
          long reading = System.nanoTime() - lastRowNanos;
          summary(more ? "the first " + shown + "; !limit 0 shows all" : shown, start + reading);
        }
      } else {
        summary(outcome(sql, statement.getLargeUpdateCount()), start);
      }
    } finally {
      running = null;
    }
  }

  /** Whether a statement with rows is a COPY TO STDOUT, whose rows are lines. */
  private static boolean isCopy(String sql) {
    return sql.stripLeading().regionMatches(true, 0, "COPY", 0, 4);
  }

  private static long printRecords(ResultSet records, PrintWriter target) throws SQLException {
    long count = 0;
    while (records.next() && !(count % 1024 == 0 && target.checkError())) {
      target.print(records.getString(1));
      target.print('\n');
      count++;
    }
    target.flush();
    return count;
  }

  /** Runs a COPY TO STDOUT and writes its records; returns their number. */
  long copyTo(String sql, PrintWriter target) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.setFetchSize(DATA_FETCH_ROWS);
      running = statement;
      try (ResultSet records = statement.executeQuery(sql)) {
        return printRecords(records, target);
      }
    } finally {
      running = null;
    }
  }

  /** Runs a COPY FROM STDIN with the bytes of a stream; returns how many rows it has loaded. */
  long copyFrom(String sql, InputStream rows) throws SQLException, IOException {
    try (CopyLoad copy = new CopyLoad(connection, sql)) {
      running = copy.statement();
      for (byte[] part = rows.readNBytes(CopyPart.BYTES);
          part.length > 0;
          part = rows.readNBytes(CopyPart.BYTES)) {
        copy.send(part);
      }
      return finish(copy);
    } finally {
      running = null;
    }
  }

  private long finish(CopyLoad copy) throws SQLException {
    long rows = copy.finish();
    printWarnings(copy.statement().getWarnings());
    return rows;
  }

  /** Sends a part of a script's COPY; returns the loaded rows after the last part, and else -1. */
  private long copyRows(ScriptReader.Statement part) throws SQLException {
    boolean last = part.kind() == ScriptReader.Kind.LAST_ROWS;
    if (loadFailed) {
      loadFailed = !last;
      return -1;
    }
    try {
      if (load == null) {
        loadStartNanos = System.nanoTime();
        load = new CopyLoad(connection, part.text());
        running = load.statement();
      }
      load.send(part.rows().getBytes(StandardCharsets.UTF_8));
      if (!last) {
        return -1;
      }
      long rows = finish(load);
      endLoad();
      return rows;
    } catch (SQLException e) {
      endLoad();
      loadFailed = !last;
      throw e;
    }
  }

  /** Closes the COPY of a script. It loads nothing unless its rows have ended. */
  void endLoad() {
    CopyLoad ending = load;
    load = null;
    loadFailed = false;
    running = null;
    try {
      if (ending != null) {
        ending.close();
      }
    } catch (SQLException e) {
      ErrorReport.print(err, e, "", "", 0);
    }
  }

  /** Runs a statement and prints nothing; returns how many rows it has loaded, once it is whole. */
  long runQuietly(ScriptReader.Statement statement) throws SQLException {
    String sql = statement.text();
    switch (statement.kind()) {
      case COMMAND -> commands.run(sql);
      case ROWS, LAST_ROWS -> {
        return Math.max(0, copyRows(statement));
      }
      case SQL -> {
        try (Statement run = connection.createStatement()) {
          running = run;
          boolean result = run.execute(sql);
          transaction.ran(sql);
          return result ? drain(run) : Math.max(0, run.getLargeUpdateCount());
        } finally {
          running = null;
        }
      }
    }
    return 0;
  }

  /** Says how many rows a command has loaded. */
  void copied(long rows) {
    summary(outcome("COPY", rows), System.nanoTime());
  }

  /** Reads a result to its end, for what computing it does, such as setval; it changes no rows. */
  private static long drain(Statement statement) throws SQLException {
    try (ResultSet result = statement.getResultSet()) {
      while (result.next()) {
        // nobody sees the rows
      }
    }
    return 0;
  }

  private static String outcome(String sql, long count) {
    String word = sql.strip().split("[\\s(;]", 2)[0].toUpperCase(Locale.ROOT);
    return switch (word) {
      case "INSERT", "UPDATE", "DELETE", "MERGE", "COPY" ->
          count == 1 ? "1 row changed" : count + " rows changed";
      default -> "done";
    };
  }

  private void summary(String text, long startNanos) {
    if (format.isData() && !timing) {
      return;
    }
    PrintWriter target = format.isData() ? err : out;
    String seconds =
        timing
            ? String.format(Locale.ROOT, " in %.3f s", (System.nanoTime() - startNanos) / 1e9)
            : "";
    if (format == OutputFormat.MARKDOWN) {
      target.println(); // a line behind a table would be a row of it
    }
    target.println(text + seconds);
    target.flush();
  }

  private void printWarnings(@Nullable SQLWarning first) {
    for (SQLWarning warning = first; warning != null; warning = warning.getNextWarning()) {
      err.println("warning: " + warning.getMessage());
    }
    err.flush();
  }

  /** Prints a result; returns its rows. */
  long print(ResultSet result) throws SQLException {
    ResultSetMetaData metadata = result.getMetaData();
    List<RowPrinter.Column> columns = new ArrayList<>();
    for (int i = 1; i <= metadata.getColumnCount(); i++) {
      columns.add(new RowPrinter.Column(metadata.getColumnLabel(i), kind(metadata, i)));
    }
    boolean[] arrays = new boolean[columns.size()];
    for (int i = 0; i < arrays.length; i++) {
      arrays[i] = format.isData() && metadata.getColumnType(i + 1) == Types.ARRAY;
    }
    if (height == Integer.MAX_VALUE || format.isData()) {
      return printRows(result, columns, arrays, out);
    }
    String pager = PagedOutput.command(System.getenv("PAGER"));
    try (PrintWriter paged = new PrintWriter(new PagedOutput(out, height - 1, pager))) {
      return printRows(result, columns, arrays, paged);
    }
  }

  private long printRows(
      ResultSet result, List<RowPrinter.Column> columns, boolean[] arrays, PrintWriter target)
      throws SQLException {
    RowPrinter printer = format.printer(target, width);
    printer.begin(columns);
    long count = 0;
    more = false;
    try {
      while (result.next()) {
        if (rowLimit > 0 && count == rowLimit) {
          more = true;
          break;
        }
        @Nullable String[] values = new @Nullable String[columns.size()];
        for (int i = 0; i < values.length; i++) {
          values[i] =
              arrays[i]
                  ? ArrayValues.text(result.getArray(i + 1))
                  : text(result, i + 1, columns.get(i));
        }
        printer.row(values);
        count++;
        if (count % 1024 == 0 && target.checkError()) {
          // The reader is gone, as with "| head": what is left interests nobody.
          break;
        }
      }
    } finally {
      lastRowNanos = System.nanoTime();
      printer.end();
    }
    return count;
  }

  private static @Nullable String text(ResultSet result, int index, RowPrinter.Column column)
      throws SQLException {
    return column.kind() == RowPrinter.Kind.BOOLEAN
        ? Objects.toString(result.getObject(index), null)
        : result.getString(index);
  }

  private static RowPrinter.Kind kind(ResultSetMetaData metadata, int column) throws SQLException {
    String typeName = metadata.getColumnTypeName(column);
    if (typeName.equals("json") || typeName.equals("jsonb")) {
      return RowPrinter.Kind.JSON;
    }
    if (typeName.equals("bool")) {
      return RowPrinter.Kind.BOOLEAN;
    }
    if (typeName.equals("money")) {
      return RowPrinter.Kind.TEXT;
    }
    if (typeName.equals("vector") || typeName.equals("halfvec")) {
      return RowPrinter.Kind.ARRAY;
    }
    return switch (metadata.getColumnType(column)) {
      case Types.ARRAY -> RowPrinter.Kind.ARRAY;
      case Types.TINYINT,
          Types.SMALLINT,
          Types.INTEGER,
          Types.BIGINT,
          Types.REAL,
          Types.FLOAT,
          Types.DOUBLE,
          Types.DECIMAL,
          Types.NUMERIC ->
          RowPrinter.Kind.NUMBER;

      default -> RowPrinter.Kind.TEXT;
    };
  }
}
