package io.phenixdb.benchmarks.startup;

import io.phenixdb.benchmarks.engine.SqlEngines;
import io.phenixdb.benchmarks.measure.Goal;
import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.measure.Ratios;
import io.phenixdb.benchmarks.measure.Summary;
import io.phenixdb.benchmarks.suite.Benchmark;
import io.phenixdb.benchmarks.suite.Workbench;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** The CPU time of {@link SmallSchema} on a database in memory, in a JVM without any flag. */
public final class PlainStartBenchmark implements Benchmark {
  private static final String H2 = "H2";

  /** What a process has used. The times include the start of the JVM. */
  record Start(double firstRowSeconds, double schemaSeconds, int classes) {}

  @Override
  public String name() {
    return "plain-start";
  }

  @Override
  public List<Measurement> run(Workbench bench) throws IOException {
    String root = System.getProperty("phenix.root");
    String own = JavaLaunch.of(root == null ? null : Path.of(root)).classPath();
    List<Measurement> measurements =
        new ArrayList<>(measure(SqlEngines.PHENIX, own, "jdbc:phenix:mem:shop", bench));
    if (bench.peers()) {
      measurements.addAll(
          measure(
              H2, JavaLaunch.origin(org.h2.Driver.class).toString(), "jdbc:h2:mem:shop", bench));
    }
    measurements.addAll(
        Ratios.of(
            measurements,
            SqlEngines.PHENIX,
            H2,
            figure -> figure.unit().equals("s") ? Goal.atMost(2) : null));
    return measurements;
  }

  private static List<Measurement> measure(
      String engine, String classPath, String url, Workbench bench) throws IOException {
    bench.say(engine);
    List<Start> starts = new ArrayList<>();
    for (int i = 0; i < bench.scale().starts(); i++) {
      starts.add(start(classPath, url));
    }
    return List.of(
        Measurement.of(
            "plain start, CPU to the first row",
            engine,
            summary(starts, Start::firstRowSeconds),
            "s"),
        Measurement.of(
            "plain start, CPU to " + SmallSchema.TABLES + " tables",
            engine,
            summary(starts, Start::schemaSeconds),
            "s"),
        Measurement.of(
            "plain start, loaded classes", engine, summary(starts, Start::classes), "classes"));
  }

  private static Summary summary(List<Start> starts, ToDoubleFunction<Start> figure) {
    return Summary.of(starts.stream().mapToDouble(figure).toArray());
  }

  static Start start(String classPath, String url) throws IOException {
    List<String> command =
        new JavaLaunch(List.of(), classPath).command(List.of(), SmallSchema.class, url);
    Process process =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    int code = JavaLaunch.exitCode(process);
    if (code != 0) {
      throw new IOException("exit code " + code + " of " + String.join(" ", command));
    }
    String[] figures = output.strip().split(" ", -1);
    return new Start(
        Long.parseLong(figures[0]) / 1e3,
        Long.parseLong(figures[1]) / 1e3,
        Integer.parseInt(figures[2]));
  }
}
