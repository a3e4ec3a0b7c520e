package io.phenixdb.benchmarks.catalog;

import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code ./phenix bench catalog}: prints the median time of each {@link CatalogTask}. */
@Command(
    name = "bench catalog",
    mixinStandardHelpOptions = true,
    description =
        "DDL and reflection beside 10,000 tables and views, 1,300 schemas or 5,000 partitions, and beside a few.")
public final class CatalogCommand implements Callable<Integer> {
  private static final int SMALL_SIZE = 5;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(names = "--percent", paramLabel = "N", description = "of the full sizes (default: 100)")
  private int percent = 100;

  @Option(names = "--runs", paramLabel = "N", description = "of each task (default: 51)")
  private int runs = 51;

  @Option(
      names = "--shapes",
      split = ",",
      paramLabel = "SHAPE",
      description = "some of ${COMPLETION-CANDIDATES}")
  private List<CatalogShape> shapes = List.of(CatalogShape.values());

  @Override
  public Integer call() throws SQLException {
    if (percent < 1 || runs < 1) {
      spec.commandLine().getErr().println("phenix: --percent and --runs take at least 1");
      return 2;
    }
    PrintWriter out = spec.commandLine().getOut();
    List<CatalogTask> tasks =
        Stream.of(CatalogTask.DEFINITIONS, CatalogTask.REFLECTIONS, CatalogTask.AFTER_CHANGES)
            .flatMap(List::stream)
            .toList();
    for (CatalogShape shape : shapes) {
      try (Connection small = shape.open(SMALL_SIZE);
          Connection large = shape.open(shape.fullSize() * percent / 100)) {
        out.printf("%-22s %9s %9s %7s%n", shape, "small, ms", "large, ms", "ratio");
        for (CatalogTask task : tasks) {
          CatalogTask.Costs nanos = task.measure(small, large, runs, System::nanoTime);
          out.printf(
                  Locale.ROOT,
                  "%-22s %9.2f %9.2f %7.1f%n",
                  task.name(),
                  nanos.small() / 1e6,
                  nanos.large() / 1e6,
                  nanos.ratio())
              .flush();
        }
      }
    }
    return 0;
  }
}
