package io.phenixdb.benchmarks.remote;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One run of PostgreSQL's program pgbench.
 *
 * @param output what it has printed
 */
record Pgbench(String output) {
  private static final Pattern RATE = Pattern.compile("(?m)^tps = ([0-9.]+)");
  private static final Pattern TRANSACTIONS =
      Pattern.compile("(?m)^number of transactions actually processed: ([0-9]+)");

  static boolean isInstalled() {
    return PostgresServer.program("pgbench") != null;
  }

  /** Runs it against a server, and fails if one of its clients does. */
  static Pgbench run(DatabaseServer server, List<String> options)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(PostgresServer.program("pgbench")));
    command.addAll(List.of("-h", "127.0.0.1", "-p", Integer.toString(server.port())));
    command.addAll(List.of("-U", "postgres"));
    command.addAll(options);
    command.add(server.database());
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.waitFor() != 0) {
      throw new IOException("pgbench failed: " + output);
    }
    return new Pgbench(output);
  }

  double transactionsPerSecond() throws IOException {
    return Double.parseDouble(find(RATE));
  }

  long transactions() throws IOException {
    return Long.parseLong(find(TRANSACTIONS));
  }

  private String find(Pattern figure) throws IOException {
    Matcher found = figure.matcher(output);
    if (!found.find()) {
      throw new IOException("pgbench has printed no result: " + output);
    }
    return found.group(1);
  }
}
