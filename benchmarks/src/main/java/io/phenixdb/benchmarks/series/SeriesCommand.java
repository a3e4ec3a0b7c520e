package io.phenixdb.benchmarks.series;

import io.phenixdb.benchmarks.engine.SqlEngine;
import io.phenixdb.benchmarks.engine.SqlEngines;
import io.phenixdb.benchmarks.engine.StorageEngines;
import io.phenixdb.storage.runtime.file.FileTrees;
import java.io.IOException;
import java.io.PrintWriter;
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
 * {@code ./phenix bench series}: keeps series of measurements in files, and prints a line for each:
 * what a row of time and value takes, and how fast rows are read from the files again. Then it
 * times {@link AsofJoins}.
 */
@Command(
    name = "bench series",
    mixinStandardHelpOptions = true,
    description = "Sizes of series of measurements in files, and ASOF joins, beside DuckDB's.")
public final class SeriesCommand implements Callable<Integer> {
  private final CommandSpec noSpec = CommandSpec.create();

  @Spec private CommandSpec spec = noSpec;

  @Option(
      names = "--data",
      paramLabel = "FOLDER",
      description = "series: *.bin, little endian doubles (default: two generated ones)")
  private @Nullable Path data;

  @Option(
      names = "--asof-rows",
      paramLabel = "N",
      description = "rows on each side of the ASOF joins; 0 for no joins (default: 2000000)")
  private int asofRows = 2_000_000;

  /** What the rows of a series, or of all, take in each of three places. */
  private record Sizes(long rows, long warmBytes, long coldBytes, long peerBytes) {
    Sizes plus(Sizes more) {
      return new Sizes(
          rows + more.rows,
          warmBytes + more.warmBytes,
          coldBytes + more.coldBytes,
          peerBytes + more.peerBytes);
    }

    String line(String name) {
      return String.format(
          Locale.ROOT,
          "%-24s %,9d %20.2f %8.2f %8.2f",
          name,
          rows,
          (double) warmBytes / rows,
          (double) coldBytes / rows,
          (double) peerBytes / rows);
    }
  }

  @Override
  public Integer call() throws IOException, SQLException {
    Path folder = data;
    List<SeriesFile> all = folder == null ? SeriesFile.generated() : SeriesFile.in(folder);
    if (all.isEmpty()) {
      spec.commandLine().getErr().println("phenix: there is no series in " + folder);
      return 2;
    }
    PrintWriter out = spec.commandLine().getOut();
    out.printf(
        Locale.ROOT,
        "%-24s %9s %20s %8s %8s   %s%n",
        "bytes a row",
        "rows",
        "PhenixDB HOT, WARM",
        "COLD",
        StorageEngines.DUCKDB,
        "values decoded in a microsecond, WARM and COLD");
    Sizes total = new Sizes(0, 0, 0, 0);
    for (SeriesFile series : all) {
      Sizes sizes = sizes(series);
      total = total.plus(sizes);
      out.printf(
          Locale.ROOT,
          "%s   %.0f, %.0f%n",
          sizes.line(series.name()),
          DecodingSpeed.valuesPerMicro(series, false),
          DecodingSpeed.valuesPerMicro(series, true));
      out.flush();
    }
    out.println(total.line("all"));
    if (asofRows > 0) {
      out.println();
      AsofJoins.print(asofRows, out);
    }
    out.flush();
    return 0;
  }

  private static Sizes sizes(SeriesFile series) throws IOException, SQLException {
    Path directory = Files.createTempDirectory("phenix-series");
    try {
      Path warm = Files.createDirectory(directory.resolve("warm"));
      Path cold = Files.createDirectory(directory.resolve("cold"));
      Path peer = Files.createDirectory(directory.resolve("peer"));
      SqlEngine duck =
          new SqlEngine(StorageEngines.DUCKDB, "jdbc:duckdb:" + peer.resolve("duck.db"), List.of());
      String toCold = "ALTER TABLE series SET TIER COLD";
      return new Sizes(
          series.values().length,
          SeriesTable.bytes(series, SqlEngines.phenixOnDisk(warm), warm, ""),
          SeriesTable.bytes(series, SqlEngines.phenixOnDisk(cold), cold, toCold),
          SeriesTable.bytes(series, duck, peer, ""));
    } finally {
      FileTrees.delete(directory);
    }
  }
}
