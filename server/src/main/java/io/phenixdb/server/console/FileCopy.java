package io.phenixdb.server.console;

import io.phenixdb.parser.text.TokenCursor;
import io.phenixdb.storage.runtime.file.TextInput;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * {@code \copy table {FROM | TO} 'file'}: COPY with a file of the machine on which the console
 * runs, where COPY itself has those of the server. Confined to the console's thread.
 */
final class FileCopy {
  /** What follows FROM or TO. As in psql, the file's name may be without quotes. */
  private static final Pattern FILE =
      Pattern.compile("(?:'(?<quoted>[^']+)'|(?<file>[^\\s';]+))(?<options>[^;]*);?");

  private final Console console;

  FileCopy(Console console) {
    this.console = console;
  }

  /** Runs the command with what stands behind its name; returns how many rows it has copied. */
  long run(String argument) throws SQLException {
    TokenCursor cursor = new TokenCursor(argument);
    String source = cursor.until("from", "to");
    String direction = cursor.takeAny("FROM", "TO");
    Matcher file = FILE.matcher(argument.substring(cursor.offset()));
    if (source.isEmpty() || direction == null || !file.matches()) {
      throw new SQLException(
          "write \\copy table FROM 'rows.csv' CSV HEADER, or \\copy (SELECT ...) TO 'rows.csv' CSV",
          "42601");
    }
    String name = file.group("quoted") == null ? file.group("file") : file.group("quoted");
    if (direction.equals("TO")) {
      return write("COPY " + source + " TO STDOUT" + file.group("options"), name);
    }
    String sql = "COPY " + source + " FROM STDIN" + file.group("options");
    CopyRows rows = CopyRows.of(sql, 1);
    if (rows == null || name.equalsIgnoreCase("stdin")) {
      throw new SQLException("write COPY ... FROM STDIN; with the rows after it", "42601");
    }
    try (InputStream in = Files.newInputStream(Path.of(name))) {
      return run(rows, new ScriptLines(new TextInput(in)));
    } catch (IOException e) {
      throw new SQLException("'" + name + "' cannot be read: " + e.getMessage(), "58030", e);
    }
  }

  private long write(String sql, String name) throws SQLException {
    Path path = Path.of(name);
    try (PrintWriter out = new PrintWriter(Files.newBufferedWriter(path))) {
      long records = console.copyTo(sql, out);
      if (out.checkError()) {
        throw new SQLException("'" + name + "' cannot be written as a whole", "58030");
      }
      return records;
    } catch (IOException e) {
      throw new SQLException("'" + name + "' cannot be written: " + e.getMessage(), "58030", e);
    }
  }

  private long run(CopyRows rows, ScriptLines lines) throws IOException, SQLException {
    int number = 0;
    while (!rows.ended()) {
      String line = lines.next();
      number++;
      String sql = rows.add(line == null ? "\\." : line, number);
      if (sql != null && rows.ended()) {
        return console.runQuietly(
            new ScriptReader.Statement(sql, number, ScriptReader.Kind.LAST_ROWS));
      } else if (sql != null) {
        console.runQuietly(new ScriptReader.Statement(sql, number, ScriptReader.Kind.ROWS));
      } else if (line == null) {
        throw new SQLException("the file ends inside a field that is never closed", "22P04");
      }
    }
    return 0;
  }
}
