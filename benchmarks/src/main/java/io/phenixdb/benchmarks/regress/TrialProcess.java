package io.phenixdb.benchmarks.regress;

import io.phenixdb.benchmarks.engine.ChildJvm;
import io.phenixdb.benchmarks.measure.Operation;
import io.phenixdb.benchmarks.startup.JavaLaunch;
import io.phenixdb.storage.runtime.file.FileTrees;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * One trial: a fresh JVM loads the tables and runs short rounds of all paths in turns with the
 * {@link CalibrationLoop}.
 *
 * <p>Its flags take away what makes two processes differ. Methods are compiled while their caller
 * waits, and the work is counted, not timed, so that the same methods are compiled at the same step
 * with the same profile, however busy the machine is. It sees one processor, so that no worker
 * waits for another. The time is that which Java's threads have on a processor, in nanoseconds:
 * without the compiler and the collector, and without what other programs take.
 */
final class TrialProcess {
  private static final List<String> FLAGS =
      List.of(
          "-Xbatch",
          "-XX:ActiveProcessorCount=1",
          "-XX:+UseSerialGC",
          "-Xms512m",
          "-Xmx512m",
          "-XX:+AlwaysPreTouch",
          "-XX:+UseTransparentHugePages");
  private static final String QUICK = "quick";
  private static final int QUICK_SHRINK = 20;

  /** The first third of them is a warm-up, in which no round is the best. */
  private static final int ROUNDS = 250;

  /**
   * Calcite is left to the quick compiler: the optimizing one would be busy with it for minutes,
   * and the best round of planning would always be among the last.
   */
  private static final String DIRECTIVES =
      """
      [{match: "org/apache/calcite/avatica/*.*", c2: {Exclude: false}},
       {match: ["org/apache/calcite/*.*", "com/google/common/*.*"], c2: {Exclude: true}}]
      """;

  private TrialProcess() {}

  /**
   * Runs a trial in a process of its own.
   *
   * @param quick whether the work is so small that the figures say nothing
   */
  static BestTimes run(boolean quick) throws IOException {
    Path folder = Files.createTempDirectory("phenix-regress");
    try {
      Path output = folder.resolve("output.txt");
      List<String> flags = new ArrayList<>(quick ? List.of("-XX:TieredStopAtLevel=1") : FLAGS);
      flags.add("-XX:+UnlockDiagnosticVMOptions");
      flags.add(
          "-XX:CompilerDirectivesFile="
              + Files.writeString(folder.resolve("compiler.json"), DIRECTIVES));
      Process process =
          ChildJvm.of(flags, TrialProcess.class, folder.toString(), quick ? QUICK : "full")
              .redirectErrorStream(true)
              .redirectOutput(output.toFile())
              .start();
      if (JavaLaunch.exitCode(process) != 0) {
        throw new IOException("the trial failed:\n" + Files.readString(output));
      }
      Map<String, Long> nanos = new LinkedHashMap<>();
      for (String line : Files.readAllLines(resultIn(folder))) {
        int tab = line.indexOf('\t');
        nanos.put(line.substring(0, tab), Long.valueOf(line.substring(tab + 1)));
      }
      return new BestTimes(nanos);
    } finally {
      FileTrees.delete(folder);
    }
  }

  private static Path resultIn(Path folder) {
    return folder.resolve("nanos.tsv");
  }

  /** The process: is given a folder, and whether it is quick. */
  public static void main(String[] arguments) throws Exception {
    Path folder = Path.of(arguments[0]);
    boolean quick = arguments[1].equals(QUICK);
    int shrink = quick ? QUICK_SHRINK : 1;
    try (Connection connection = DriverManager.getConnection("jdbc:phenix:mem:regress")) {
      List<HotPath> paths = new ArrayList<>(new RowPaths(connection, shrink).load());
      paths.addAll(new AnalyticPaths(connection, folder, shrink).load());
      paths.addAll(new SearchPaths(connection, shrink).load());
      paths.add(new HotPath(BestTimes.CALIBRATION, new CalibrationLoop()));
      List<String> lines = new ArrayList<>();
      measure(paths, quick ? 1 : ROUNDS).forEach((path, nanos) -> lines.add(path + "\t" + nanos));
      Files.write(resultIn(folder), lines);
    }
  }

  /** The least time of each path. */
  private static Map<String, Long> measure(List<HotPath> paths, int rounds) throws Exception {
    Map<String, Long> best = new LinkedHashMap<>();
    for (int round = 0; round < rounds; round++) {
      for (HotPath path : paths) {
        path.reset().run();
        best.merge(path.name(), cpuNanos(path.round()), Math::min);
      }
    }
    return best;
  }

  private static long cpuNanos(Operation work) throws Exception {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    Map<Long, Long> start = new HashMap<>();
    for (long thread : threads.getAllThreadIds()) {
      start.put(thread, threads.getThreadCpuTime(thread));
    }
    work.run();
    long nanos = 0;
    for (long thread : threads.getAllThreadIds()) {
      // A thread that has just ended has the time -1.
      nanos += Math.max(0, threads.getThreadCpuTime(thread) - start.getOrDefault(thread, 0L));
    }
    return nanos;
  }
}
