package io.phenixdb.benchmarks.live;

import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.remote.DatabaseServer;
import io.phenixdb.benchmarks.remote.PostgresServer;
import io.phenixdb.benchmarks.remote.ServerProcess;
import io.phenixdb.benchmarks.report.ResultTable;
import io.phenixdb.storage.runtime.file.FileTrees;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code ./phenix bench live}: prints a table of what a {@link LiveRun} measures. */
@Command(
    name = "bench live",
    mixinStandardHelpOptions = true,
    description = "25 kinds of schema change beside four writing clients, in a heap of 1 GB.")
public final class LiveCommand implements Callable<Integer> {
  private static final long LEAST_ROWS = 1_000;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(names = "--rows", paramLabel = "N", description = "of the table (default: 20000000)")
  private long rows = 20_000_000;

  @Option(names = "--seconds", paramLabel = "S", description = "between two changes (default: 2)")
  private double seconds = 2;

  @Option(
      names = "--only",
      paramLabel = "PATTERN",
      description = "the changes whose names contain this regular expression")
  private Pattern only = Pattern.compile("");

  @Option(names = "--peers", description = "PostgreSQL too, where it is installed")
  private boolean peers;

  @Override
  public Integer call() throws Exception {
    List<Migration> migrations =
        Migration.ALL.stream().filter(each -> only.matcher(each.name()).find()).toList();
    if (rows < LEAST_ROWS || rows > Integer.MAX_VALUE || !(seconds > 0) || migrations.isEmpty()) {
      report(
          "phenix: --rows takes 1000 to 2147483647, --seconds more than 0, --only a part of the name of a change");
      return 2;
    }
    List<Measurement> measurements = new ArrayList<>();
    Path folder = Files.createTempDirectory("phenix-live");
    try (DatabaseServer own =
        ServerProcess.phenixForPostgres(folder, List.of("-Xms1g", "-Xmx1g"))) {
      measurements.addAll(run(own, migrations));
    } finally {
      FileTrees.delete(folder);
    }
    try (DatabaseServer postgres = peers ? PostgresServer.start() : null) {
      if (postgres != null) {
        measurements.addAll(run(postgres, migrations));
      } else if (peers) {
        report("left out: PostgreSQL is not installed");
      }
    }
    PrintWriter out = spec.commandLine().getOut();
    ResultTable.lines(measurements).forEach(out::println);
    out.flush();
    return 0;
  }

  private List<Measurement> run(DatabaseServer server, List<Migration> migrations)
      throws Exception {
    try (Connection connection = DriverManager.getConnection(server.url());
        Statement statement = connection.createStatement()) {
      return new LiveRun(
              server, statement, Duration.ofMillis(Math.round(seconds * 1_000)), this::report)
          .run(rows, migrations);
    }
  }

  private void report(String line) {
    PrintWriter err = spec.commandLine().getErr();
    err.println(line);
    err.flush();
  }
}
