package io.phenixdb.benchmarks.features;

import io.phenixdb.benchmarks.report.JsonReport;
import io.phenixdb.benchmarks.report.Machine;
import io.phenixdb.storage.runtime.file.FileTrees;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * {@code ./phenix bench features}. An error or a different answer fails the run. A missed goal is a
 * figure, not a failure.
 */
@Command(
    name = "bench features",
    mixinStandardHelpOptions = true,
    description = "Times every function, kind of statement and interface at two sizes.")
public final class FeaturesCommand implements Callable<Integer> {
  private static final int MIN_ROWS = 100;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(names = "--peers", description = "compare with PostgreSQL 18, H2 and DuckDB")
  private boolean peers;

  @Option(
      names = "--only",
      paramLabel = "NAME",
      description =
          "a group, or a regular expression for a whole name, such as 'to_char.*' or 'ddl/.*index'; can be repeated."
              + " The groups are functions, queries, changes, routines, ddl, catalog, session, administration,"
              + " port, thin, embedded, parquet, http, flight and console.")
  private List<Pattern> only = new ArrayList<>();

  @Option(
      names = "--rows",
      paramLabel = "N",
      description = "the large size; the small one is a tenth (default: 10000)")
  private int rows = 10_000;

  @Option(
      names = "--millis",
      paramLabel = "N",
      description = "the first trial of a function; other features get a multiple (default: 80)")
  private int millis = 80;

  @Option(
      names = "--cpu",
      description =
          "measure the CPU time of client and server, to find gaps on a busy machine; needs Linux")
  private boolean cpu;

  @Option(names = "--json", paramLabel = "FILE", description = "write the figures as JSON too")
  private @Nullable Path json;

  @Override
  public Integer call() throws Exception {
    PrintWriter err = spec.commandLine().getErr();
    if (rows < MIN_ROWS || millis < 0) {
      err.println("phenix: --rows takes at least " + MIN_ROWS + ", and --millis at least 0");
      return 2;
    }
    Instant start = Instant.now();
    double load = Machine.load();
    FeatureReport report = new FeatureReport(spec.commandLine().getOut());
    run(new Contest.Settings(rows, millis, peers, only), report);
    if (report.isEmpty()) {
      err.println("phenix: no feature matches --only " + only);
      return 2;
    }
    report.summarize();
    if (json != null) {
      String root = System.getProperty("phenix.root");
      Machine machine = Machine.current(root == null ? null : Path.of(root));
      new JsonReport("features", start, machine, load, Machine.load(), report.measurements())
          .write(json);
    }
    return report.hasFailures() ? 1 : 0;
  }

  private void run(Contest.Settings settings, FeatureReport report) throws Exception {
    Path folder = Files.createTempDirectory("phenix-features");
    try (Servers servers = new Servers(folder, cpu)) {
      Contest contest = new Contest(settings, report, servers::clock);
      new FunctionFeatures(servers, contest).run();
      new StatementFeatures(servers, contest).run();
      new JdbcFeatures(servers, contest).run();
      new ParquetFeatures(servers, contest).run();
      InterfaceFeatures.run(contest);
    } finally {
      FileTrees.delete(folder);
    }
  }
}
