package io.phenixdb.server.launch;

import io.phenixdb.server.demo.ClusterDemo;
import io.phenixdb.server.demo.ShardsDemo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Clock;
import java.time.ZoneId;
import java.util.List;

/** {@code cluster demo [--shards]}: local nodes, of which one is killed. */
final class ClusterCommand {
  private ClusterCommand() {}

  /** Without a terminal there is no console, whatever the JDK hands out for one. */
  @SuppressWarnings("SystemConsoleNull")
  static int run(List<String> arguments) {
    boolean shards = arguments.equals(List.of("demo", "--shards"));
    if (!shards && !arguments.equals(List.of("demo"))) {
      System.err.println("usage: ./phenix cluster demo [--shards]");
      return 2;
    }
    boolean terminal = System.console() != null && System.console().isTerminal();
    try {
      Path folder = Files.createTempDirectory("phenix-cluster");
      Clock clock = Clock.system(ZoneId.systemDefault());
      int result =
          shards
              ? new ShardsDemo(folder, System.out, terminal, clock).run()
              : new ClusterDemo(folder, System.out, terminal, clock).run();
      System.out.println("The databases and logs of the nodes are in " + folder);
      return result;
    } catch (SQLException | IOException | IllegalStateException e) {
      System.out.flush();
      System.err.println("phenix: the demo failed: " + e.getMessage());
      return 1;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return 1;
    }
  }
}
