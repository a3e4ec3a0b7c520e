package io.phenixdb.benchmarks.branch;

import io.phenixdb.benchmarks.measure.ProcessClock;
import io.phenixdb.integrations.testing.TestPostgres;
import io.phenixdb.storage.runtime.file.FileTrees;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * {@code ./phenix bench branch}: times tests with a database each, and a branch of a large
 * directory.
 */
@Command(
    name = "bench branch",
    mixinStandardHelpOptions = true,
    description = "CREATE DATABASE ... TEMPLATE of 100 tables in memory, and of a large directory.")
public final class BranchCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(names = "--tests", paramLabel = "N", description = "with a database each (default: 500)")
  private int tests = 500;

  @Option(
      names = "--gigabytes",
      paramLabel = "N",
      description = "of the directory, or 0 (default: 10)")
  private double gigabytes = 10;

  @Option(names = "--peers", description = "run the tests on PostgreSQL too, without fsync")
  private boolean peers;

  @Override
  public Integer call() throws SQLException, IOException, InterruptedException {
    if (tests < 1 || gigabytes < 0 || (peers && !TestPostgres.isInstalled())) {
      spec.commandLine()
          .getErr()
          .println(
              "phenix: --tests takes at least 1, --gigabytes at least 0, and --peers needs PostgreSQL");
      return 2;
    }
    String url = "jdbc:phenix:mem:branches;database=";
    Application phenix = new Application("PhenixDB", name -> url + name, "");
    try (Connection main = phenix.connect("postgres")) {
      phenix.migrate(main, false, true);
      long before = liveMegabytes();
      measure(phenix, main);
      spec.commandLine()
          .getOut()
          .printf(Locale.ROOT, "Live heap: %d MB before, %d MB after%n", before, liveMegabytes())
          .flush();
    }
    if (peers) {
      measurePostgres();
    }
    if (gigabytes > 0) {
      Path folder = Files.createTempDirectory("phenix-branch");
      try {
        LargeBranch.run(
            folder.resolve("db"), (long) (gigabytes * 1e9), spec.commandLine().getOut());
      } finally {
        FileTrees.delete(folder);
      }
    }
    return 0;
  }

  private static long liveMegabytes() {
    MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
    memory.gc();
    return memory.getHeapMemoryUsage().getUsed() >> 20;
  }

  private void measurePostgres() throws SQLException, IOException, InterruptedException {
    try (TestPostgres server = TestPostgres.startWithDefaults("fsync=off");
        Connection main = DriverManager.getConnection(server.url("postgres"))) {
      Application logged = new Application("PostgreSQL, WAL_LOG", server::url, " STRATEGY WAL_LOG");
      logged.migrate(main, true, server.hasExtension("vector"));
      measure(logged, main);
      measure(new Application("PostgreSQL, FILE_COPY", server::url, " STRATEGY FILE_COPY"), main);
    }
  }

  /** The tests come first, without a warm-up, as in a build. */
  private void measure(Application application, Connection main) throws SQLException {
    long start = System.nanoTime();
    long cpuStart = ProcessClock.cpuNanos();
    for (int test = 0; test < tests; test++) {
      application.test(main, test);
    }
    double seconds = (System.nanoTime() - start) / 1e9;
    double cpuSeconds = (ProcessClock.cpuNanos() - cpuStart) / 1e9;
    long[] nanos = new long[1 + tests / 5];
    for (int i = 0; i < nanos.length; i++) {
      long before = System.nanoTime();
      application.branch(main);
      nanos[i] = System.nanoTime() - before;
      application.drop(main);
    }
    Arrays.sort(nanos);
    spec.commandLine()
        .getOut()
        .printf(
            Locale.ROOT,
            "%-22s %d tests: %.2f s (%.2f s of CPU in this process); median branch: %.2f ms%n",
            application.system(),
            tests,
            seconds,
            cpuSeconds,
            nanos[nanos.length / 2] / 1e6)
        .flush();
  }
}
