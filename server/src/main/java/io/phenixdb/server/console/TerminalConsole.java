package io.phenixdb.server.console;

import io.phenixdb.parser.text.SecretMasking;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.UserInterruptException;
import org.jline.reader.impl.history.DefaultHistory;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import org.jspecify.annotations.Nullable;

/** The console at a terminal: line editing, history, completion, Ctrl-C. Confined to a thread. */
final class TerminalConsole {
  /** Rows that are shown of a result unless the user wants more. */
  private static final int ROWS = 1_000;

  private final Connection connection;
  private final OutputFormat format;
  private final @Nullable Path history;

  /** A console that keeps its history in a file, unless that is null. */
  TerminalConsole(Connection connection, OutputFormat format, @Nullable Path history) {
    this.connection = connection;
    this.format = format;
    this.history = history;
  }

  /** Reads and runs statements until the user leaves. */
  void run() throws IOException, SQLException {
    try (Terminal terminal =
        TerminalBuilder.builder()
            .system(true)
            .dumb(true)
            .encoding(StandardCharsets.UTF_8)
            .build()) {
      try (ProgressLine progress = new ProgressLine(terminal)) {
        PrintWriter out = new PrintWriter(progress);
        Console console = new Console(connection, out, out, format, true);
        console.setRowLimit(ROWS);
        progress.follow(console);
        read(terminal, console);
      }
    }
  }

  private void read(Terminal terminal, Console console) throws SQLException {
    SqlCompletion completion = new SqlCompletion(connection, console.commandNames().toList());
    LineReaderBuilder builder =
        LineReaderBuilder.builder()
            .terminal(terminal)
            .appName("phenix")
            .parser(new StatementParser())
            .completer(completion)
            .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true)
            .option(LineReader.Option.CASE_INSENSITIVE, true)
            .variable(LineReader.SECONDARY_PROMPT_PATTERN, "     -> ")
            .variable(LineReader.HISTORY_SIZE, 10_000);
    if (history != null) {
      builder.history(new HistoryWithoutSecrets()).variable(LineReader.HISTORY_FILE, history);
    }
    LineReader reader = builder.build();
    terminal
        .writer()
        .println(
            "PhenixDB "
                + connection.getMetaData().getDriverVersion()
                + "; help shows commands, statements end with ;");
    loop(terminal, reader, console, completion);
  }

  /**
   * An entry with a secret stays in memory. A masked one would set a wrong password if recalled.
   */
  private static final class HistoryWithoutSecrets extends DefaultHistory {
    @Override
    public boolean isPersistable(Entry entry) {
      return Stream.concat(
              Stream.of(entry.line()),
              statements(entry.line()).stream().map(ScriptReader.Statement::text))
          .allMatch(text -> SecretMasking.of(text).equals(text));
    }
  }

  private void loop(
      Terminal terminal, LineReader reader, Console console, SqlCompletion completion) {
    while (!console.isQuit()) {
      String text;
      try {
        text = reader.readLine("phenix> ");
      } catch (UserInterruptException e) {
        // Ctrl-C at the prompt drops the line that was begun.
        continue;
      } catch (EndOfFileException e) {
        return;
      }
      Terminal.SignalHandler before =
          terminal.handle(Terminal.Signal.INT, signal -> console.cancel());
      try {
        console.setSize(known(terminal.getWidth()), known(terminal.getHeight()));
        for (ScriptReader.Statement statement : statements(text)) {
          boolean succeeded = console.run(statement, "");
          completion.afterStatement(statement.text());
          if (!succeeded || console.isQuit()) {
            break;
          }
        }
      } finally {
        terminal.handle(Terminal.Signal.INT, before);
      }
    }
  }

  /** A size of the terminal, which some do not tell. */
  private static int known(int size) {
    return size > 0 ? size : Integer.MAX_VALUE;
  }

  private static List<ScriptReader.Statement> statements(String text) {
    ScriptReader script = new ScriptReader();
    List<ScriptReader.Statement> statements = new ArrayList<>();
    text.lines().forEach(line -> statements.addAll(script.feed(line)));
    return statements;
  }
}
