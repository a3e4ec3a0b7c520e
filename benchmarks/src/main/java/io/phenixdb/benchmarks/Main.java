package io.phenixdb.benchmarks;

import io.phenixdb.benchmarks.adaptive.AdaptiveCommand;
import io.phenixdb.benchmarks.arrow.ArrowCommand;
import io.phenixdb.benchmarks.branch.BranchCommand;
import io.phenixdb.benchmarks.catalog.CatalogCommand;
import io.phenixdb.benchmarks.conformance.ConformanceCommand;
import io.phenixdb.benchmarks.features.FeaturesCommand;
import io.phenixdb.benchmarks.forecast.ForecastCommand;
import io.phenixdb.benchmarks.live.LiveCommand;
import io.phenixdb.benchmarks.recall.RecallCommand;
import io.phenixdb.benchmarks.regress.RegressCommand;
import io.phenixdb.benchmarks.retrieval.RetrievalCommand;
import io.phenixdb.benchmarks.selective.SelectiveCommand;
import io.phenixdb.benchmarks.series.SeriesCommand;
import io.phenixdb.benchmarks.text.TextCommand;
import io.phenixdb.benchmarks.time.TimeCommand;
import io.phenixdb.benchmarks.vector.EmbeddingsCommand;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** The entry of {@code ./phenix bench}. */
public final class Main {
  private Main() {}

  /** Runs a suite and exits: 0 when all ran, 1 when one failed, 2 for wrong usage. */
  public static void main(String[] arguments) {
    Object own = subcommand(arguments.length == 0 ? "" : arguments[0]);
    System.exit(
        own == null
            ? new CommandLine(new BenchCommand()).execute(arguments)
            : new CommandLine(own).execute(Arrays.copyOfRange(arguments, 1, arguments.length)));
  }

  /** The command of a suite that has options of its own, or null. */
  static @Nullable Object subcommand(String name) {
    return switch (name) {
      case "slt" -> new ConformanceCommand();
      case "adaptive" -> new AdaptiveCommand();
      case "arrow" -> new ArrowCommand();
      case "branch" -> new BranchCommand();
      case "catalog" -> new CatalogCommand();
      case "embeddings" -> new EmbeddingsCommand();
      case "features" -> new FeaturesCommand();
      case "forecast" -> new ForecastCommand();
      case "live" -> new LiveCommand();
      case "regress" -> new RegressCommand();
      case "retrieval" -> new RetrievalCommand();
      case "selective" -> new SelectiveCommand();
      case "series" -> new SeriesCommand();
      case "recall" -> new RecallCommand();
      case "text" -> new TextCommand();
      case "time" -> new TimeCommand();
      default -> null;
    };
  }
}
