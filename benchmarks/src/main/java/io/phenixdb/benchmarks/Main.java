package io.phenixdb.benchmarks;

import io.phenixdb.benchmarks.adaptive.AdaptiveCommand;
import io.phenixdb.benchmarks.conformance.ConformanceCommand;
import io.phenixdb.benchmarks.forecast.ForecastCommand;
import io.phenixdb.benchmarks.series.SeriesCommand;
import io.phenixdb.benchmarks.text.TextCommand;
import java.util.Arrays;
import picocli.CommandLine;

/** The entry of {@code ./phenix bench}. */
public final class Main {
  private Main() {}

  /** Runs a suite and exits: 0 when all ran, 1 when one failed, 2 for wrong usage. */
  public static void main(String[] arguments) {
    if (arguments.length > 0 && arguments[0].equals("slt")) {
      String[] options = Arrays.copyOfRange(arguments, 1, arguments.length);
      System.exit(new CommandLine(new ConformanceCommand()).execute(options));
    }
    if (arguments.length > 0 && arguments[0].equals("adaptive")) {
      String[] options = Arrays.copyOfRange(arguments, 1, arguments.length);
      System.exit(new CommandLine(new AdaptiveCommand()).execute(options));
    }
    if (arguments.length > 0 && arguments[0].equals("forecast")) {
      String[] options = Arrays.copyOfRange(arguments, 1, arguments.length);
      System.exit(new CommandLine(new ForecastCommand()).execute(options));
    }
    if (arguments.length > 0 && arguments[0].equals("series")) {
      String[] options = Arrays.copyOfRange(arguments, 1, arguments.length);
      System.exit(new CommandLine(new SeriesCommand()).execute(options));
    }
    if (arguments.length > 0 && arguments[0].equals("text")) {
      String[] options = Arrays.copyOfRange(arguments, 1, arguments.length);
      System.exit(new CommandLine(new TextCommand()).execute(options));
    }
    System.exit(new CommandLine(new BenchCommand()).execute(arguments));
  }
}
