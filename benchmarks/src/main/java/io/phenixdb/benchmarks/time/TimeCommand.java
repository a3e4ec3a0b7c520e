package io.phenixdb.benchmarks.time;

import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.remote.DatabaseServer;
import io.phenixdb.benchmarks.remote.PostgresServer;
import io.phenixdb.benchmarks.report.ResultTable;
import io.phenixdb.benchmarks.tsbs.TsbsRun;
import io.phenixdb.storage.runtime.file.FileTrees;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * {@code ./phenix bench time}: prints a table of what a {@link TimeRun} and a {@link TsbsRun}
 * measure.
 */
@Command(
    name = "bench time",
    mixinStandardHelpOptions = true,
    description =
        "Readings of 1,000 devices: size, ranges, continuous aggregates, many writers; the queries"
            + " of TSBS, and the line protocol.")
public final class TimeCommand implements Callable<Integer> {
  private static final long LEAST_ROWS = 10_000;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(names = "--rows", paramLabel = "N", description = "readings (default: 100000000)")
  private long rows = 100_000_000;

  @Option(
      names = "--seconds",
      paramLabel = "S",
      description = "of writing; each query of TSBS gets a tenth (default: 20)")
  private double seconds = 20;

  @Option(names = "--peers", description = "DuckDB and QuestDB too, and PostgreSQL if installed")
  private boolean peers;

  @Option(names = "--tsbs-rows", paramLabel = "N", description = "rows of TSBS (default: 20000000)")
  private long tsbsRows = 20_000_000;

  @Option(
      names = "--only",
      paramLabel = "PATTERN",
      description = "readings, line protocol, or the names of queries of TSBS")
  private Pattern only = Pattern.compile("");

  @Override
  public Integer call() throws Exception {
    PrintWriter err = spec.commandLine().getErr();
    if (Math.min(rows, tsbsRows) < LEAST_ROWS || rows > Integer.MAX_VALUE || !(seconds > 0)) {
      err.println("phenix: --rows and --tsbs-rows take 10000 to 2147483647, --seconds more than 0");
      return 2;
    }
    Consumer<String> progress =
        step -> {
          err.println(step);
          err.flush();
        };
    Duration writing = Duration.ofMillis(Math.round(seconds * 1_000));
    List<Measurement> measurements = new ArrayList<>();
    Path folder = Files.createTempDirectory("phenix-time");
    try {
      if (only.matcher("readings").find()) {
        measurements.addAll(
            readings(new TimeRun(new Readings(rows), writing, progress), folder, progress));
      }
      TsbsRun.Options options = new TsbsRun.Options(tsbsRows, writing.dividedBy(20), peers, only);
      measurements.addAll(
          new TsbsRun(options, Files.createDirectory(folder.resolve("tsbs")), progress).measure());
    } finally {
      FileTrees.delete(folder);
    }
    PrintWriter out = spec.commandLine().getOut();
    ResultTable.lines(measurements).forEach(out::println);
    out.flush();
    return 0;
  }

  private List<Measurement> readings(TimeRun run, Path folder, Consumer<String> progress)
      throws Exception {
    run.own(Files.createDirectory(folder.resolve("own")));
    if (peers) {
      run.duck(Files.createDirectory(folder.resolve("duck")));
      try (DatabaseServer postgres = PostgresServer.start()) {
        if (postgres == null) {
          progress.accept("left out: PostgreSQL is not installed");
        } else {
          run.postgres(postgres);
        }
      }
    }
    return run.measurements();
  }
}
