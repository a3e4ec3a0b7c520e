package io.phenixdb.server.console;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * {@code ./phenix sql}: the SQL console. With {@code -e} or {@code -f} it runs statements and ends
 * with exit code 1 at the first that fails; otherwise it reads from the terminal.
 */
@Command(
    name = "sql",
    mixinStandardHelpOptions = true,
    description = "Runs SQL on a database, from the terminal, a text or a file.")
public final class ConsoleCommand implements Callable<Integer> {
  private final InputStream in;
  private final Supplier<@Nullable Path> history;

  @Spec private CommandSpec spec;

  @Parameters(
      arity = "0..1",
      defaultValue = "mem:",
      paramLabel = "PATH|URL",
      description =
          "a directory, mem:, mem:NAME, //host:port or a jdbc:phenix: URL"
              + " (default: ${DEFAULT-VALUE})")
  private String target = "mem:";

  @Option(
      names = {"-e", "--execute"},
      paramLabel = "SQL",
      description = "statements to run")
  private List<String> texts = new ArrayList<>();

  @Option(
      names = {"-f", "--file"},
      paramLabel = "FILE",
      description = "script to run, - for standard input")
  private List<String> files = new ArrayList<>();

  @Option(
      names = "--format",
      defaultValue = "table",
      description = "table, vertical, csv, json or markdown (default: ${DEFAULT-VALUE})")
  private String format = "table";

  @Option(names = "--timing", description = "show how long statements take")
  private boolean timing;

  @Option(
      names = "--continue",
      description = "go on after an error in a script; the exit code is 1 all the same")
  private boolean goOn;

  @Option(
      names = {"-u", "--user"},
      description = "name of the user")
  private @Nullable String user;

  @Option(
      names = "--encryption-key",
      paramLabel = "FILE",
      description =
          "file of the master keys that a database in a directory is encrypted with; not needed"
              + " again while it stays where it is")
  private @Nullable String encryptionKey;

  private ConsoleCommand(InputStream in, Supplier<@Nullable Path> history) {
    this.history = history;
    this.in = in;
    this.spec = CommandSpec.create();
  }

  /**
   * Runs the command line; returns the exit code: 0, 1 for an SQL error, 2 for wrong usage.
   *
   * @param history prepares the file for the history of a terminal, or returns null for none
   */
  public static int run(Supplier<@Nullable Path> history, String... arguments) {
    return new CommandLine(new ConsoleCommand(System.in, history)).execute(arguments);
  }

  /** Runs the command line with other streams. */
  public static int run(InputStream in, PrintWriter out, PrintWriter err, List<String> arguments) {
    return new CommandLine(new ConsoleCommand(in, () -> null))
        .setOut(out)
        .setErr(err)
        .execute(arguments.toArray(String[]::new));
  }

  @Override
  public Integer call() {
    PrintWriter out = spec.commandLine().getOut();
    PrintWriter err = spec.commandLine().getErr();
    OutputFormat outputFormat = OutputFormat.named(format).orElse(null);
    if (outputFormat == null) {
      err.println(
          "phenix: '" + format + "' is no output format; there are " + OutputFormat.names());
      return 2;
    }
    Properties properties = new Properties();
    // The console splits its input into statements itself.
    properties.setProperty("allowMultiQueries", "false");
    properties.setProperty("productName", "PhenixDB");
    if (user != null) {
      properties.setProperty("user", user);
    }
    if (encryptionKey != null) {
      properties.setProperty("encryptionKey", encryptionKey);
    }
    try (Connection connection = DriverManager.getConnection(url(), properties)) {
      if (texts.isEmpty() && files.isEmpty()) {
        return interactive(connection, outputFormat, out, err);
      }
      Console console = new Console(connection, out, err, outputFormat, timing);
      return runAll(console, err) ? 0 : 1;
    } catch (SQLException e) {
      ErrorReport.print(err, e, "", "", 1);
      return 1;
    } catch (IOException e) {
      err.println("phenix: " + e.getMessage());
      return 1;
    }
  }

  private String url() {
    return target.startsWith("jdbc:") ? target : "jdbc:phenix:" + target;
  }

  private int interactive(
      Connection connection, OutputFormat outputFormat, PrintWriter out, PrintWriter err)
      throws IOException, SQLException {
    if (in != System.in || System.console() == null) {
      Console console = new Console(connection, out, err, outputFormat, timing);
      ScriptRunner scripts = new ScriptRunner(console, err, true);
      boolean succeeded = scripts.runStream(in, "");
      return scripts.finish() && succeeded ? 0 : 1;
    }
    new TerminalConsole(connection, outputFormat, history.get()).run();
    return 0;
  }

  private boolean runAll(Console console, PrintWriter err) throws IOException {
    ScriptRunner scripts = new ScriptRunner(console, err, goOn);
    boolean succeeded = true;
    for (String text : texts) {
      succeeded &= scripts.runText(text);
      if (!succeeded && !goOn || console.isQuit()) {
        return succeeded;
      }
    }
    for (String file : files) {
      succeeded &= file.equals("-") ? scripts.runStream(in, "stdin") : scripts.runFile(file);
      if (!succeeded && !goOn || console.isQuit()) {
        return succeeded;
      }
    }
    return scripts.finish() && succeeded;
  }
}
