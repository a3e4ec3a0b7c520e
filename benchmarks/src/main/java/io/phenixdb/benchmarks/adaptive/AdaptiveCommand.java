package io.phenixdb.benchmarks.adaptive;

import io.phenixdb.storage.runtime.file.FileTrees;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * {@code ./phenix bench adaptive}: replays traces of accesses with rows that stay where they are,
 * and with rows that are placed by use, and prints a line for each; exit code 1 when one misses the
 * cache more than 2 % more often.
 */
@Command(
    name = "bench adaptive",
    mixinStandardHelpOptions = true,
    description = "Replays traces of accesses with placement by use off and on.")
public final class AdaptiveCommand implements Callable<Integer> {
  private static final double MOST_CHANGE = 0.02;
  private static final int ACCESSES = 2_000_000;
  private static final int QUICK_ACCESSES = 200_000;
  private static final int WARM_UP_ACCESSES = 50_000;
  private static final double BYTES_PER_MEGABYTE = 1e6;

  private final CommandSpec noSpec = CommandSpec.create();

  @Spec private CommandSpec spec = noSpec;

  @Option(
      names = "--data",
      paramLabel = "FOLDER",
      description =
          "traces: *.trace and *.arc, also packed as .gz or .xz (default: generated ones)")
  private @Nullable Path data;

  @Option(
      names = "--cache",
      paramLabel = "SHARE",
      description = "share of the rows that the cache holds (default: ${DEFAULT-VALUE})",
      defaultValue = "0.1")
  private double cache = 0.1;

  @Option(names = "--quick", description = "short traces: shows that it runs")
  private boolean quick;

  @Override
  public Integer call() throws IOException, SQLException {
    PrintWriter out = spec.commandLine().getOut();
    Path folder = data;
    if (cache <= 0 || cache > 1) {
      spec.commandLine().getErr().println("phenix: --cache is a share above 0, at most 1");
      return 2;
    }
    List<TraceFile> files = folder == null ? List.of() : TraceFile.in(folder);
    if (folder != null && files.isEmpty()) {
      spec.commandLine().getErr().println("phenix: there is no trace in " + folder);
      return 2;
    }
    out.printf(
        Locale.ROOT,
        "%-12s %9s %9s %9s %9s %8s %17s %17s %15s %6s %8s%n",
        "trace",
        "rows",
        "lookups",
        "miss off",
        "miss on",
        "misses",
        "CPU off, on us",
        "p99 off, on us",
        "written MB",
        "share",
        "of saved");
    // Code that runs for the first time would count as the cost of placing rows.
    var unused =
        compare(
            GeneratedTraces.all(WARM_UP_ACCESSES).getFirst(), new PrintWriter(Writer.nullWriter()));
    boolean worse = false;
    if (folder == null) {
      for (AccessTrace trace : GeneratedTraces.all(quick ? QUICK_ACCESSES : ACCESSES)) {
        worse |= compare(trace, out);
      }
    } else {
      for (TraceFile file : files) {
        worse |= compare(file.read(), out);
      }
    }
    return worse ? 1 : 0;
  }

  /** Whether placement by use made a trace worse than it may. */
  private boolean compare(AccessTrace trace, PrintWriter out) throws IOException, SQLException {
    Path directory = Files.createTempDirectory("phenix-adaptive");
    try {
      TraceTable table = TraceTable.load(trace, directory);
      Replay off = table.replay(cache, false);
      Replay on = table.replay(cache, true);
      double change = (double) on.misses() / Math.max(1, off.misses()) - 1;
      double lookups = trace.accesses().length;
      out.printf(
          Locale.ROOT,
          "%-12s %,9d %,9.0f %8.1f%% %8.1f%% %+7.1f%% %8.2f %8.2f %8.1f %8.1f %15.1f"
              + " %5.1f%% %7.1f%%%n",
          trace.name(),
          trace.rows(),
          lookups,
          100 * off.misses() / lookups,
          100 * on.misses() / lookups,
          100 * change,
          off.meanMicros(),
          on.meanMicros(),
          off.p99Micros(),
          on.p99Micros(),
          on.writtenBytes() / BYTES_PER_MEGABYTE,
          100 * on.placementShare(),
          100 * on.costOfSaving(off));
      out.flush();
      return change > MOST_CHANGE;
    } finally {
      FileTrees.delete(directory);
    }
  }
}
