package io.phenixdb.benchmarks.time;

import io.phenixdb.benchmarks.remote.DatabaseServer;
import io.phenixdb.benchmarks.remote.PostgresServer;
import io.phenixdb.benchmarks.report.ResultTable;
import io.phenixdb.storage.runtime.file.FileTrees;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code ./phenix bench time}: prints a table of what a {@link TimeRun} measures. */
@Command(
    name = "bench time",
    mixinStandardHelpOptions = true,
    description = "Readings of 1,000 devices: size, ranges, continuous aggregates, many writers.")
public final class TimeCommand implements Callable<Integer> {
  private static final long LEAST_ROWS = 10_000;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(names = "--rows", paramLabel = "N", description = "readings (default: 100000000)")
  private long rows = 100_000_000;

  @Option(names = "--seconds", paramLabel = "S", description = "of writing (default: 20)")
  private double seconds = 20;

  @Option(names = "--peers", description = "DuckDB too, and PostgreSQL where it is installed")
  private boolean peers;

  @Override
  public Integer call() throws Exception {
    PrintWriter err = spec.commandLine().getErr();
    if (rows < LEAST_ROWS || rows > Integer.MAX_VALUE || !(seconds > 0)) {
      err.println("phenix: --rows takes 10000 to 2147483647, --seconds more than 0");
      return 2;
    }
    TimeRun run =
        new TimeRun(
            new Readings(rows),
            Duration.ofMillis(Math.round(seconds * 1_000)),
            step -> {
              err.println(step);
              err.flush();
            });
    Path folder = Files.createTempDirectory("phenix-time");
    try {
      run.own(Files.createDirectory(folder.resolve("own")));
      if (peers) {
        run.duck(Files.createDirectory(folder.resolve("duck")));
        try (DatabaseServer postgres = PostgresServer.start()) {
          if (postgres == null) {
            err.println("left out: PostgreSQL is not installed");
          } else {
            run.postgres(postgres);
          }
        }
      }
    } finally {
      FileTrees.delete(folder);
    }
    PrintWriter out = spec.commandLine().getOut();
    ResultTable.lines(run.measurements()).forEach(out::println);
    out.flush();
    return 0;
  }
}
