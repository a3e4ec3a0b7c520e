package io.phenixdb.benchmarks.storage;

import io.phenixdb.benchmarks.engine.SqlEngines;
import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.startup.JavaLaunch;
import io.phenixdb.benchmarks.suite.Benchmark;
import io.phenixdb.benchmarks.suite.Workbench;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Times loading, indexing, reading, updating, reopening and checking a hundred million rows and two
 * million vectors in a heap of 512 MB.
 */
public final class LargerThanMemoryBenchmark implements Benchmark {
  private static final int HEAP_MEGABYTES = 512;

  @Override
  public String name() {
    return "larger-than-memory";
  }

  @Override
  public boolean isLong() {
    return true;
  }

  @Override
  public List<Measurement> run(Workbench bench) throws IOException {
    List<String> command =
        JavaLaunch.of(null)
            .command(
                List.of("-Xmx" + HEAP_MEGABYTES + "m"),
                LargerThanMemoryRun.class,
                bench.newDirectory("larger").toString(),
                Integer.toString(bench.large().rows()),
                Integer.toString(bench.large().vectors()));
    Process process =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    List<Measurement> steps = new ArrayList<>();
    try (BufferedReader lines = process.inputReader()) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        int end = line.lastIndexOf(LargerThanMemoryRun.SECONDS);
        if (end >= 0) {
          bench.say(line);
          double seconds =
              Double.parseDouble(line.substring(end + LargerThanMemoryRun.SECONDS.length()));
          steps.add(Measurement.single(line.substring(0, end), SqlEngines.PHENIX, seconds, "s"));
        }
      }
    }
    int code = JavaLaunch.exitCode(process);
    if (code != 0) {
      throw new IOException("exit code " + code + " of " + String.join(" ", command));
    }
    return steps;
  }
}
