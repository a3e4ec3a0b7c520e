package io.phenixdb.server.launch;

import io.phenixdb.server.demo.Demo;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Clock;
import java.time.ZoneId;
import java.util.List;

/** {@code demo [DIR] [--ask QUESTION]}: runs the demo, by default in the project's folder. */
final class DemoCommand {
  private DemoCommand() {}

  /** Without a terminal there is no console, whatever the JDK hands out for one. */
  @SuppressWarnings("SystemConsoleNull")
  static int run(List<String> given) {
    int ask = given.indexOf("--ask");
    List<String> arguments = ask < 0 ? given : given.subList(0, ask);
    if (arguments.size() > 1 || (ask >= 0 && given.size() != ask + 2)) {
      System.err.println("usage: ./phenix demo [DIR] [--ask QUESTION]");
      return 2;
    }
    Path directory = own();
    if (arguments.size() == 1) {
      directory = Path.of(arguments.getFirst()).toAbsolutePath();
      if (Files.exists(directory)) {
        System.err.println("phenix: " + directory + " exists already; name a folder that does not");
        return 2;
      }
    }
    boolean terminal = System.console() != null && System.console().isTerminal();
    try {
      Demo demo = new Demo(directory, System.out, terminal, Clock.system(ZoneId.systemDefault()));
      return ask < 0 ? demo.run() : demo.run(given.getLast());
    } catch (SQLException e) {
      System.out.flush();
      System.err.println("phenix: the demo failed: [" + e.getSQLState() + "] " + e.getMessage());
      return 1;
    }
  }

  /** A folder that nobody else uses, so that the next demo may replace what is in it. */
  private static Path own() {
    return Path.of(System.getProperty("phenix.root", ".")).resolve(".phenix/demo").toAbsolutePath();
  }
}
