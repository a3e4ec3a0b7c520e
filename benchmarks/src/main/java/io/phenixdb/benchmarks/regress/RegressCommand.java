package io.phenixdb.benchmarks.regress;

import io.phenixdb.benchmarks.report.Machine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * {@code ./phenix bench regress}: ends with 0 when no hot path has lost, 1 when one has or a trial
 * failed, and 2 when no figures are kept for this kind of machine.
 */
@Command(
    name = "bench regress",
    mixinStandardHelpOptions = true,
    description =
        "Names the hot paths that take over 5 %% more time than is kept for this machine.")
public final class RegressCommand implements Callable<Integer> {
  private static final int RECORDED_TRIALS = 3;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(names = "--record", description = "keep today's figures for this kind of machine")
  private boolean record;

  @Option(
      names = "--figures",
      paramLabel = "FILE",
      description = "where figures are kept (default: benchmarks/regress.json)")
  private Path file = Path.of(System.getProperty("phenix.root", ""), "benchmarks", "regress.json");

  @Option(names = "--quick", description = "small sizes: shows that it runs, not how fast")
  private boolean quick;

  @Override
  public Integer call() {
    try {
      return record ? record(new KeptFigures(file)) : compare(new KeptFigures(file));
    } catch (IOException e) {
      complain("phenix: " + e.getMessage());
      return 1;
    }
  }

  /** What figures depend on; neither cores nor memory, of which a trial takes a fixed share. */
  String kind() {
    return "%s, %s, JDK %s%s"
        .formatted(
            Machine.current(null).cpu(),
            System.getProperty("os.name"),
            Runtime.version().feature(),
            quick ? ", quick" : "");
  }

  private int record(KeptFigures figures) throws IOException {
    // A file that cannot be read shows before the minutes of measuring.
    Map<String, Double> before = figures.of(kind());
    int trials = quick ? 1 : RECORDED_TRIALS;
    List<BestTimes> all = new ArrayList<>();
    while (all.size() < trials) {
      complain("bench: trial " + (all.size() + 1) + " of " + trials);
      all.add(TrialProcess.run(quick));
    }
    Map<String, Double> ratios = all.stream().reduce(BestTimes::and).orElseThrow().ratios();
    new Comparison(before, ratios, trials).lines().forEach(this::say);
    figures.keep(kind(), ratios);
    say("kept for \"" + kind() + "\" in " + file);
    return 0;
  }

  private int compare(KeptFigures figures) throws IOException {
    Map<String, Double> kept = figures.of(kind());
    if (kept.isEmpty()) {
      complain(
          ("phenix: %s has no figures for this kind of machine, \"%s\". Run ./phenix bench regress"
                  + " --record without your change first.")
              .formatted(file, kind()));
      return 2;
    }
    Comparison comparison =
        Comparison.of(kept, () -> TrialProcess.run(quick), line -> complain("bench: " + line));
    comparison.lines().forEach(this::say);
    List<String> losses = comparison.losses();
    say(
        losses.isEmpty()
            ? "nothing lost more than 5 %"
            : "lost more than 5 %% in each of %s trials: %s"
                .formatted(comparison.trials(), String.join("; ", losses)));
    return losses.isEmpty() ? 0 : 1;
  }

  private void say(String line) {
    spec.commandLine().getOut().println(line);
    spec.commandLine().getOut().flush();
  }

  private void complain(String line) {
    spec.commandLine().getErr().println(line);
    spec.commandLine().getErr().flush();
  }
}
