package io.phenixdb.server.mcp;

import io.phenixdb.executor.session.token.SignedTokens;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code ./phenix mcp}: serves one assistant until it closes standard input. */
@Command(
    name = "mcp",
    mixinStandardHelpOptions = true,
    description = {
      "Gives an assistant a database to read, by the Model Context Protocol over standard input and"
          + " output.",
      "The password of --user comes from the environment variable PHENIX_PASSWORD."
    })
public final class McpCommand implements Callable<Integer> {
  private final InputStream in;
  private final OutputStream out;
  private final String version;

  @Spec private CommandSpec spec;

  @Parameters(
      paramLabel = "PATH|URL",
      description = "a directory with a database, //host:port or a jdbc:phenix: URL")
  private String target = "";

  @Option(
      names = {"-u", "--user"},
      description = "whose privileges the assistant has")
  private @Nullable String user;

  @Option(
      names = "--notes",
      description = "let the assistant keep notes, in the table assistant_note")
  private boolean notes;

  @Option(
      names = "--rows",
      defaultValue = "200",
      description = "most rows of an answer (default: ${DEFAULT-VALUE})")
  private int rows;

  @Option(
      names = "--timeout",
      defaultValue = "30",
      paramLabel = "SECONDS",
      description = "time for a statement (default: ${DEFAULT-VALUE})")
  private int timeoutSeconds;

  McpCommand(InputStream in, OutputStream out, String version) {
    this.in = in;
    this.out = out;
    this.version = version;
    this.spec = CommandSpec.create();
  }

  /**
   * Runs the command line.
   *
   * @param version the product version that is reported to clients
   * @return the exit code: 0, 1 without the database, 2 for wrong usage
   */
  public static int run(String version, List<String> arguments) {
    return new CommandLine(new McpCommand(System.in, System.out, version))
        .execute(arguments.toArray(String[]::new));
  }

  @Override
  public Integer call() {
    PrintWriter err = spec.commandLine().getErr();
    if (rows < 1 || timeoutSeconds < 1) {
      err.println("phenix: --rows and --timeout must be at least 1");
      return 2;
    }
    Properties properties = new Properties();
    properties.setProperty("create", "false");
    // Any number of processes may read a directory, one alone may write.
    properties.setProperty("readOnly", Boolean.toString(!notes));
    if (user != null) {
      properties.setProperty("user", user);
    }
    if (System.getenv("PHENIX_PASSWORD") instanceof String password
        && (user != null || SignedTokens.isJwt(password))) {
      properties.setProperty("password", password);
    }
    String url = target.startsWith("jdbc:") ? target : "jdbc:phenix:" + target;
    Reading reading = new Reading(url, properties, rows, timeoutSeconds);
    // A database in a directory is open as long as somebody is connected.
    try (Connection open = reading.connect()) {
      Notes kept = notes ? Notes.in(open, reading) : null;
      Protocol protocol = new Protocol(version, new Tools(reading, kept).all());
      new LineTransport(protocol, reading::cancel, out).serve(in);
      return 0;
    } catch (SQLException | IOException e) {
      err.println("phenix: " + e.getMessage());
      return 1;
    }
  }
}
