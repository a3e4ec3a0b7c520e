package io.phenixdb.tools.run;

import io.phenixdb.tools.worker.Event;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Prints each result as it arrives, and a summary at the end. Thread-safe. */
final class Report {
  /** The frames of JUnit, the JDK and the runner. The log has the whole stack trace. */
  private static final Pattern NOISE =
      Pattern.compile(
          "\\s+(at (org\\.junit\\.|java\\.base/|io\\.phenixdb\\.tools\\.worker)|\\.\\.\\. \\d+ more).*");

  private static final int MAX_FAILURE_LINES = 200;

  private final PrintStream out;
  private final AllowedSkips allowedSkips;
  private final List<Result> results = new ArrayList<>();
  private final List<String> failures = new ArrayList<>();
  private int passed;
  private int skipped;

  Report(PrintStream out, AllowedSkips allowedSkips) {
    this.out = out;
    this.allowedSkips = allowedSkips;
  }

  synchronized void add(Result result) {
    results.add(result);
    if (result.events().isEmpty()) {
      return;
    }
    out.printf(
        Locale.ROOT,
        "%7.1f s %5d  %s%n",
        result.elapsed().toMillis() / 1000.0,
        result.events().size(),
        result.task());
    passed += result.events(Event.Kind.PASSED).size();
    for (Event failure : result.events(Event.Kind.FAILED)) {
      fail(result, failure.test(), failure.detail());
    }
    Map<String, Integer> reasons = new TreeMap<>();
    for (Event skip : result.events(Event.Kind.SKIPPED)) {
      if (allowedSkips.allow(result.task(), skip)) {
        skipped++;
        reasons.merge(skip.detail(), 1, Integer::sum);
      } else {
        fail(
            result, skip.test(), "skipped, and not in " + AllowedSkips.FILE + ": " + skip.detail());
      }
    }
    reasons.forEach((reason, count) -> out.println("skipped " + count + ": " + reason));
  }

  private void fail(Result result, String test, String detail) {
    String name = result.task().simpleName() + "#" + test;
    failures.add(name + "\n    " + result.log());
    out.println("FAILED " + name);
    detail
        .lines()
        .filter(NOISE.asMatchPredicate().negate())
        .limit(MAX_FAILURE_LINES)
        .forEach(out::println);
  }

  synchronized List<Result> results() {
    return List.copyOf(results);
  }

  /** Prints the summary, and returns whether some test ran and none failed. */
  synchronized boolean finish() {
    results.stream()
        .filter(Result::isOverBudget)
        .sorted(Comparator.comparing(Result::cpu).reversed())
        .forEach(result ->
            out.printf(
                Locale.ROOT,
                "over budget: %s took %d s of CPU time, of %d s%n",
                result.task(),
                result.cpu().toSeconds(),
                result.task().suite().budget().toSeconds()));
    Duration cpu = results.stream().map(Result::cpu).reduce(Duration.ZERO, Duration::plus);
    out.println("CPU time of the tests: " + cpu.toSeconds() + " s; see target/test-report.tsv");
    failures.forEach(failure -> out.println("FAILED " + failure));
    out.println(passed + " passed, " + failures.size() + " failed, " + skipped + " skipped");
    return failures.isEmpty() && passed + skipped > 0;
  }
}
