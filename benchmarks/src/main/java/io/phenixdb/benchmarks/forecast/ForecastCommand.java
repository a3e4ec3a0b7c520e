package io.phenixdb.benchmarks.forecast;

import io.phenixdb.benchmarks.engine.SqlEngines;
import io.phenixdb.benchmarks.forecast.SeriesTrial.Week;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * {@code ./phenix bench forecast}: prints for each series NAB's score of ANOMALY_SCORE beside that
 * of a rule in plain SQL, and the error of FORECAST beside that of "same as last week".
 */
@Command(
    name = "bench forecast",
    mixinStandardHelpOptions = true,
    description = "Anomalies by NAB's score, and forecasts of held-back weeks, beside naive ones.")
public final class ForecastCommand implements Callable<Integer> {
  private static final String ALARM = "ANOMALY_SCORE(v) OVER (ORDER BY at) >= 0.5";

  /** The naive rule is shown with the one of these that suits all series best. */
  private static final List<Integer> DEVIATIONS = List.of(3, 4, 5, 6, 8);

  private final CommandSpec noSpec = CommandSpec.create();

  @Spec private CommandSpec spec = noSpec;

  @Option(
      names = "--data",
      paramLabel = "FOLDER",
      description = "a copy of NAB, or its folder realKnownCause (default: five generated series)")
  private @Nullable Path data;

  /** What came of one series. */
  private record Result(
      String name, NabScore score, Map<Integer, NabScore> naiveScores, List<Week> weeks) {}

  @Override
  public Integer call() throws IOException, SQLException {
    Path folder = data;
    List<LabelledSeries> all = folder == null ? GeneratedSeries.all() : LabelledSeries.in(folder);
    if (all.isEmpty()) {
      spec.commandLine().getErr().println("phenix: there is no labelled series in " + folder);
      return 2;
    }
    List<Result> results = new ArrayList<>();
    try (Connection connection = SqlEngines.inMemory("forecast", false).getFirst().connect()) {
      for (LabelledSeries series : all) {
        try (SeriesTrial trial = new SeriesTrial(connection, series)) {
          Map<Integer, NabScore> naive = new LinkedHashMap<>();
          for (int deviations : DEVIATIONS) {
            naive.put(deviations, trial.alarms(deviating(deviations)));
          }
          results.add(new Result(series.name(), trial.alarms(ALARM), naive, trial.weeks()));
        }
      }
    }
    PrintWriter out = spec.commandLine().getOut();
    printAnomalies(results, out);
    out.println();
    printForecasts(results, out);
    out.flush();
    return 0;
  }

  private static String deviating(int deviations) {
    return "ABS(v - AVG(v) OVER (ORDER BY line)) > "
        + deviations
        + " * STDDEV_POP(v) OVER (ORDER BY line)";
  }

  private static void printAnomalies(List<Result> results, PrintWriter out) {
    out.printf("%-40s %7s %7s %12s %9s%n", "anomalies", "windows", "found", "false alarms", "raw");
    NabScore total = NabScore.NONE;
    Map<Integer, NabScore> naive = new LinkedHashMap<>();
    for (Result result : results) {
      out.println(line(result.name, result.score));
      total = total.plus(result.score);
      result.naiveScores.forEach(
          (deviations, score) -> naive.merge(deviations, score, NabScore::plus));
    }
    Map.Entry<Integer, NabScore> best =
        naive.entrySet().stream()
            .max((a, b) -> Double.compare(a.getValue().raw(), b.getValue().raw()))
            .orElseThrow();
    out.println(totalLine("all: ANOMALY_SCORE >= 0.5", total));
    out.println(totalLine("all: " + best.getKey() + " deviations from the mean", best.getValue()));
  }

  private static String line(String name, NabScore score) {
    return String.format(
        Locale.ROOT,
        "%-40s %7d %7d %12d %9.2f",
        name,
        score.windows(),
        score.found(),
        score.falseAlarms(),
        score.raw());
  }

  private static String totalLine(String name, NabScore score) {
    return line(name, score) + String.format(Locale.ROOT, "   NAB score %.1f", score.normalized());
  }

  private static void printForecasts(List<Result> results, PrintWriter out) {
    out.printf(
        "%-40s %5s %10s %10s %6s %15s%n",
        "mean absolute error by the hour",
        "weeks",
        "FORECAST",
        "last week",
        "ratio",
        "within 95 %");
    List<Week> all = new ArrayList<>();
    for (Result result : results.stream().filter(each -> !each.weeks.isEmpty()).toList()) {
      List<Week> weeks = result.weeks;
      all.addAll(weeks);
      double hours = weeks.stream().mapToInt(Week::hours).sum();
      double errors = weeks.stream().mapToDouble(Week::errors).sum();
      double naiveErrors = weeks.stream().mapToDouble(Week::naiveErrors).sum();
      out.printf(
          Locale.ROOT,
          "%-40s %5d %10.4g %10.4g %6.2f %13.1f %%%n",
          result.name,
          weeks.size(),
          errors / hours,
          naiveErrors / hours,
          errors / naiveErrors,
          100 * weeks.stream().mapToInt(Week::covered).sum() / hours);
    }
    for (boolean promised : List.of(true, false)) {
      List<Week> weeks = all.stream().filter(week -> week.promised() == promised).toList();
      out.printf(
          Locale.ROOT,
          "beats_naive was %b before %d weeks; the error was the lower one in %d of them%n",
          promised,
          weeks.size(),
          weeks.stream().filter(week -> week.errors() < week.naiveErrors()).count());
    }
  }
}
