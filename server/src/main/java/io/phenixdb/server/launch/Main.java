package io.phenixdb.server.launch;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.server.console.ConsoleCommand;
import io.phenixdb.server.demo.Rehearsal;
import io.phenixdb.server.http.ServerCommand;
import io.phenixdb.server.mcp.McpCommand;
import io.phenixdb.server.spi.ProductVersion;
import io.phenixdb.storage.runtime.file.PrivateFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/** The entry of the command line; its first argument names the command. */
public final class Main {
  private Main() {}

  /** Runs a command and exits with its code: 0 for success, 1 for a failure, 2 for wrong usage. */
  public static void main(String[] arguments) {
    Utf8Locale.ensure();
    quieten(arguments);
    System.exit(run(List.of(arguments)));
  }

  /** Only a server logs. In other commands, the log would be mixed with the results. */
  private static void quieten(String[] arguments) {
    if (arguments.length > 0 && !arguments[0].equals("server")) {
      Logger.getLogger("").setLevel(Level.WARNING);
    }
  }

  static int run(List<String> arguments) {
    String command = arguments.isEmpty() ? "" : arguments.getFirst();
    List<String> rest = arguments.isEmpty() ? arguments : arguments.subList(1, arguments.size());
    return switch (command) {
      case "demo" -> DemoCommand.run(rest);
      case "sql" -> ConsoleCommand.run(Main::history, rest.toArray(String[]::new));
      case "server" -> ServerCommand.run(EmbeddedDatabase::open, rest.toArray(String[]::new));
      case "check" -> CheckCommand.run(rest);
      case "cluster" -> ClusterCommand.run(rest);
      case "mcp" -> McpCommand.run(ProductVersion.current(), rest);
      case "restore" -> RestoreCommand.run(rest.toArray(String[]::new));
      case "rehearse" -> Rehearsal.run();
      case "version", "--version" -> {
        System.out.println("PhenixDB " + ProductVersion.current());
        yield 0;
      }
      default -> {
        System.err.println("phenix: unknown command '" + command + "': see ./phenix --help");
        yield 2;
      }
    };
  }

  /**
   * The file of the console's history, which only its owner can read; null if there can be none.
   */
  private static @Nullable Path history() {
    Path file = Path.of(System.getProperty("user.home"), ".phenix_history");
    try {
      PrivateFiles.restrict(PrivateFiles.createFile(file));
      return file;
    } catch (IOException e) {
      System.err.println("phenix: the history is not saved: " + e);
      return null;
    }
  }
}
