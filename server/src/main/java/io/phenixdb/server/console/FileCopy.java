package io.phenixdb.server.console;

import io.phenixdb.parser.text.PostgresEncoding;
import io.phenixdb.parser.text.TokenCursor;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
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
      Pattern.compile("(?:'(?<quoted>[^']+)'|(?<file>[^\\s';]+))(?<options>.*?);?");

  private static final Pattern ENCODING =
      Pattern.compile("(?i)\\bENCODING\\s*(?:=\\s*)?'?([\\w-]+)'?");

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
      // The records come as strings, so the console encodes them.
      Matcher encoding = ENCODING.matcher(file.group("options"));
      Charset charset = encoding.find() ? charset(encoding.group(1)) : StandardCharsets.UTF_8;
      return write(
          "COPY " + source + " TO STDOUT" + encoding.replaceFirst("ENCODING 'UTF8'"),
          name,
          charset);
    }
    String sql = "COPY " + source + " FROM STDIN" + file.group("options");
    if (name.equalsIgnoreCase("stdin")) {
      throw new SQLException("write COPY ... FROM STDIN; with the rows after it", "42601");
    }
    try (InputStream in = Files.newInputStream(Path.of(name))) {
      return console.copyFrom(sql, in);
    } catch (IOException e) {
      throw new SQLException("'" + name + "' cannot be read: " + e.getMessage(), "58030", e);
    }
  }

  private static Charset charset(String name) throws SQLException {
    if (PostgresEncoding.ofClient(name) instanceof PostgresEncoding encoding) {
      return encoding.charset();
    }
    throw new SQLException("'" + name + "' is no encoding that client_encoding takes", "22023");
  }

  private long write(String sql, String name, Charset charset) throws SQLException {
    Path path = Path.of(name);
    try (PrintWriter out = new PrintWriter(Files.newBufferedWriter(path, charset))) {
      long records = console.copyTo(sql, out);
      if (out.checkError()) {
        throw new SQLException(
            "'" + name + "' cannot be written as a whole in " + charset, "58030");
      }
      return records;
    } catch (IOException e) {
      throw new SQLException("'" + name + "' cannot be written: " + e.getMessage(), "58030", e);
    }
  }
}
