package io.phenixdb.benchmarks.suite;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The options and resources of a benchmark run.
 *
 * @param scale how much to measure
 * @param analytic how much the sql suite measures
 * @param large how much the storage suite loads into a small heap
 * @param peers whether other databases are measured too
 * @param systems names of the systems to measure where a benchmark compares several, or none for
 *     all
 * @param directory an empty folder on the disk that is measured
 * @param data a folder with a published data set, or null for generated rows
 * @param progress takes one line at a time
 */
public record Workbench(
    Scale scale,
    AnalyticScale analytic,
    LargeScale large,
    boolean peers,
    List<String> systems,
    Path directory,
    @Nullable Path data,
    Consumer<String> progress) {

  /** Whether a system is to be measured. */
  public boolean wants(String system) {
    return systems.isEmpty() || systems.contains(system);
  }

  /** Says what is going on. */
  public void say(String line) {
    progress.accept(line);
  }

  /** A new empty folder. */
  public Path newDirectory(String prefix) throws IOException {
    return Files.createTempDirectory(directory, prefix);
  }

  /**
   * The flags of a server's JVM. That of a quick run ends before the optimizing compiler pays off.
   */
  public List<String> serverFlags(List<String> flags) {
    return scale().isQuick()
        ? Stream.concat(flags.stream(), Stream.of("-XX:TieredStopAtLevel=1")).toList()
        : flags;
  }
}
